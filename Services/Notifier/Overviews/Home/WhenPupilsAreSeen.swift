import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Keeps Notifier's copy of whom the school has seen on a day, so that no page or letter misses a child who only forgot his card.
enum WhenPupilsAreSeen {
    /// Replaces what is known of a class's day, unless a later report is stored.
    static func store(_ report: PresenceReported, in tx: borrowing Transaction) throws {
        guard let schoolClass = report.classID else { return }
        let ofClass: SQL = "day = \(report.day) and class_id = \(schoolClass)"
        let seen: [UUID] = Set(report.people.filter { $0.records.contains(where: \.isSighting) }.map(\.personID)).sorted()
        try tx.execute(
            """
            insert into sighting (child_id, day, class_id, is_seen, reported_at)
            select id, \(report.day), \(schoolClass), id = any(\(seen)), \(report.reportedAt)
            from (select unnest(\(seen)::uuid[]) union select child_id from sighting where \(ofClass)) pupils (id)
            where not exists (select from sighting where \(ofClass) and reported_at >= \(report.reportedAt))
            on conflict (child_id, day, class_id) do update set is_seen = excluded.is_seen, reported_at = excluded.reported_at
            """)
    }
}
