import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for the staff member whom a visitor has come to see, until the visitor leaves (BY-09).
enum WhenVisitorComes {
    static func remember(_ received: [Received<VisitChanged>], in tx: borrowing Transaction) throws {
        for one in received.sorted(by: { ($0.event.visitID, $0.version) < ($1.event.visitID, $1.version) }) {
            let visit = one.event
            // The name stays no longer than it is needed.
            let name: String? = visit.ended ? nil : visit.visitor
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, person_id, about, day, version, ended, told_at)
                values (\(UUID.derived(from: visit.visitID, "visitor")), \(StaffErrand.Kind.visitor.rawValue), \(visit.schoolID),
                    \(visit.hostID), \(name), \(visit.day), \(one.version), \(visit.ended),
                    case when \(one.isRepublished) then clock_timestamp() end)
                on conflict (id) do update set about = excluded.about, version = excluded.version, ended = excluded.ended
                where excluded.version > known.version
                """)
        }
    }
}
