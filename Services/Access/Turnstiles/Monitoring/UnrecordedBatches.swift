import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The batches that have come through the queue of readings and are not recorded yet, or have readings without a day.
/// Nobody knows which passages they hold.
struct UnrecordedBatches {
    private struct Batch {
        let school: UUID
        let building: UUID?
        /// When it was parked, or the latest moment of its reading without a day; nil for one that is being recorded in portions.
        let parkedAt: Date?
    }

    private let bySchool: [UUID: [Batch]]

    init(in tx: borrowing Transaction) throws {
        let rows: [(UUID, UUID?, Date?)] = try tx.rows(
            """
            select device.school_id, device.building_id, batch.parked_at from (
                select device_id, null::timestamptz as parked_at from waiting_batch union select device_id, received_at from parked_batch
                union select device_id, max(occurred_at) from refusal where is_doubtful and is_time_unknown and not was_let_through
                group by device_id
            ) batch join device on device.id = batch.device_id and not device.ended
            """, as: UUID.self, UUID?.self, Date?.self)
        bySchool = Dictionary(grouping: rows.map { Batch(school: $0.0, building: $0.1, parkedAt: $0.2) }, by: \.school)
    }

    /// Returns the buildings, without the moment's day for those that have a batch in progress or an incomplete one of that day.
    func holding(_ buildings: [PassagesConfirmed.Building], of school: SchoolRecord, at moment: Date) -> [PassagesConfirmed.Building] {
        guard let batches = bySchool[school.id] else { return buildings }
        let midnight: Date = school.zone.start(of: school.zone.day(of: moment))
        let held: Set<UUID> = Set(batches.filter { $0.parkedAt ?? moment >= midnight }.map { school.buildingID(named: $0.building) })
        return buildings.map { building in
            guard held.contains(building.buildingID) else { return building }
            return PassagesConfirmed.Building(buildingID: building.buildingID, completeUntil: min(building.completeUntil, midnight))
        }
    }
}
