import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Lessons of the second half of the day: clubs, courses, supplementary education (JR-08). They are written down like any others, for the
/// group in place of a class.
package enum ClubLessons {
    /// The kinds of groups that have a journal of their own.
    package static let kinds: Set<GroupKind> = [.club, .course, .supplementary]

    /// The number of a day's first meeting, which comes after that of the last bell. Further meetings take the next numbers.
    static let number = 15
    /// The numbers that the meetings of one day can have.
    static let numbers: Range<Int> = number..<number + 14

    /// The condition that the row `lesson` stands in a class's journal, and not in that of a group of one of the ``kinds``.
    ///
    /// A query that selects lessons by class needs none. `offset 0` keeps the planner from reading the groups of all schools.
    static let isOfClass: SQL = """
        not exists (select from study_group keeper
            where keeper.id = lesson.class_id and keeper.kind in ('club', 'course', 'supplementary') offset 0)
        """

    static func key(_ group: UUID, _ day: Day) -> LessonKey { LessonKey(classID: group, day: day, number: number) }

    /// A group that keeps such a journal.
    static func group(_ id: UUID, in transaction: borrowing Transaction) throws -> GroupRecord {
        guard let group = try Directory.group(id, in: transaction), kinds.contains(group.kind) else { throw Problem.notFound }
        return group
    }
}
