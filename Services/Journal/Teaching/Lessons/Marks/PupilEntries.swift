import Foundation
import Kernel
import Postgres

/// The `from` clauses that lead from pupils to their marks or absences, and on to the lessons by key.
///
/// `offset 0` keeps the planner from reordering the join: a plan that it keeps for any values would start from all
/// schools' lessons.
enum PupilEntries {
    /// The rows of a table as `mark`, each with its `lesson` and `further_work`. Lessons of clubs are left out.
    ///
    /// - Parameters:
    ///   - table: `mark` or `owed_mark`.
    ///   - condition: on the table's own columns.
    ///   - subject: nil for all.
    static func marks(
        in table: SQL, where condition: SQL, of people: [UUID], subject: String?, from: Day, to: Day
    ) -> SQL {
        let inSubject: SQL = subject.map { "and lesson_subject = \($0)" } ?? ""
        let isWanted: SQL =
            "person_id = any(\(people)) and lesson_day between \(from) and \(to) \(inSubject) and \(condition)"
        guard people.count > 1 else {
            return """
                (select * from \(table) entry where \(isWanted) offset 0) mark cross join lateral (
                    select * from lesson where id = mark.lesson_id and \(ClubLessons.isOfClass) offset 0) lesson
                \(LessonWork.joined)
                """
        }
        // Classmates share their lessons, and each is looked up once.
        return """
            (select lesson_id, array_agg(entry) as entries from \(table) entry where \(isWanted) group by lesson_id) own
            cross join lateral (select * from lesson where id = own.lesson_id and \(ClubLessons.isOfClass) offset 0) lesson
            cross join lateral unnest(own.entries) mark \(LessonWork.joined)
            """
    }

    /// `attendance` of those who were absent or late, each row with its `lesson`. Lessons of clubs are left out.
    static func absences(of people: [UUID], from: Day, to: Day) -> SQL {
        """
        (select * from attendance where person_id = any(\(people)) and lesson_day between \(from) and \(to) and state <> 'present') attendance
        cross join lateral (select * from lesson where id = attendance.lesson_id and \(ClubLessons.isOfClass) offset 0) lesson
        """
    }
}
