import Foundation
import Kernel
import Postgres

/// The `from` clauses that lead from pupils to their marks or absences, and on to the lessons by key.
///
/// `offset 0` keeps the planner from reordering the join: a plan that it keeps for any values would start from all
/// schools' lessons.
enum PupilEntries {
    /// Returns the condition that the row `lesson` counts for a pupil: it is a class's, or its course was his subject that day.
    static func counts(for pupil: SQL, isOfClass: SQL = ClubLessons.isOfClass) -> SQL {
        """
        case when \(isOfClass) then true else exists (
            select from own_subject taken where taken.person_id = \(pupil) and taken.group_id = lesson.class_id
                and lesson.day between taken.from_on and taken.until_on offset 0) end
        """
    }

    /// The rows of a table as `mark`, each with its `lesson` and `further_work`. Lessons that do not count are left out.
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
                    select * from lesson where id = mark.lesson_id and \(counts(for: "mark.person_id")) offset 0) lesson
                \(LessonWork.joined)
                """
        }
        // Classmates share their lessons, and each is looked up once.
        return """
            (select lesson_id, array_agg(entry) as entries from \(table) entry where \(isWanted) group by lesson_id) own
            cross join lateral (select *, \(ClubLessons.isOfClass) as is_of_class from lesson where id = own.lesson_id offset 0) lesson
            join lateral unnest(own.entries) mark on \(counts(for: "mark.person_id", isOfClass: "lesson.is_of_class")) \(LessonWork.joined)
            """
    }

    /// The condition that the row `attendance` counts: its `lesson` does, and is not in a subject that the pupil took elsewhere or not
    /// at all (HM-8).
    static let countsAsAbsence: SQL = """
        \(counts(for: "attendance.person_id")) and not exists (
            select from own_subject apart where apart.person_id = attendance.person_id and apart.subject = lesson.subject
                and lesson.day between apart.from_on and apart.until_on
                and apart.group_id is distinct from coalesce(lesson.group_id, lesson.class_id) offset 0)
        """

    /// `attendance` of those who were absent or late, each row with its `lesson`. Absences that do not count are left out.
    static func absences(of people: [UUID], from: Day, to: Day) -> SQL {
        """
        (select * from attendance where person_id = any(\(people)) and lesson_day between \(from) and \(to) and state <> 'present') attendance
        cross join lateral (select * from lesson where id = attendance.lesson_id and \(countsAsAbsence) offset 0) lesson
        """
    }
}
