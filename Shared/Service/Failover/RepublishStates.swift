import Foundation
import Logging
import Messaging
import Postgres

/// Republishes all of a service's states to all their readers once ``DatabaseWatch`` has made that due.
///
/// One copy does it. Another goes on from the stored cursor when that one's heartbeat has stopped for half a minute.
struct RepublishStates: ScheduledJob {
    static let name = "states republished"

    let context: JobContext
    let republications: [Republication]
    /// The id under which this instance writes its heartbeat.
    let copyID: UUID
    var pause: Duration { .seconds(2) }

    func round(at _: Date) async throws -> Int {
        let claimed = try await database.rows(
            """
            update database_history h set republisher = \(copyID)
            where republish_after <= now() and epoch = \(outbox.epoch)
                and (republisher is null or republisher = \(copyID) or not exists (
                    select from database_heartbeat b where b.copy_id = h.republisher and b.seen_at > now() - interval '30 seconds'))
            returning republish_after::text
            """, as: String.self)
        guard let due = claimed.first else { return 0 }
        let count = try await Republication.broadcast(republications, occasion: due, outbox: outbox, database: database)
        // It stays due if a copy has adopted the epoch meanwhile.
        try await database.execute(
            """
            update database_history set republisher = null, republish_after = nullif(republish_after, \(due)::text::timestamptz)
            where republisher = \(copyID)
            """)
        logger.notice("all states are republished", metadata: ["states": "\(count)", "epoch": "\(outbox.epoch)"])
        return count
    }
}
