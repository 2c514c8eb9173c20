import Foundation
import Messaging
import Postgres
import RabbitMQ
import Service
import ServiceLifecycle
import Synchronization

/// Answers the questions that gates ask over the broker.
///
/// It has its own queue, and its own connections to broker and database, so that a backlog of readings or a slow page delays no answer.
struct AnswerQuestions: ServiceLifecycle.Service {
    /// The questions' queue. It drops those older than a gate waits for,
    /// as MQTT carries no time by which we could tell.
    static let queue = ExpiringQueue(
        "access.questions", from: SchoolExchange.edge.rawValue, key: "device.*.question", lifetime: .seconds(2))

    /// How many questions are handled at once. Each is begun when it arrives, so none grows stale in this process.
    private static let prefetch = 100

    /// Lets `/ready` see the consumer while it runs.
    final class Watch: Sendable {
        private struct Unheard: Error, CustomStringConvertible {
            let description: String
        }

        fileprivate let consumer = Mutex<Consumer?>(nil)

        /// The readiness check. It is not vital: gates decide by themselves meanwhile, and pages do not depend on it.
        var concern: ReadinessCheck { ReadinessCheck("questions", isVital: false) { try self.state() } }

        func state() throws -> String {
            guard let trouble = (consumer.withLock { $0?.status } ?? .idle).trouble else { return "\(queue.name) is heard" }
            throw Unheard(description: "\(queue.name) is not heard, so gates get no answers: \(trouble)")
        }
    }

    let parts: Parts
    var watch = Watch()

    func run() async throws {
        let database = Database(parts.database.configuration.byKey("questions", poolSize: 2), logger: parts.logger)
        let consumer = Consumer(parts.broker, queue: parts.outbox.prefix + Self.queue.name, prefetch: Self.prefetch, logger: parts.logger)
        watch.consumer.withLock { $0 = consumer }
        let post = GatePost(parts)
        let desk = QuestionDesk(deciding: database, recording: parts.database, logger: parts.logger) { answer, gate in
            try await post.send(answer, to: gate, kind: .answer)
        }
        // Read now, and not while the first pupil waits.
        _ = GateVerdict.catalogue
        await withDiscardingTaskGroup { group in
            group.addTask { await cancelWhenGracefulShutdown { await consumer.run() } }
            for await deliveries in consumer.deliveries {
                let now = Date()
                for delivery in deliveries {
                    group.addTask {
                        await desk.handle(delivery, at: now)
                        await consumer.acknowledge([delivery])
                    }
                }
            }
        }
        await consumer.close()
        await post.close()
        await database.close()
    }
}
