import Foundation
import Postgres

/// Keeps the place of readings without a plausible time whose next neighbour comes in a later message.
///
/// A controller hands in its log in many calls. Such a reading at the end of one stands at its arrival, until the next call shows better.
enum UntimedReadings {
    /// The longest pause between two messages of one log.
    private static let longestPause: TimeInterval = 600

    /// The condition that a row of `reading` has no plausible time, or closely follows such a one of its device.
    static var isNear: SQL {
        """
        is_time_unknown or exists (
            select from reading u where u.device_id = reading.device_id and u.is_time_unknown
                and u.received_at > reading.received_at - make_interval(secs => \(Int(longestPause))) offset 0)
        """
    }

    private struct Message: Hashable {
        let device: UUID
        let receivedAt: Date
    }

    private struct Untimed {
        let device: UUID
        let key: String
        let person: UUID
        let occurredAt: Date
        let receivedAt: Date
        /// The latest plausible time that the device has sent with this reading, or before the new ones.
        let latestKnown: Date?
    }

    /// Moves the untimed readings of earlier messages to before the readings that have just been stored, and has their passages follow.
    static func move(before new: [JudgedReading], _ settling: inout SettlePassages, in tx: borrowing Transaction) throws {
        let firsts: [JudgedReading] = firstReadings(of: new)
        guard !firsts.isEmpty else { return }
        var moved: [(reading: Untimed, time: Date)] = []
        for reading in try untimed(before: firsts, in: tx) {
            guard let next = firsts.first(where: { $0.device.id == reading.device && $0.receivedAt > reading.receivedAt + 0.000_001 })
            else { continue }
            let following: Date? = moved.last.flatMap { $0.reading.device == reading.device ? $0.time : nil }
            let limit: Date = min(next.occurredAt, following ?? .distantFuture)
            // Batches may arrive out of order, which their plausible times or their numbers show.
            guard reading.occurredAt >= limit, reading.latestKnown ?? .distantPast <= limit,
                !isCounted(reading.key, after: next.reading.key)
            else { continue }
            let time: Date = limit - 0.001
            moved.append((reading, time))
            settling.move(reading.person, from: reading.occurredAt, to: time)
        }
        guard !moved.isEmpty else { return }
        try tx.execute(
            """
            update reading set occurred_at = moved.at
            from unnest(\(moved.map(\.reading.device)), \(moved.map(\.reading.key)), \(moved.map(\.time))) as moved (device_id, key, at)
            where reading.device_id = moved.device_id and reading.key = moved.key
            """)
    }

    /// Returns the earliest reading of each batch, in the order of arrival.
    private static func firstReadings(of new: [JudgedReading]) -> [JudgedReading] {
        Dictionary(grouping: new.filter(\.isStored)) { Message(device: $0.device.id, receivedAt: $0.receivedAt) }.values
            .compactMap { $0.min { $0.occurredAt < $1.occurredAt } }.sorted { $0.receivedAt < $1.receivedAt }
    }

    /// Returns the untimed readings that arrived shortly before these, each device's latest first.
    private static func untimed(before firsts: [JudgedReading], in tx: borrowing Transaction) throws -> [Untimed] {
        try tx.records(
            """
            with message as materialized (
                select u.device_id, u.received_at, min(next.at) as followed_at
                from unnest(\(firsts.map(\.device.id)), \(firsts.map(\.receivedAt))) as next (device_id, at)
                join reading u on u.device_id = next.device_id and u.is_time_unknown and u.received_at < next.at
                    and u.received_at > next.at - make_interval(secs => \(Int(longestPause)))
                group by u.device_id, u.received_at
            ), bounded as materialized (
                select m.device_id, m.received_at, (
                    select max(occurred_at) from reading d
                    where d.device_id = m.device_id and not d.is_time_unknown and d.received_at >= m.received_at
                        and d.received_at < m.followed_at) as latest_known
                from message m)
            select u.device_id, u.key, u.person_id, u.occurred_at, u.received_at, b.latest_known
            from bounded b join reading u using (device_id, received_at)
            where u.is_time_unknown and u.person_id is not null and coalesce(u.direction, u.lapsed_direction) is not null
            order by u.device_id, u.received_at desc, u.occurred_at desc
            """
        ) { row in
            try Untimed(
                device: row["device_id"], key: row["key"], person: row["person_id"], occurredAt: row["occurred_at"],
                receivedAt: row["received_at"], latestKnown: row["latest_known"])
        }
    }

    /// Whether `boot` and `seq` show that a reading is the later of two.
    private static func isCounted(_ key: String, after other: String) -> Bool {
        guard let own = counts(in: key) else { return false }
        return counts(in: other)?.lexicographicallyPrecedes(own) == true
    }

    /// Returns `boot` and `seq`; nil for a key of another kind.
    static func counts(in key: String) -> [Int64]? {
        let parts: [Substring] = key.split(separator: "/", omittingEmptySubsequences: false)
        let counts: [Int64] = parts.compactMap { Int64($0) }
        return parts.count == 2 && counts.count == 2 ? counts : nil
    }
}
