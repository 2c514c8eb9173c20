import Foundation
import Postgres
import Service

/// A time during which no instance of Access consumed readings, so that they waited at the broker.
///
/// The broker does not say when a message came. Without this, a reading that waited would be blamed on a wrong clock.
struct Outage: Equatable {
    /// Signs of life that are further apart than this had an outage between them.
    private static let longestGap: TimeInterval = 90
    /// How long after an outage a reading may still be one that waited.
    private static let catchingUp: TimeInterval = 900

    let began: Date

    /// The outage whose readings may still be coming.
    static func recent(at now: Date, in tx: borrowing Transaction) throws -> Outage? {
        try tx.first(
            """
            select case when back_at > \(now - catchingUp) then down_since else seen_at end as began from uptime
            where back_at > \(now - catchingUp) or seen_at < \(now - longestGap)
            """, as: Date.self
        ).map(Outage.init)
    }

    /// Records that Access is running.
    /// An outage that begins while the last one's readings still arrive extends that one.
    static func noteRunning(at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into uptime as known (seen_at) values (\(now))
            on conflict (is_only) do update set seen_at = greatest(known.seen_at, excluded.seen_at),
                back_at = case when known.seen_at < \(now - longestGap) then excluded.seen_at else known.back_at end,
                down_since = case when known.seen_at >= \(now - longestGap)
                    or known.seen_at - known.back_at < make_interval(secs => \(Int(catchingUp))) then known.down_since
                    else known.seen_at end
            """)
    }

    /// When a message reached the broker, if its device's clock puts that within the outage.
    ///
    /// - Parameters:
    ///   - sent: the device's clock at sending.
    ///   - ahead: by how many seconds that clock was last found ahead.
    func arrival(ofSent sent: Date, ahead: Int64?, takenAt now: Date) -> Date? {
        [sent - TimeInterval(ahead ?? 0), sent].first { $0 >= began - DeviceClock.tolerance && $0 <= now }
    }
}

/// A job that records Access's heartbeat, by which an outage is detected afterwards.
struct NoteUptime: ScheduledJob {
    static let name = "uptime"

    let context: JobContext
    var pause: Duration { .seconds(30) }

    func round(at now: Date) async throws -> Int {
        try await database.transaction(.readCommitted) { try Outage.noteRunning(at: now, in: $0) }
        return 0
    }
}
