import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for each teacher of an extended-day group whose child has passed the gate unreleased (AF-8).
enum WhenChildWalksOut {
    /// How long after the latest return the teacher is reminded of those who are still out.
    private static let timeToReturn: TimeInterval = 120

    static func remember(_ heard: Received<ExitAlarmChanged>, at now: Date = Date(), in tx: borrowing Transaction) throws {
        let alarm: ExitAlarmChanged = heard.event
        for teacher in Set(alarm.teacherIDs).sorted() {
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, person_id, child_id, group_id, until, day, version, ended, told_at)
                values (\(UUID.derived(from: alarm.alarmID, teacher.text)), \(StaffErrand.Kind.exitAlarm.rawValue), \(alarm.schoolID),
                    \(teacher), \(alarm.personID), \(alarm.groupID), \(alarm.passedAt), \(alarm.day), \(heard.version), \(alarm.ended),
                    case when \(heard.isRepublished) then clock_timestamp() end)
                on conflict (id) do update set version = excluded.version, ended = excluded.ended where excluded.version > known.version
                """)
        }
        if alarm.ended, !heard.isRepublished { try remindOfRest(after: alarm, at: now, in: tx) }
    }

    /// Has an alarm sent once more when most of those who left with the child are back, since a teacher ignores the alarms of her own walk.
    private static func remindOfRest(after alarm: ExitAlarmChanged, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update staff_errand rest set told_at = null, heard_at = \(now + timeToReturn), counts = array[walk.back]
            from (
                select person_id, count(*) filter (where ended) as back, array_agg(id) filter (where not ended) as open from staff_errand
                where person_id = any(\(alarm.teacherIDs)) and kind = 'exitAlarm' and group_id = \(alarm.groupID)
                    and until between \(alarm.passedAt - StaffErrand.timeToLeave) and \(alarm.passedAt + StaffErrand.timeToLeave)
                group by person_id
            ) walk
            where rest.id = any(walk.open) and walk.back >= greatest(\(StaffErrand.smallestWalk), cardinality(walk.open))
                and (cardinality(rest.counts) = 0) = (rest.told_at is not null)
            """)
    }
}
