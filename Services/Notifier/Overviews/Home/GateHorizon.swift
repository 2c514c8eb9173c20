import Events
import Foundation
import Kernel
import Postgres

/// The moment at which the passages of a child's building end. Nothing is said of where he is after it.
struct GateHorizon: Sendable {
    let completeUntil: Date
    /// Whether later data should have arrived by now.
    let isOverdue: Bool

    /// Nil if Access says nothing of the building.
    init?(of building: UUID, in event: PassagesConfirmed, at now: Date) {
        guard let found = event.buildings.first(where: { $0.buildingID == building }) else { return nil }
        completeUntil = found.completeUntil
        isOverdue = event.expiry(of: found) <= now
    }

    /// Keeps the latest event of each school.
    static func store(_ events: [PassagesConfirmed], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into gate_confirmation as known (school_id, checked_at, confirmation)
            select distinct on (school) * from unnest(\(events.map(\.schoolID)), \(events.map(\.checkedAt)), \(events.map { JSON($0) }))
                as told (school, checked_at, confirmation)
            order by school, checked_at desc
            on conflict (school_id) do update set checked_at = excluded.checked_at, confirmation = excluded.confirmation
            where excluded.checked_at > known.checked_at
            """)
    }
}
