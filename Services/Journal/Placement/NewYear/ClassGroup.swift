import Directory
import Events
import Foundation
import Kernel

/// A group of pupils, existing or proposed: a whole class, a subgroup, or several classes merged.
struct ClassGroup: Sendable {
    let id: UUID
    let kind: GroupKind
    let title: String
    /// Nil for a whole class.
    let subject: String?
    let classIDs: [UUID]
}

extension ClassGroup {
    /// A subgroup that a change of year makes. Its identifier is derived, so that making it twice is once.
    init(madeBy change: UUID, title: String, subject: String, classIDs: [UUID]) {
        self.init(
            id: .derived(from: change, "group \(classIDs.map(\.text)) \(subject) \(title.lowercased())"),
            kind: .subgroup,
            title: title, subject: subject, classIDs: classIDs)
    }

    /// Returns nil for a club, course or programme, which does not change with the year.
    init?(_ record: GroupRecord) {
        guard [.wholeClass, .subgroup, .merged].contains(record.kind) else { return nil }
        self.init(id: record.id, kind: record.kind, title: record.title, subject: record.subject, classIDs: record.classIDs)
    }
}
