import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for a class teacher to check who is at school, and ends it when Journal knows that again.
enum WhenGateDataAreMissing {
    static func remember(_ heard: Received<AttendanceCheckChanged>, in tx: borrowing Transaction) throws {
        let check: AttendanceCheckChanged = heard.event
        try tx.execute(
            """
            insert into staff_errand as known (id, kind, school_id, class_id, day, until, version, ended, told_at)
            values (\(check.checkID), \(StaffErrand.Kind.attendanceCheck.rawValue), \(check.schoolID), \(check.classID), \(check.day),
                \(check.since), \(heard.version), \(check.ended), case when \(heard.isRepublished) then clock_timestamp() end)
            on conflict (id) do update set version = excluded.version, ended = excluded.ended where excluded.version > known.version
            """)
    }
}
