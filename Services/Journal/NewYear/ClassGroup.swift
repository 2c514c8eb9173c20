import Directory
import Events
import Foundation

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
    /// Returns nil for a club, course or programme, which does not change with the year.
    init?(_ record: GroupRecord) {
        guard [.wholeClass, .subgroup, .merged].contains(record.kind) else { return nil }
        self.init(id: record.id, kind: record.kind, title: record.title, subject: record.subject, classIDs: record.classIDs)
    }
}
