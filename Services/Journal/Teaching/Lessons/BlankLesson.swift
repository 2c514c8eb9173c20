import Foundation
import Postgres

/// A recorded lesson in which nothing is written. Reports would count it as held, and its pupils as present.
enum BlankLesson {
    /// Removes a lesson's record if it is blank and its roll was not called. The caller holds the lesson's lock.
    static func remove(_ id: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with removed as (
                delete from lesson
                where id = \(id) and num_nonnulls(topic, homework, due_on, homework_minutes, work, maximum_points, called_at) = 0
                    and coalesce(tenths, weight * 10) = \(LessonWork().tenths) and not exists (
                        select from mark where lesson_id = \(id)
                        union all select from attendance where lesson_id = \(id)
                        union all select from owed_mark where lesson_id = \(id)
                        union all select from further_work where lesson_id = \(id)
                        union all select from homework_task where lesson_id = \(id)
                        union all select from submission where task_id = \(id)
                        union all select from attached_file where thing_id = \(id)
                        union all select from lesson_copy where source_id = \(id))
                returning id, school_id, class_id, group_id, day, number, subject, version)
            insert into removed_lesson (id, school_id, class_id, group_id, day, number, subject, version) select * from removed
            """)
    }
}
