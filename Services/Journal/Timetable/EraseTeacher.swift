import Foundation
import Postgres

/// Erases a teacher from the curriculum, the saved name mappings of imports and the stored copies of published days.
package enum EraseTeacher {
    package static func run(_ person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from timetable_name where kind = 'teacher' and lower(meaning) = \(person.uuidString.lowercased())")
        try tx.execute("update curriculum_item set teacher_ids = array_remove(teacher_ids, \(person)) where \(person) = any(teacher_ids)")
        try tx.execute(
            """
            update busy_times set times = (
                select coalesce(jsonb_agg(busy order by place), '[]') from jsonb_array_elements(times) with ordinality as t (busy, place)
                where (busy ->> 'teacherID')::uuid <> \(person))
            where strpos(lower(times::text), \(person.uuidString.lowercased())) > 0
            """)
        // Days as they were told have names without identifiers. Those that still matter are told anew within the hour.
        try tx.execute(
            """
            update class_day d set lessons = (
                select jsonb_agg(lesson - 'teacher' order by place) from jsonb_array_elements(d.lessons) with ordinality as l (lesson, place))
            where jsonb_path_exists(d.lessons, '$[*].teacher') and d.school_id in (
                select school_id from timetable_line where \(person) = any(teacher_ids)
                union select school_id from lesson_change where \(person) = any(teacher_ids || was_teacher_ids)
                union select g.school_id from study_group_teacher t join study_group g on g.id = t.group_id where t.person_id = \(person))
            """)
    }
}
