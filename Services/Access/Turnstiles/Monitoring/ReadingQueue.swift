import Foundation
import Messaging
import Postgres
import RabbitMQ
import Service

/// The queue of readings. It also gets a copy of each status and Access's own checkpoints, so that none of them overtakes a reading.
enum ReadingQueue {
    /// No device can publish under this key, because a device's name has no underscore.
    static let checkpointKey: String = "device._access.checkpoint"

    static func hearing(report: ReadingReport) -> Hearing {
        Hearing(
            queue: "access.edge", exchange: .edge, order: .single, prefetch: 600, batch: 300,
            bindings: ["device.*.reading", "device.*.status", checkpointKey], afterBatch: { await GateNews.passagesHeard.tell($0) },
            [
                .raw(routingKey: checkpointKey) { messages, tx, outbox in
                    for message in messages {
                        guard let seconds = UInt32(String(decoding: message.body, as: UTF8.self)) else { continue }
                        let confirm: ConfirmPassages = ConfirmPassages(checkpoint: Date(timeIntervalSince1970: TimeInterval(seconds)))
                        try confirm.run(at: message.receivedAt, in: tx, outbox: outbox)
                    }
                },
                // One subscription for both, or every status would split a batch of readings.
                .raw(routingKey: "device.*.*") { messages, tx, outbox in
                    let readings: [RawMessage] = messages.filter { $0.routingKey.hasSuffix(".reading") }
                    if !readings.isEmpty { try WhenReadingArrives.react(to: readings, in: tx, outbox: outbox, report: report) }
                    try noteSigns(messages.filter { $0.routingKey.hasSuffix(".status") }, in: tx)
                }.gathered(for: .milliseconds(200)).whenParked { message, tx in
                    if message.routingKey.hasSuffix(".reading") { try ParkedBatch.note(message, in: tx) }
                },
            ])
    }

    /// Returns the body of a checkpoint, which is its time in whole seconds.
    static func checkpoint(at moment: Date) -> [UInt8] { Array(String(Int(moment.timeIntervalSince1970)).utf8) }

    private static func noteSigns(_ statuses: [RawMessage], in tx: borrowing Transaction) throws {
        for status in statuses { try ParkedBatch.check(status, nil) }
        let names: [String] = statuses.filter { ReadStatus($0.body).status.refusedCall == nil }.map { Device.name(inKey: $0.routingKey) }
        guard !names.isEmpty else { return }
        try GateProgress.note(Array(try Device.named(Set(names), in: tx).values), in: tx)
    }
}

/// Sends the time through the queue of readings. When it comes out, every earlier reading is recorded or among the `UnrecordedBatches`.
struct SendCheckpoints: ScheduledJob {
    static let name: String = "checkpoints of readings"

    let context: JobContext
    private let publisher: Publisher
    var pause: Duration { .seconds(60) }

    init(_ parts: Parts) {
        context = JobContext(parts)
        publisher = Publisher(parts.broker, logger: parts.logger)
    }

    func round(at now: Date) async throws -> Int {
        try await publisher.publish([
            BrokerMessage(
                exchange: outbox.prefix + SchoolExchange.edge.rawValue, routingKey: ReadingQueue.checkpointKey,
                body: ReadingQueue.checkpoint(at: now), contentType: "application/json")
        ])
        return 0
    }

    func rest(_ pause: Duration) async {
        do { try await Task.sleep(for: pause) } catch { await publisher.close() }
    }
}
