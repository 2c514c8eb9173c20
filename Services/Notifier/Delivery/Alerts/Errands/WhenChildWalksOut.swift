import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for each teacher of an extended-day group whose child has passed the gate unreleased (AF-8).
enum WhenChildWalksOut {
    static func remember(_ heard: Received<ExitAlarmChanged>, in tx: borrowing Transaction) throws {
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
    }
}
