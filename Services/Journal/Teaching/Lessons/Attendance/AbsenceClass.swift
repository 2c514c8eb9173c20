import Directory
import Postgres

/// The rule that says in which class an absence counts: in the class of its lesson, wherever an order puts the pupil.
///
/// A lesson of several classes counts in the pupil's own among them. If a back-dated order has left him none of them on
/// that day, it counts in the one that he had left last, or else in the one that he entered first.
enum AbsenceClass {
    /// Returns the SQL expression for the class of the row `attendance`, whose lesson is the row `lesson`.
    ///
    /// - Parameter classes: the classes of the lesson's group, for a query that has them at hand.
    static func expression(among classes: SQL = "(select class_ids from study_group where id = lesson.group_id)") -> SQL {
        """
        case when lesson.group_id is not null and cardinality(\(classes)) > 1 then coalesce((
            select stay.class_id from (
                select * from \(Directory.allStays) own where own.person_id = attendance.person_id offset 0) stay
            where array[stay.class_id] <@ \(classes) and not stay.is_coming and (stay.from_on <= stay.until_on) is not false
            order by (stay.from_on > lesson.day) is true, greatest(lesson.day - stay.until_on, stay.from_on - lesson.day, 0)
            limit 1), lesson.class_id)
        else lesson.class_id end
        """
    }
}
