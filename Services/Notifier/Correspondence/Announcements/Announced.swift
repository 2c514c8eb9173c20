import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The audiences that announcements can address, and those to which a person belongs.
extension Audience {
    static let announced: [People] = [.guardians, .pupils, .classTeachers, .subjectTeachers, .staff]

    /// Every audience of announcements that a reader is part of at a moment.
    static func all(with reader: Viewer, at now: Date, in tx: borrowing Transaction) throws -> Set<Audience> {
        var all: Set<Audience> = []
        for child in try Directory.children(of: reader, .readMessages, at: now, in: tx) where !child.hasLeft {
            all.formUnion(of(.guardians, child))
        }
        if reader.isPupil, let own = try Directory.child(reader.personID, in: tx), !own.hasLeft { all.formUnion(of(.pupils, own)) }
        return try all.union(ofStaff(reader.personID, Directory.roles(of: reader.personID, in: tx), at: now, in: tx))
    }

    /// Returns a child's family audiences: school, class, and the child, which keeps earlier classes' announcements.
    static func of(_ people: People, _ child: ChildRecord) -> [Audience] {
        [child.schoolID, child.classID, child.id].compactMap(\.self).map { Audience(people, $0) }
    }

    /// Returns a staff member's audiences; a subject teacher belongs to the classes that they teach.
    static func ofStaff(_ person: UUID, _ roles: [RoleHeld], at now: Date, in tx: borrowing Transaction) throws -> Set<Audience> {
        var all = Set(
            roles.flatMap { held in
                let kinds = [People.classTeachers, .subjectTeachers, .staff].filter { $0.roles.contains(held.role) }
                return kinds.flatMap { kind in [held.schoolID, held.classID].compactMap(\.self).map { Audience(kind, $0) } }
            })
        if let school = roles.first(where: { $0.role == .subjectTeacher })?.schoolID {
            let today = try Directory.zone(of: school, in: tx).day(of: now)
            let taught = try Directory.groups(taughtBy: person, on: today, in: tx)
            all.formUnion(taught.flatMap(\.classIDs).map { Audience(.subjectTeachers, $0) })
        }
        return all
    }
}
