import Foundation
import Logging
import Messaging
import RabbitMQ
import Synchronization

/// One device at the broker, under its own name and password: it publishes `device.<name>.*` and subscribes to `gate.<name>.*`.
final class GateConnection: Sendable {
    /// Thrown for a question while the subscription is down, since no answer could arrive.
    private struct NotListening: Error {}

    let device: BridgedDevice
    let file: MemoryFile
    private let exchange: String
    private let publisher: Publisher
    /// A separate publisher, so that questions do not wait behind a backlog of readings.
    private let questions: Publisher
    private let consumer: Consumer
    private let statuses: SentStatuses
    private let logger: Logger
    private let waiting = Mutex<[String: AsyncStream<GateAnswer>.Continuation]>([:])

    init(_ entry: BridgeFile.Entry, of bridge: BridgeFile, statuses: SentStatuses, logger: Logger) {
        let name = entry.device.name
        var broker = bridge.broker
        (broker.user, broker.password, broker.name) = (entry.user, entry.password, "bridge \(name)")
        broker.recovery.longestDelay = Bridge.longestReconnectDelay
        device = entry.device
        file = MemoryFile(of: device, in: bridge.folder, logger: logger)
        exchange = bridge.place.prefix + SchoolExchange.edge.rawValue
        publisher = Publisher(broker, logger: logger)
        questions = Publisher(broker, logger: logger)
        let listener = GateListener(of: name, at: bridge.place)
        broker.user = listener.user
        // What was sent meanwhile is lost. Access answers a status with the mode and with what the list lacks.
        let binding = TemporaryBinding(exchange: exchange, key: listener.bindingKey) { statuses.forget(name) }
        consumer = Consumer(broker, queue: listener.user, binding: binding, logger: logger)
        self.statuses = statuses
        self.logger = logger
    }

    /// Why the device's subscription to the broker is down; nil while it works.
    var trouble: String? { consumer.status.trouble }

    func publish(_ messages: [EdgeMessage]) async throws {
        try await publisher.publish(messages.map { try $0.brokerMessage(from: device.name, to: exchange) })
    }

    /// Publishes a question, and waits for its answer until the task is cancelled.
    func ask(_ question: GateQuestion) async throws -> GateAnswer {
        guard trouble == nil else { throw NotListening() }
        let (answers, answer) = AsyncStream.makeStream(of: GateAnswer.self)
        waiting.withLock { $0[question.id] = answer }
        defer { waiting.withLock { $0[question.id] = nil } }
        try await questions.publish([EdgeMessage.question(question).brokerMessage(from: device.name, to: exchange)])
        for await answer in answers { return answer }
        throw CancellationError()
    }

    /// Consumes Access's answers, lists and modes until the task is cancelled.
    func listen() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.consumer.run() }
            // Answers do not wait while a list is written to the disk.
            let (batches, later) = AsyncStream.makeStream(of: [Delivery].self)
            group.addTask {
                for await batch in batches {
                    await self.remember(batch)
                    await self.consumer.acknowledge(batch)
                }
            }
            for await batch in consumer.deliveries {
                for answer in Self.bodies(GateAnswer.self, .answer, in: batch) { waiting.withLock { _ = $0[answer.id]?.yield(answer) } }
                later.yield(batch)
            }
            later.finish()
        }
    }

    func close() async {
        await consumer.close()
        await publisher.close()
        await questions.close()
    }

    private func remember(_ batch: [Delivery]) async {
        let parts = Self.bodies(GateList.self, .list, in: batch)
        let modes = Self.bodies(GateMode.self, .mode, in: batch)
        guard !parts.isEmpty || !modes.isEmpty else { return }
        do {
            let isWhole = try await file.change { memory in
                if let mode = modes.last { memory.state.isFire = mode.mode == .fire }
                return parts.map { memory.list.take($0) }.allSatisfy(\.self)
            }
            if !isWhole { statuses.forget(device.name) }
        } catch {
            logger.error("the bridge cannot write to its folder", metadata: ["device": "\(device.name)", "error": "\(error)"])
        }
    }

    private static func bodies<Body: Decodable>(_: Body.Type, _ kind: GatePost.Kind, in batch: [Delivery]) -> [Body] {
        batch.filter { $0.routingKey.hasSuffix(".\(kind.rawValue)") }.compactMap {
            try? JSONDecoder().decode(Body.self, from: Data($0.body))
        }
    }
}
