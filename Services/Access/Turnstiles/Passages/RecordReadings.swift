import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Turns readings into passages: repeats dropped, clocks set right, cards resolved, presence kept, the world told.
///
/// Everything is done for the whole batch at once, a handful of statements however many readings there are, because
/// at the first bell a school sends hundreds within a minute.
struct RecordReadings {
    /// What decides how long a message has waited at the broker.
    struct Delay: Sendable {
        let outage: Outage?
        /// By how many seconds the device's clock was last found ahead.
        let aheadSeconds: Int64?
    }

    /// A reading with what is known of how it arrived.
    struct Arrival: Sendable {
        let reading: Reading
        let receivedAt: Date
        let sentAt: Date?
        let isStored: Bool
        /// Where it stands in its batch, if its own time is implausible.
        var place: BatchClock.Place?
        /// As it was when the message came; nil for a message that has only just come.
        var delay: Delay?

        /// What the device's clock showed when it sent the message, where that is known.
        var clockAtSending: Date? { sentAt ?? (isStored ? nil : reading.deviceTime) }

        /// Whether the reading has waited in its device, so that more of that time may follow.
        var isOfBacklog: Bool { isStored && reading.deviceTime.map { $0 < (sentAt ?? receivedAt) - DeviceClock.tolerance } == true }
    }

    let arrivals: [Arrival]
    /// For a log that is brought in: the school's today. Passages of the days before it are history, and news to nobody.
    var today: Day?

    /// How many readings became what.
    struct Result: Sendable, Equatable {
        var passages = 0
        var repeats = 0
        var doubleTouches = 0
        var unknownCards = 0
        var unknownDevices = 0
        var refused = 0
        var abandoned = 0
        /// What the installer should know of an arrival, by its index.
        var faults: [Int: DeviceMessage.Fault] = [:]
    }

    /// Devices by their names, and the zones of their schools.
    struct Senders {
        let devices: [String: Device]
        private(set) var zones: [UUID: SchoolZone] = [:]

        init(_ names: Set<String>, in transaction: borrowing Transaction) throws {
            try self.init(devices: Device.named(names, in: transaction), in: transaction)
        }

        init(devices: [String: Device], in transaction: borrowing Transaction) throws {
            self.devices = devices
            for school in try Directory.schools(Array(Set(devices.values.map(\.schoolID))), in: transaction) { zones[school.id] = school.zone }
        }

        func zone(of device: Device?) -> SchoolZone { device.flatMap { zones[$0.schoolID] } ?? .moscow }
    }

    func run(from senders: Senders? = nil, in transaction: borrowing Transaction, outbox: Outbox) throws -> Result {
        var result = Result()
        let senders = try senders ?? Senders(Set(arrivals.map(\.reading.device)), in: transaction)
        let hasOddClock = arrivals.contains { arrival in
            guard arrival.delay == nil, let sent = arrival.clockAtSending else { return false }
            return abs(sent.timeIntervalSince(arrival.receivedAt)) > DeviceClock.tolerance
        }
        let outage = try hasOddClock ? arrivals.last.flatMap { try Outage.recent(at: $0.receivedAt, in: transaction) } : nil
        var all = arrivals.enumerated().compactMap { index, arrival -> JudgedReading? in
            guard let device = senders.devices[arrival.reading.device], !device.isEnded else { return nil }
            return JudgedReading(arrival, index: index, device: device, zone: senders.zone(of: device), outage: outage)
        }
        result.unknownDevices = arrivals.count - all.count
        guard !all.isEmpty else { return result }
        try JudgedReading.findHolders(&all, in: transaction)
        let isImport: Bool = today != nil && arrivals.allSatisfy { $0.delay == nil }
        let overtaken: Set<UUID> = try isImport ? [] : StoredNeighbours.place(&all, senders, in: transaction)
        for one in all { result.faults[one.index] = one.fault }
        let (new, withUntimed) = try unrepeated(all, in: transaction)
        result.repeats = all.count - new.count
        guard !new.isEmpty else { return result }

        try Refusal.record(new.compactMap(\.refusal), in: transaction)
        var (settling, touches) = (SettlePassages(today: today, zones: senders.zones), 0)
        settling.overtaken = overtaken
        for one in new {
            switch one.outcome {
            case .passage:
                touches += 1
                if let person = one.person { settling.add(one.touch, of: person, at: one.device.place) }
            case .unknownCard: result.unknownCards += 1
            case .refused: result.refused += 1
            case .abandoned: result.abandoned += 1
            }
        }
        if today == nil { try UntimedReadings.move(before: new.filter { withUntimed.contains($0.device.id) }, &settling, in: transaction) }
        let added: [Passage] = try settling.run(in: transaction, outbox: outbox)
        let uncounted: Int = Set(new.filter { $0.outcome == .passage && $0.isLapsed }.map(\.touch.id)).subtracting(added.map(\.id)).count
        result.unknownCards += uncounted
        result.passages = min(added.count, touches - uncounted)
        result.doubleTouches = touches - uncounted - result.passages
        try outbox.publish(new.filter { $0.day >= today ?? $0.day }.compactMap(\.blockedCardUse), in: transaction)
        try Device.noteSeen(new.map { ($0.device.id, $0.receivedAt, $0.clock.aheadSeconds) }, in: transaction)
        return result
    }

    /// Keeps the readings, and drops what a device said before, in this batch or an earlier one.
    ///
    /// - Returns: the new readings, and the devices that have just sent some without a plausible time.
    private func unrepeated(
        _ all: [JudgedReading], in transaction: borrowing Transaction
    ) throws -> (new: [JudgedReading], withUntimed: Set<UUID>) {
        var seen: Set<ReadingKey> = []
        let once = all.filter { seen.insert(ReadingKey(device: $0.device.id, key: $0.reading.key)).inserted }
        let directions = once.map { $0.outcome == .passage ? $0.direction?.rawValue ?? "unknown" : nil }
        let valid: [String?] = zip(once, directions).map { $0.isLapsed ? nil : $1 }
        let lapsed: [String?] = zip(once, directions).map { $0.isLapsed ? $1 : nil }
        let stored = try transaction.rows(
            """
            insert into reading (device_id, key, card, person_id, occurred_at, received_at, outcome, direction, is_time_repaired,
                lapsed_direction, card_id, is_time_unknown)
            select * from unnest(\(once.map(\.device.id)), \(once.map(\.reading.key)), \(once.map(\.reading.cardText)), \(once.map(\.person)),
                \(once.map(\.occurredAt)), \(once.map(\.receivedAt)), \(once.map(\.outcome.rawValue)), \(valid),
                \(once.map(\.clock.isRepaired)), \(lapsed), \(once.map(\.card)), \(once.map(\.clock.isTimeUnknown)))
            on conflict do nothing
            returning device_id, key, \(once.contains(where: \.isStored) ? UntimedReadings.isNear : "false")
            """, as: UUID.self, String.self, Bool.self)
        let fresh: [ReadingKey] = stored.map { ReadingKey(device: $0.0, key: $0.1) }
        let swept = try SweptReadings.removeRepeats(among: fresh, in: transaction)
        let new = Set(fresh).subtracting(swept)
        return (once.filter { new.contains(ReadingKey(device: $0.device.id, key: $0.reading.key)) }, Set(stored.filter(\.2).map(\.0)))
    }
}
