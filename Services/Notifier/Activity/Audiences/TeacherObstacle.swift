import Foundation
import Postgres

/// A time in which the school's records keep a teacher from meeting parents. Families never learn its cause.
struct TeacherObstacle: Sendable, Codable {
    enum Cause: String, Sendable, Codable {
        case absence, trip, lesson, removal
    }

    let cause: Cause
    /// Seconds since 1970.
    private let since: Double
    private let until: Double
    /// Whether the teacher has said that he comes all the same.
    let isWaived: Bool

    var start: Date { Date(timeIntervalSince1970: since) }

    var mayBeWaived: Bool { cause == .absence || cause == .trip }

    func closes(_ slot: Range<Date>) -> Bool {
        !isWaived && since < slot.upperBound.timeIntervalSince1970 && slot.lowerBound.timeIntervalSince1970 < until
    }

    /// The rows `teacher, cause, since, until, is_waived` that overlap `evening e`.
    static let rows: SQL = """
        (select known.*, known.cause in ('absence', 'trip') and exists (
                select from evening_offer own
                where own.evening_id = e.id and own.teacher_person_id = known.teacher and known.since = any(own.waived)) as is_waived
        from (
            select busy.teacher_person_id as teacher, case when busy.is_absence then 'absence' else 'lesson' end as cause,
                busy.starts_at as since, busy.ends_at as until
            from busy_time busy where busy.school_id = e.school_id
            union all
            select coalesce(asked.led_by, told.written_by), 'trip', led.begins_at,
                led.begins_at + ((led.until_on + led.returns_at) - (led.from_on + led.leaves_at))
            from announcement told
            cross join lateral (select * from trip where announcement_id = told.id offset 0) led
            cross join lateral (select * from question where announcement_id = told.id offset 0) asked
            where told.school_id = e.school_id and told.last_on >= e.day and told.kind = 'trip'
                and told.withdrawn_at is null and not asked.is_cancelled
            union all
            select taken.teacher_person_id, 'removal', taken.removed_at, e.ends_at
            from evening_offer taken where taken.evening_id = e.id and taken.removed_at is not null
        ) known where known.since < e.ends_at and known.until > e.starts_at)
        """

    /// The condition that an obstacle closes the slot of meeting `m` at `evening e`.
    static let closesMeeting: SQL = """
        exists (
            select from \(rows) o
            where o.teacher = m.teacher_person_id and not o.is_waived and o.since < m.ends_at and o.until > m.starts_at)
        """

    /// Returns the condition that an obstacle keeps a teacher from all of `evening e`.
    static func keepsAway(_ teacher: SQL) -> SQL {
        """
        exists (
            select from \(rows) o where o.teacher = \(teacher) and not o.is_waived and o.since <= e.starts_at and o.until >= e.ends_at)
        """
    }
}
