import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Where the gates' data are missing, by the confirmations that Access has published last.
enum GateGaps {
    /// Stores the confirmations, and wakes the open pages of the schools at which a gap has begun or ended.
    ///
    /// - Parameter events: at most one for each school.
    static func store(_ events: [PassagesConfirmed], in tx: borrowing Transaction) throws {
        let previous: [UUID: PassagesConfirmed] = try stored(of: events.map(\.schoolID), in: tx).reduce(into: [:]) { $0[$1.schoolID] = $1 }
        let changed: [PassagesConfirmed] = events.filter { event in
            guard let old = previous[event.schoolID] else { return !event.overdue(at: event.checkedAt).isEmpty }
            // An open page was drawn at some time between the two.
            return [old.checkedAt, event.checkedAt].contains { old.overdue(at: $0) != event.overdue(at: event.checkedAt) }
        }
        if !changed.isEmpty { GateNews.note(changed.map(\.schoolID), in: tx) }
        try tx.execute(
            """
            insert into gate_confirmation (school_id, confirmation)
            select * from unnest(\(events.map(\.schoolID)), \(events.map { JSON($0) }))
            on conflict (school_id) do update set confirmation = excluded.confirmation
            """)
    }

    /// Returns since when the data of each child's building are missing. A child whose data are current is left out.
    static func of(_ children: [ChildRecord], at now: Date, in tx: borrowing Transaction) throws -> [UUID: Date] {
        var gaps: [UUID: Date] = [:]
        for event in try stored(of: children.map(\.schoolID), in: tx) {
            let overdue: [PassagesConfirmed.Building] = event.overdue(at: now)
            guard !overdue.isEmpty, let school = try Directory.school(event.schoolID, in: tx) else { continue }
            for child in children where child.schoolID == school.id {
                gaps[child.id] = overdue.first { $0.buildingID == school.buildingID(of: child) }?.completeUntil
            }
        }
        return gaps
    }

    /// Returns the buildings of a school whose data are missing.
    static func of(school: UUID, at now: Date, in tx: borrowing Transaction) throws -> [PassagesConfirmed.Building] {
        try stored(of: [school], in: tx).flatMap { $0.overdue(at: now) }
    }

    /// Returns those of some schools at which the data of a building are missing.
    static func schools(among schools: [UUID], at now: Date, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try stored(of: schools, in: tx).filter { !$0.overdue(at: now).isEmpty }.map(\.schoolID))
    }

    private static func stored(of schools: [UUID], in tx: borrowing Transaction) throws -> [PassagesConfirmed] {
        try tx.rows(query(of: schools), as: JSON<PassagesConfirmed>.self).map(\.value)
    }

    static func query(of schools: [UUID]) -> SQL { "select confirmation from gate_confirmation where school_id = any(\(schools))" }
}

extension PassagesConfirmed {
    /// Returns the buildings whose data count as missing at a moment.
    func overdue(at moment: Date) -> [Building] { buildings.filter { expiry(of: $0) <= moment } }
}
