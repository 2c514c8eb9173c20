import Foundation
import Kernel
import Postgres

/// Narrows the place of new readings without a plausible time by what has arrived outside their batch.
struct StoredNeighbours {
    /// A reading or an entry whose time is known.
    private struct Timed {
        let device: UUID
        let time: Date
        let receivedAt: Date
        var key: String = ""
    }

    /// The database rounds a time.
    private static let rounding: TimeInterval = 0.000_01

    private var readings: [UUID: [Timed]] = [:]
    private var entries: [UUID: [Timed]] = [:]

    /// Moves each untimed reading to before its device's next one, and an exit to before every entry that it may have preceded.
    ///
    /// - Returns: the identifiers of the moved touches that an entry follows. They are news to nobody.
    static func place(_ all: inout [JudgedReading], _ senders: RecordReadings.Senders, in tx: borrowing Transaction) throws -> Set<UUID> {
        let untimed: [Int] = all.indices.filter { all[$0].clock.isTimeUnknown && all[$0].person != nil }
        guard !untimed.isEmpty else { return [] }
        let known: StoredNeighbours = try StoredNeighbours(of: untimed.map { all[$0] }, among: all, in: tx)
        var overtaken: Set<UUID> = []
        var following: [[UUID?]: Date] = [:]
        for index in untimed.reversed() {
            let one: JudgedReading = all[index]
            let midnight: Date = senders.zone(of: one.device).start(of: one.day)
            guard let limit = [known.limit(of: one, after: midnight), following[[one.device.id, one.person]]].compactMap(\.self).min(),
                limit <= one.occurredAt
            else { continue }
            let time: Date = max(midnight, limit - 0.001)
            all[index].clock.occurredAt = time
            following[[one.device.id, one.person]] = time
            if known.entries(of: one).contains(where: { $0.time >= time }) { overtaken.insert(one.touch.id) }
        }
        return overtaken
    }

    private init(of untimed: [JudgedReading], among all: [JudgedReading], in tx: borrowing Transaction) throws {
        let days: [Day] = Array(Set(untimed.map(\.day)))
        let times: [Date] = untimed.map(\.occurredAt)
        let from: Date = (times.min() ?? .distantPast) - 86_400
        let stored: [(UUID, Date, Date, String)] = try tx.rows(
            """
            select device_id, occurred_at, received_at, key from reading
            where device_id = any(\(Array(Set(untimed.map(\.device.id))))) and not is_time_unknown and received_at >= \(from)
                and occurred_at between \(from) and \(times.max() ?? from)
            """, as: UUID.self, Date.self, Date.self, String.self)
        for row in stored { readings[row.0, default: []].append(Timed(device: row.0, time: row.1, receivedAt: row.2, key: row.3)) }
        let people: [UUID] = Array(Set(untimed.compactMap(\.person)))
        for entry in try Passage.withTakenBack(of: people, on: days, in: tx)
        where entry.direction == .entered && !entry.isTimeUnknown && !entry.isEnded {
            entries[entry.personID, default: []].append(Timed(device: entry.deviceID, time: entry.occurredAt, receivedAt: entry.receivedAt))
        }
        for one in all where !one.clock.isTimeUnknown {
            let timed: Timed = Timed(device: one.device.id, time: one.occurredAt, receivedAt: one.receivedAt, key: one.reading.key)
            readings[one.device.id, default: []].append(timed)
            if let person = one.person, one.outcome == .passage, one.direction == .entered { entries[person, default: []].append(timed) }
        }
    }

    private func entries(of one: JudgedReading) -> [Timed] { one.person.flatMap { entries[$0] } ?? [] }

    /// Returns the moment before which a reading must stand; nil if its place holds.
    private func limit(of one: JudgedReading, after midnight: Date) -> Date? {
        let own: [Int64]? = UntimedReadings.counts(in: one.reading.key)
        var next: Date?
        var earlier: [Date] = []
        for other in readings[one.device.id] ?? []
        where other.time >= midnight && other.time <= one.occurredAt + Self.rounding && other.receivedAt < one.receivedAt + Self.rounding {
            if let own, let counts = UntimedReadings.counts(in: other.key) {
                if counts.lexicographicallyPrecedes(own) {
                    earlier.append(other.time)
                } else if counts[0] == own[0], other.time < one.occurredAt - Self.rounding {
                    next = min(next ?? other.time, other.time)
                }
            } else if one.device.settings.make != .own || other.receivedAt > one.receivedAt - Self.rounding {
                // A controller hands in its log in order. Any other device may send what happens now before its backlog.
                earlier.append(other.time)
            }
        }
        guard one.direction != .entered else { return next }
        let latest: Date = next.map { $0 - 0.001 } ?? one.occurredAt + Self.rounding
        let earliest: Date = earlier.filter { $0 <= latest }.max() ?? midnight
        let possible: [Timed] = entries(of: one).filter { entry in
            guard entry.device == one.device.id else { return entry.time > earliest - Self.rounding && entry.time <= latest }
            // Passages of one moment stand some milliseconds after their readings.
            return entry.receivedAt < one.receivedAt - Self.rounding && entry.time > earliest + 0.5 && entry.time <= latest
        }
        return possible.map { min($0.time, one.occurredAt) }.max() ?? next
    }
}
