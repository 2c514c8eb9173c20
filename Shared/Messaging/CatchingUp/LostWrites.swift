public import Foundation
public import Postgres

/// The periods whose writes a service may have lost. Each service records its own, and names the recent ones in its announcements.
public enum LostWrites {
    /// A period in Unix seconds, as an announcement carries it.
    struct Announced: Codable, Equatable, Sendable {
        let start: Int64
        let end: Int64
    }

    /// For so long a period is announced to the other services and shown to staff. It outlasts the summer holidays.
    public static let recent: TimeInterval = 180 * 86_400

    /// Records a period of this service, and tells the other services.
    public static func record(_ period: DateInterval, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        try transaction.execute(
            """
            insert into lost_writes as known (starts_at, ends_at) values (\(period.start), \(period.end))
            on conflict (ends_at) do update set starts_at = least(known.starts_at, excluded.starts_at)
            """)
        try PeerAnnounced.repeatOwn(to: "all", in: transaction, outbox)
    }

    /// Returns this service's periods that end after a moment, the earliest first.
    public static func periods(endingAfter moment: Date, in transaction: borrowing Transaction) throws -> [DateInterval] {
        try transaction.rows("select starts_at, ends_at from lost_writes where ends_at > \(moment) order by 1", as: Date.self, Date.self)
            .map { DateInterval(start: min($0.0, $0.1), end: $0.1) }
    }

    /// Returns a relation of all services' periods, with the columns `service`, `starts_at` and `ends_at`.
    public static func ofAllServices(own service: String) -> SQL {
        """
        (select \(service)::text as service, starts_at, ends_at from lost_writes
            union all
            select p.service, to_timestamp((one ->> 'start')::bigint), to_timestamp((one ->> 'end')::bigint)
            from peer p, jsonb_array_elements(p.losses) one)
        """
    }

    static func announced(in transaction: borrowing Transaction) throws -> [Announced] {
        try periods(endingAfter: Date() - recent, in: transaction).map {
            Announced(start: Int64($0.start.timeIntervalSince1970), end: Int64($0.end.timeIntervalSince1970))
        }
    }
}
