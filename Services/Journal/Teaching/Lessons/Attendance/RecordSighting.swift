import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// A class teacher says that a pupil is at school though no gate has seen him, or takes that back (BY-08).
package enum RecordSighting {
    package static func run(
        of pupil: UUID, in record: ClassRecord, isSeen: Bool, at now: Date, _ tx: borrowing Transaction, _ outbox: Outbox
    ) throws {
        let zone: SchoolZone = try Directory.zone(of: record.schoolID, in: tx)
        let day: Day = zone.day(of: now)
        if isSeen {
            try tx.execute(
                """
                insert into sighting (person_id, day, school_id, seen_at) values (\(pupil), \(day), \(record.schoolID), \(now))
                on conflict do nothing
                """)
        } else {
            try tx.execute(
                """
                update sighting set cancelled_at = \(now)
                where person_id = \(pupil) and day = \(day) and school_id = \(record.schoolID) and cancelled_at is null
                """)
        }
        try ReportPresence.soon(record.id, at: record.schoolID, in: tx)
        try WatchDiscrepancies(classes: [record], zone: zone).run(at: now, in: tx, outbox: outbox)
    }
}
