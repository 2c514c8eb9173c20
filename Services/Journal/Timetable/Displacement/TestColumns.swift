import Events
import Foundation
import Kernel
import Postgres

/// The major works of a prepared lesson whose test is lost. They would announce the test in any lesson that the topic moves to.
///
/// They are kept in the preparation's row of `displaced_record`. Both functions return the lessons to publish again.
enum TestColumns {
    /// Takes the major works out of displaced preparations.
    static func setAside(of lessons: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        guard !lessons.isEmpty else { return [] }
        let isMajor: SQL = LessonRecorded.majorWorkCondition
        return try tx.rows(
            """
            with own as (
                select id, 1 as place, work as title, weight, tenths, maximum_points from lesson
                where id = any(\(lessons)) and \(isMajor)
            ), further as (
                delete from further_work where lesson_id = any(\(lessons)) and tenths >= \(HomeworkExpectation.majorWorkTenths)
                returning lesson_id as id, place, title, null::integer as weight, tenths, maximum_points
            ), emptied as (
                update lesson set work = null, weight = 1, tenths = null, maximum_points = null, version = version + 1
                where id = any(array(select id from own))
            )
            update displaced_record d set test_columns = taken.works
            from (
                select id, jsonb_agg(to_jsonb(w) - 'id') as works from (select * from own union all select * from further) w group by id
            ) taken where d.kind = 'preparation' and d.id = taken.id returning d.id
            """, as: UUID.self)
    }

    /// Gives returning preparations their works, unless the teacher has used the column, planned the test again or given it up.
    static func restore(of lessons: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        guard !lessons.isEmpty else { return [] }
        return try tx.rows(
            """
            with kept as (
                select d.id, w.* from displaced_record d cross join jsonb_to_recordset(d.test_columns)
                    as w (place integer, title text, weight integer, tenths integer, maximum_points integer)
                where d.kind = 'preparation' and d.id = any(\(lessons)) and exists (select from lesson where id = d.id)
                    and not exists (select from displaced_record t where t.kind = 'test' and t.lesson_id = d.lesson_id and t.is_settled)
            ), further as (
                insert into further_work (lesson_id, place, title, tenths, maximum_points)
                select id, place, title, tenths, maximum_points from kept where place <> 1 on conflict do nothing
            )
            update lesson l set work = k.title, weight = k.weight, tenths = k.tenths, maximum_points = k.maximum_points,
                version = l.version + 1
            from kept k where l.id = k.id and k.place = 1 and l.work is null and l.weight = 1 and l.tenths is null
            returning l.id
            """, as: UUID.self)
    }
}
