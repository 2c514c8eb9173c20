import Foundation
import Kernel
import Postgres

/// The absences and owed marks that a recorded lesson loses when it leaves its hour, and gets back when it returns.
struct ClearedEntries {
    let lesson: LessonKey

    /// Makes every pupil present, and returns the attendances that have changed.
    func clearAbsences(at now: Date, in tx: borrowing Transaction) throws -> [NotedAttendance] {
        let absent: SQL = "lesson_id = \(lesson.lessonID) and state <> 'present'"
        try tx.execute(
            """
            insert into cleared_attendance (attendance_id, day, number, state, late_minutes, version)
            select id, \(lesson.day), \(lesson.number), state, late_minutes, version + 1 from attendance where \(absent)
            on conflict (attendance_id) do update set day = excluded.day, number = excluded.number, state = excluded.state,
                late_minutes = excluded.late_minutes, version = excluded.version
            """)
        return try NotedAttendance.rows(
            "update attendance set state = 'present', late_minutes = null, noted_at = \(now), version = version + 1 where \(absent)", in: tx
        )
    }

    func clearOwedMarks(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with gone as (delete from owed_mark where lesson_id = \(lesson.lessonID) returning \(Self.owedColumns))
            insert into cleared_owed_mark (\(Self.owedColumns)) select * from gone on conflict do nothing
            """)
    }

    /// Restores the owed marks and this hour's absences, except where a teacher has entered something since.
    ///
    /// - Returns: the attendances that have changed.
    func restore(at now: Date, in tx: borrowing Transaction) throws -> [NotedAttendance] {
        try tx.execute(
            """
            with back as (delete from cleared_owed_mark where lesson_id = \(lesson.lessonID) returning \(Self.owedColumns))
            insert into owed_mark (\(Self.owedColumns)) select * from back on conflict do nothing
            """)
        return try NotedAttendance.rows(
            """
            with back (cleared_id, former_state, former_minutes, cleared_version) as (
                delete from cleared_attendance
                where attendance_id = any(array(select id from attendance where lesson_id = \(lesson.lessonID)))
                    and day = \(lesson.day) and number = \(lesson.number)
                returning attendance_id, state, late_minutes, version)
            update attendance set state = former_state, late_minutes = former_minutes, noted_at = \(now), version = version + 1
            from back where id = cleared_id and version = cleared_version
            """, in: tx)
    }

    private static let owedColumns: SQL = "lesson_id, person_id, place, due_on, homework, noted_by, noted_by_name, noted_at"
}
