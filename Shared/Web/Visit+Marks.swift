import Directory
import Foundation

/// How a user is tied to his schools. A teacher's own child may learn at a school of the other kind.
struct SchoolTies: Sendable {
    let ofFamily: [SchoolRecord]
    let workplaces: Set<UUID>
    /// The user's children whose schools keep their marks elsewhere.
    var childrenWithoutMarks: Set<UUID> = []
}

extension [SchoolRecord] {
    /// Whether one of the schools keeps its marks in Zvonok, or none is known.
    var keepMarks: Bool {
        let schools: [SchoolRecord] = filter { !$0.isPartner }
        return schools.isEmpty || schools.contains(where: \.keepsMarks)
    }
}

extension Visit {
    /// Whether general wording may mention marks and homework (BS-2). The page's school decides, or else any of the user's schools.
    ///
    /// A page that shows a record asks `keepsMarks` of that record's school instead.
    public var mentionsMarks: Bool { workplaces.shown?.keepsMarks ?? schools.keepMarks }

    /// The schools of the user's children, or his own as a pupil.
    var familySchools: [SchoolRecord] { ties.flatMap { $0.ofFamily.isEmpty ? nil : $0.ofFamily } ?? schools }

    /// Whether the user's menu at work has the sections for marks.
    var worksWithMarks: Bool {
        let own: [SchoolRecord] = schools.filter { ties?.workplaces.contains($0.id) ?? true }
        return (own.isEmpty ? schools : own).keepMarks
    }
}
