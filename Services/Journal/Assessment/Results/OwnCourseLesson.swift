import Foundation
import Kernel
import Postgres

/// A recorded lesson of a course, which a pupil had to attend because the course was his subject on that day.
struct OwnCourseLesson: Sendable {
    let personID: UUID
    /// The pupil's class on that day.
    let classID: UUID
    let subject: String
    let day: Day
    let number: Int

    /// Returns the lessons that some pupils had between two days.
    static func all(of pupils: [UUID], from: Day, to: Day, in tx: borrowing Transaction) throws -> [OwnCourseLesson] {
        guard !pupils.isEmpty else { return [] }
        return try tx.records(
            """
            select taken.person_id, taken.class_id, taken.subject, lesson.day, lesson.number
            from \(rows(where: "person_id = any(\(pupils))", from: from, to: to))
            """
        ) { row in
            try OwnCourseLesson(
                personID: row["person_id"], classID: row["class_id"], subject: row["subject"], day: row["day"], number: row["number"])
        }
    }

    /// Returns the `from` clause with the rows of `own_subject` that meet a condition as `taken`, and each one's `lesson`.
    static func rows(where condition: SQL, from: Day, to: Day) -> SQL {
        """
        (select * from own_subject where \(condition) and from_on <= \(to) and until_on >= \(from) offset 0) taken
        cross join lateral (
            select * from lesson where class_id = taken.group_id
                and day between greatest(taken.from_on, \(from)) and least(taken.until_on, \(to)) offset 0) lesson
        """
    }
}
