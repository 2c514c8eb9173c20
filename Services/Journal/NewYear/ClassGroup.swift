import Directory
import Events
import Foundation

/// A whole class, a part of one, or several together: one that there is, or one that is proposed.
struct ClassGroup: Sendable {
    let id: UUID
    let kind: GroupKind
    let title: String
    /// Nil for a whole class.
    let subject: String?
    let classIDs: [UUID]
}

extension ClassGroup {
    /// Nil for a club, course or programme, which does not change with the year.
    init?(_ record: GroupRecord) {
        guard [.wholeClass, .subgroup, .merged].contains(record.kind) else { return nil }
        self.init(id: record.id, kind: record.kind, title: record.title, subject: record.subject, classIDs: record.classIDs)
    }
}
