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
    /// A reading with what is known of how it arrived.
    struct Arrival: Sendable {
        let reading: Reading
        let receivedAt: Date
        let sentAt: Date?
        let isStored: Bool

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
            devices = try Device.named(names, in: transaction)
            for school in try Directory.schools(Array(Set(devices.values.map(\.schoolID))), in: transaction) { zones[school.id] = school.zone }
        }

        func zone(of device: Device?) -> SchoolZone { device.flatMap { zones[$0.schoolID] } ?? .moscow }
    }

    func run(from senders: Senders? = nil, in transaction: borrowing Transaction, outbox: Outbox) throws -> Result {
        var result = Result()
        let senders = try senders ?? Senders(Set(arrivals.map(\.reading.device)), in: transaction)
        let hasOddClock = arrivals.contains { arrival in
            arrival.clockAtSending.map { abs($0.timeIntervalSince(arrival.receivedAt)) > DeviceClock.tolerance } ?? false
        }
        let outage = try hasOddClock ? arrivals.last.flatMap { try Outage.recent(at: $0.receivedAt, in: transaction) } : nil
        var all = arrivals.enumerated().compactMap { index, arrival -> JudgedReading? in
            guard let device = senders.devices[arrival.reading.device], !device.isEnded else { return nil }
            return JudgedReading(arrival, index: index, device: device, zone: senders.zone(of: device), outage: outage)
        }
        result.unknownDevices = arrivals.count - all.count
        guard !all.isEmpty else { return result }
        try JudgedReading.findHolders(&all, in: transaction)
        for one in all { result.faults[one.index] = one.fault }
        let new = try unrepeated(all, in: transaction)
        result.repeats = all.count - new.count
        guard !new.isEmpty else { return result }

        try Refusal.record(new.compactMap(\.refusal), in: transaction)
        var (settling, touches) = (SettlePassages(today: today, zones: senders.zones), 0)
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
        result.passages = min(try settling.run(in: transaction, outbox: outbox).count, touches)
        result.doubleTouches = touches - result.passages
        try Device.noteSeen(new.map { ($0.device.id, $0.receivedAt, $0.clock.aheadSeconds) }, in: transaction)
        return result
    }

    /// Keeps the readings, and drops what a device said before, in this batch or an earlier one.
    private func unrepeated(_ all: [JudgedReading], in transaction: borrowing Transaction) throws -> [JudgedReading] {
        var seen: Set<ReadingKey> = []
        let once = all.filter { seen.insert(ReadingKey(device: $0.device.id, key: $0.reading.key)).inserted }
        let directions = once.map { $0.outcome == .passage ? $0.direction?.rawValue ?? "unknown" : nil }
        let fresh = try transaction.records(
            """
            insert into reading (device_id, key, card, person_id, occurred_at, received_at, outcome, direction, is_time_repaired)
            select * from unnest(\(once.map(\.device.id)), \(once.map(\.reading.key)), \(once.map(\.reading.cardText)), \(once.map(\.person)),
                \(once.map(\.occurredAt)), \(once.map(\.receivedAt)), \(once.map(\.outcome.rawValue)), \(directions),
                \(once.map(\.clock.isRepaired)))
            on conflict do nothing
            returning device_id, key
            """, as: ReadingKey.self)
        let swept = try SweptReadings.removeRepeats(among: fresh, in: transaction)
        let new = Set(fresh).subtracting(swept)
        return once.filter { new.contains(ReadingKey(device: $0.device.id, key: $0.reading.key)) }
    }
}
