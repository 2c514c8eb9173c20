import Foundation
import Messaging
import Postgres

/// Stores the readings of devices as they arrived, and then makes passages of them. A long batch is left to `RecordWaitingBatches`.
enum WhenReadingArrives {
    /// A message of at most so many bytes holds a dozen readings, and is not worth counting.
    private static let shortMessage: Int = 1024

    /// A message that is recorded at once.
    private struct Heard {
        let message: RawMessage
        let name: String
        let read: Result<DatedReadings, ReadingMessage.Refused>
    }

    /// - Parameter report: is told of the batch once it is committed.
    /// - Throws: `Unacceptable` if a message is beyond `MessageLimits`.
    static func react(to messages: [RawMessage], in transaction: borrowing Transaction, outbox: Outbox, report: ReadingReport? = nil) throws {
        let outlines: [BatchOutline?] = messages.map { $0.body.count > shortMessage ? BatchOutline($0.body) : nil }
        for (message, outline) in zip(messages, outlines) { try ParkedBatch.check(message, outline) }
        let senders = try RecordReadings.Senders(Set(messages.map { Device.name(inKey: $0.routingKey) }), in: transaction)
        let (heard, postponed) = try sort(messages, outlines, from: senders, in: transaction)
        try store(heard, in: transaction)
        let arrivals: [RecordReadings.Arrival] = heard.flatMap { (try? $0.read.get().arrivals) ?? [] }
        let result = try RecordReadings(arrivals: arrivals).run(from: senders, in: transaction, outbox: outbox)
        try note(heard, faults: result.faults, in: transaction)
        let behind: [UUID] = arrivals.filter(\.isOfBacklog).compactMap { senders.devices[$0.reading.device]?.id }
        try GateProgress.note(Array(senders.devices.values), withBacklog: postponed.union(behind), in: transaction)
        GateNews.note(senders.devices.values.map(\.schoolID), in: transaction)
        let devices = arrivals.map(\.reading.device)
        let unreadable: [ReadingReport.Unreadable] = heard.compactMap { one in
            guard case .failure(let refused) = one.read else { return nil }
            return ReadingReport.Unreadable(device: one.name, reason: refused.logged)
        }
        transaction.afterCommit { report?.add(result, from: devices, unreadable: unreadable) }
    }

    /// Reads up to one portion of each device's batches, and stores the others as waiting. An unknown device's are not read.
    ///
    /// - Returns: the messages that are read, and the devices whose batches were stored.
    private static func sort(
        _ messages: [RawMessage], _ outlines: [BatchOutline?], from senders: RecordReadings.Senders, in tx: borrowing Transaction
    ) throws -> (heard: [Heard], postponed: Set<UUID>) {
        var heard: [Heard] = []
        var postponed: Set<UUID> = []
        var counts: [String: Int] = [:]
        var waiting: Set<UUID>?
        // A device's log is recorded in its order, so only what happens now goes past its waiting batches.
        func mustFollow(_ read: Result<DatedReadings, ReadingMessage.Refused>, of device: Device) throws -> Bool {
            guard case .success(let dated) = read, !dated.arrivals.allSatisfy(\.isLive) else { return false }
            waiting = try waiting ?? WaitingBatch.devices(among: senders.devices.values.map(\.id), in: tx)
            return postponed.contains(device.id) || waiting?.contains(device.id) == true
        }
        for (message, outline) in zip(messages, outlines) {
            let name: String = Device.name(inKey: message.routingKey)
            let count: Int = counts[name, default: 0] + (outline?.count ?? 0)
            let fits: Bool = count <= BatchOutline.portion
            let read = fits ? Self.read(message, from: name, senders) : .success(DatedReadings())
            let device: Device? = senders.devices[name]
            if message.isReplayed, let device { try ParkedBatch.release(message, from: device, in: tx) }
            if let device, try !fits || mustFollow(read, of: device), let outline = outline ?? BatchOutline(message.body) {
                try WaitingBatch.store(message, outline, from: device, in: tx)
                postponed.insert(device.id)
            } else {
                if fits { counts[name] = count }
                heard.append(Heard(message: message, name: name, read: read))
            }
        }
        return (heard, postponed)
    }

    private static func read(
        _ message: RawMessage, from name: String, _ senders: RecordReadings.Senders
    ) -> Result<DatedReadings, ReadingMessage.Refused> {
        Result { () throws(ReadingMessage.Refused) -> DatedReadings in
            let read: ReadingMessage = try senders.read(message.body, from: name)
            let clock: BatchClock = BatchClock(
                read.readings.map(\.deviceTime), isOrderProven: BatchClock.areInOrder(read.readings), sentAt: read.sentAt,
                isStored: read.isStored, receivedAt: message.firstReceivedAt, zone: senders.zone(of: senders.devices[name]))
            // The decoder also reads UTF-16, in which a long batch has no outline.
            guard read.readings.count <= BatchOutline.portion else { throw .notJSON }
            return DatedReadings(read, by: clock)
        }
    }

    private static func store(_ heard: [Heard], in tx: borrowing Transaction) throws {
        guard !heard.isEmpty else { return }
        let outcomes: [String] = heard.map { if case .failure(let refused) = $0.read { refused.reason } else { "readings" } }
        try tx.execute(
            """
            insert into raw_reading (device_name, received_at, body, outcome)
            select * from unnest(\(heard.map(\.name)), \(heard.map(\.message.receivedAt)), \(heard.map { Bytes($0.message.body) }),
                \(outcomes))
            """)
    }

    /// For the devices' pages, which show the last few of each sort: the others are not even copied.
    ///
    /// - Parameter faults: by the index among the arrivals of all messages.
    private static func note(_ heard: [Heard], faults: [Int: DeviceMessage.Fault], in transaction: borrowing Transaction) throws {
        var offset: Int = 0
        let findings: [(of: Heard, found: ReadingFinding)] = heard.flatMap { one in
            defer { offset += (try? one.read.get().arrivals.count) ?? 0 }
            return ReadingFinding.all(in: one.read) { faults[offset + $0] }.map { (one, $0) }
        }
        let last: [Int] = Dictionary(grouping: findings.indices) { [findings[$0].of.name, findings[$0].found.fault?.rawValue] }.values
            .flatMap { $0.suffix(DeviceMessage.mostOfOneSort) }.sorted()
        try DeviceMessage.note(
            last.map { findings[$0] }.map { $1.message($0.message.body, from: $0.name, at: $0.message.receivedAt) }, in: transaction)
    }
}

extension RecordReadings.Arrival {
    /// Whether it tells of something that happens now.
    fileprivate var isLive: Bool { !isOfBacklog && place == nil }
}
