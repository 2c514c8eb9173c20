import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Lessons of the second half of the day: clubs, courses, supplementary education (JR-08). They are written down like any others, for the
/// group in place of a class.
package enum ClubLessons {
    /// Who keeps such a journal; classes and their parts have the gradebook.
    package static let kinds: Set<GroupKind> = [.club, .course, .supplementary]

    /// No bell rings for them: this number comes after the last one.
    static let number = 15

    static func key(_ group: UUID, _ day: Day) -> LessonKey { LessonKey(classID: group, day: day, number: number) }

    /// A group that keeps such a journal.
    static func group(_ id: UUID, in transaction: borrowing Transaction) throws -> GroupRecord {
        guard let group = try Directory.group(id, in: transaction), kinds.contains(group.kind) else { throw Problem.notFound }
        return group
    }
}
