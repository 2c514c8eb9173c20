import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Sends the alerts that have waited for the gates' data, and withdraws those that the data refute, without waiting for the next round.
enum WhenGateDataArrive {
    /// For how many days back that is done.
    private static let back: Int = 7

    static func react(to confirmations: [PassagesConfirmed], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        for (school, own) in Dictionary(grouping: confirmations, by: \.schoolID).sorted(by: { $0.key < $1.key }) {
            guard let latest = own.max(by: { $0.checkedAt < $1.checkedAt }) else { continue }
            let zone: SchoolZone = try Directory.zone(of: school, in: tx)
            try GateCoverage.remember(latest, zone, in: tx)
            guard latest.buildings.isEmpty || latest.buildings.contains(where: { now < latest.expiry(of: $0) }) else { continue }
            let today: Day = zone.day(of: now)
            try watch(
                """
                select class_id, day, person_id from discrepancy
                where school_id = \(school) and day >= \(today - back) and is_held and not ended
                union all
                select class_id, day, null from attendance_check where school_id = \(school) and day = \(today) and not ended
                """, at: now, in: tx, outbox)
        }
    }

    static func react(toPassagesOf people: [UUID], on days: [Day], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let recent: [Day] = Set(days).filter { $0 >= SchoolZone.moscow.day(of: now) - back }.sorted()
        guard !recent.isEmpty else { return }
        try watch(
            "select class_id, day, person_id from discrepancy where person_id = any(\(people)) and day = any(\(recent)) and told_at is not null",
            at: now, in: tx, outbox)
    }

    /// - Parameter query: selects classes, days and pupils. The class to which such a pupil has moved since is checked too.
    private static func watch(_ query: SQL, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let found: [(classID: UUID, day: Day, pupil: UUID?)] = try tx.rows(query, as: UUID.self, Day.self, UUID?.self)
        for (day, rows) in Dictionary(grouping: found, by: \.day).sorted(by: { $0.key < $1.key }) {
            let present: [UUID] = try Directory.children(rows.compactMap(\.pupil).withoutRepeats, in: tx).compactMap(\.classID)
            let classes: [ClassRecord] = try Directory.classes((rows.map(\.classID) + present).withoutRepeats, in: tx)
            for (school, own) in Dictionary(grouping: classes, by: \.schoolID).sorted(by: { $0.key < $1.key }) {
                try WatchDiscrepancies(classes: own, zone: Directory.zone(of: school, in: tx)).run(on: day, at: now, in: tx, outbox: outbox)
            }
        }
    }
}
