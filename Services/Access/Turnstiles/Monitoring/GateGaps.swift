import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Where the gates' data are missing, by the confirmations that Access has published last.
enum GateGaps {
    /// - Parameter events: at most one for each school.
    static func store(_ events: [PassagesConfirmed], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into gate_confirmation (school_id, confirmation)
            select * from unnest(\(events.map(\.schoolID)), \(events.map { JSON($0) }))
            on conflict (school_id) do update set confirmation = excluded.confirmation
            """)
    }

    /// Returns since when the data of each child's building are missing. A child whose data are current is left out.
    static func of(_ children: [ChildRecord], at now: Date, in tx: borrowing Transaction) throws -> [UUID: Date] {
        let stored: [JSON<PassagesConfirmed>] = try tx.rows(
            "select confirmation from gate_confirmation where school_id = any(\(children.map(\.schoolID)))",
            as: JSON<PassagesConfirmed>.self)
        var gaps: [UUID: Date] = [:]
        for event in stored.map(\.value) {
            let overdue: [PassagesConfirmed.Building] = event.buildings.filter { event.expiry(of: $0) <= now }
            guard !overdue.isEmpty, let school = try Directory.school(event.schoolID, in: tx) else { continue }
            for child in children where child.schoolID == school.id {
                gaps[child.id] = overdue.first { $0.buildingID == school.buildingID(of: child) }?.completeUntil
            }
        }
        return gaps
    }
}
