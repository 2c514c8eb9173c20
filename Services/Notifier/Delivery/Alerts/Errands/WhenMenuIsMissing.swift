import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for the kitchen while a menu that the federal monitoring expects is missing (BY-19).
enum WhenMenuIsMissing {
    static func remember(_ received: [Received<MenuDue>], in tx: borrowing Transaction) throws {
        for one in received.sorted(by: { ($0.event.schoolID, $0.version) < ($1.event.schoolID, $1.version) }) {
            let due = one.event
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, day, until, version, ended, told_at)
                values (\(UUID.derived(from: due.schoolID, "missing menu")), \(StaffErrand.Kind.missingMenu.rawValue), \(due.schoolID),
                    \(due.day), \(due.until), \(one.version), \(due.ended), case when \(one.isRepublished) then clock_timestamp() end)
                on conflict (id) do update set day = excluded.day, until = excluded.until, version = excluded.version,
                    ended = excluded.ended, heard_at = clock_timestamp(),
                    told_at = case when known.day = excluded.day then known.told_at else excluded.told_at end
                where excluded.version > known.version
                """)
        }
    }
}
