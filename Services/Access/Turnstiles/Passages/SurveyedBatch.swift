import Foundation
import Kernel
import Messaging
import Postgres

/// A waiting batch whose times have been read once from end to end, so that each portion is dated as it would be within the whole.
///
/// The survey depends only on the stored batch. Any replica can repeat it and go on with the next portion.
struct SurveyedBatch: Sendable {
    let batch: WaitingBatch
    private let clock: BatchClock
    /// For each portion, how many readings are sent before it, and how many of them can be read.
    private let offsets: [(sent: Int, readable: Int)]
    /// As stored in `raw_reading.outcome`.
    private let outcome: String

    /// Returns nil if another replica has finished the batch.
    init?(_ batch: WaitingBatch, in database: Database) async throws {
        let senders: RecordReadings.Senders = try await database.read { try Self.sender(of: batch, in: $0) }
        var times: [Date?] = []
        var offsets: [(sent: Int, readable: Int)] = []
        var sent: Int = 0
        var sentAt: Date?
        var last: [Reading] = []
        var isOrderProven: Bool = true
        var refusal: ReadingMessage.Refused?
        for portion in batch.portions {
            guard let body = try await database.read({ try batch.body(of: portion, in: $0) }) else { return nil }
            offsets.append((sent, times.count))
            sent += BatchOutline(body)?.count ?? 0
            do throws(ReadingMessage.Refused) {
                let read: ReadingMessage = try senders.read(body, from: batch.deviceName)
                times += read.readings.map(\.deviceTime)
                sentAt = read.sentAt
                isOrderProven = isOrderProven && BatchClock.areInOrder(last + read.readings)
                last = (last + read.readings).suffix(1)
            } catch {
                refusal = refusal ?? error
            }
        }
        // A batch that was sent just before it was taken has waited through no outage.
        let isLate: Bool = sentAt.map { abs($0.timeIntervalSince(batch.receivedAt)) > DeviceClock.tolerance } ?? false
        self.batch = batch
        self.offsets = offsets
        outcome = (times.isEmpty ? refusal?.reason : nil) ?? "readings"
        clock = BatchClock(
            times, isOrderProven: isOrderProven, sentAt: sentAt, isStored: true, receivedAt: batch.receivedAt,
            zone: senders.zone(of: senders.devices[batch.deviceName]),
            delay: isLate ? batch.delay : RecordReadings.Delay(outage: nil, aheadSeconds: nil))
    }

    /// Records the batch's next portion, together with the fact that it is recorded.
    ///
    /// Passages from before yesterday are published as history, which leaves behind live events.
    ///
    /// - Returns: whether a portion is left.
    func recordNextPortion(at now: Date, in tx: borrowing Transaction, outbox: Outbox, report: ReadingReport? = nil) throws -> Bool {
        guard let portion = try batch.lockNextPortion(in: tx), let body = try batch.body(of: portion, in: tx) else { return false }
        let name: String = batch.deviceName
        let senders: RecordReadings.Senders = try Self.sender(of: batch, in: tx)
        let device: Device? = senders.devices[name]
        let read: Result<DatedReadings, ReadingMessage.Refused> = Result { () throws(ReadingMessage.Refused) -> DatedReadings in
            DatedReadings(
                try senders.read(body, from: name), by: clock, afterSent: offsets[portion].sent, readable: offsets[portion].readable)
        }
        let arrivals: [RecordReadings.Arrival] = (try? read.get().arrivals) ?? []
        let recording: RecordReadings = RecordReadings(arrivals: arrivals, today: senders.zone(of: device).day(of: now) - 1)
        let result: RecordReadings.Result = try recording.run(from: senders, in: tx, outbox: outbox)
        let findings: [ReadingFinding] = ReadingFinding.all(in: read, afterSent: offsets[portion].sent) { result.faults[$0] }
        if let device {
            try DeviceMessage.note(
                findings.filter { $0.fault != nil }.map { $0.message(body, from: device.name, at: batch.receivedAt) }, in: tx)
            GateNews.note([device.schoolID], in: tx)
        }
        try batch.finish(portion, outcome: outcome, in: tx)
        var unreadable: [ReadingReport.Unreadable] = []
        if case .failure(let refused) = read { unreadable = [ReadingReport.Unreadable(device: name, reason: refused.logged)] }
        tx.afterCommit { [unreadable] in report?.add(result, from: arrivals.map(\.reading.device), unreadable: unreadable) }
        return batch.portions.contains(portion + 1)
    }

    /// Returns the batch's device under the name that it had when it sent the batch.
    private static func sender(of batch: WaitingBatch, in tx: borrowing Transaction) throws -> RecordReadings.Senders {
        try RecordReadings.Senders(devices: Device.device(batch.deviceID, in: tx).map { [batch.deviceName: $0] } ?? [:], in: tx)
    }
}
