import Foundation
import Support
import Testing

@testable import RabbitMQ

/// What publishers and consumers do when one node of several fails.
@Suite(.timeLimit(.minutes(8))) struct FailoverTests {
    @Test("after a refusal the next batch goes over a new connection") func newConnectionAfterRefusal() async throws {
        let broker = try TestBroker()
        try await broker.withQueue(["x-max-length": 0, "x-overflow": "reject-publish", "x-queue-type": "classic"]) { exchange, _ in
            let cable = try Cable(to: broker.configuration.port)
            defer { cable.close() }
            var configuration = broker.configuration
            configuration.port = cable.port
            configuration.recovery.firstDelay = .zero
            let publisher = Publisher(configuration, logger: broker.logger)
            for number in 0..<2 {
                let failure = await #expect(throws: PublishFailure.self) {
                    try await publisher.publish(numbered(number..<number + 1, to: exchange))
                }
                expectEqual(failure, .nacked([0], returned: []))
                // A second refusal cannot come over this connection.
                if number == 0 { cable.cut() }
            }
            await publisher.close()
        }
    }

    @Test("a node that fell silent is tried last, by all connections of the process") func silentNodeIsLast() async throws {
        let broker = try TestBroker()
        try await broker.withQueue { exchange, queue in
            let frozen = try Cable(to: broker.configuration.port)
            let working = try Cable(to: broker.configuration.port)
            defer { for cable in [frozen, working] { cable.close() } }
            var configuration = broker.configuration
            configuration.port = frozen.port
            configuration.others = [.init(host: configuration.host, port: working.port)]
            configuration.heartbeatSeconds = 2
            // Whoever tries the frozen node again stays there beyond the end of the test.
            configuration.connectTimeout = .seconds(600)
            let consumer = Consumer(configuration, queue: queue, logger: broker.logger)
            let publisher = Publisher(configuration, logger: broker.logger)
            try await consuming(consumer) {
                try await eventually("it consumes") { consumer.status == .connected }
                frozen.ignoreNewcomers()
                frozen.cut()
                try await eventually("the consumer has noticed") {
                    FailedNodes.last(among: configuration.nodes).last?.port == frozen.port
                }
                try await publisher.publish(numbered(0..<1, to: exchange))
                var deliveries = consumer.deliveries.makeAsyncIterator()
                await expectEqual(take(1, from: &deliveries).map(\.number), [0])
            }
            await publisher.close()
        }
    }

    @Test("a wrong password or a missing queue is no fault of the node") func notTheNodesFault() {
        let nodes = ["one", "two", "three"].map { BrokerConfiguration.Node(host: "\($0).\(UUID())", port: 5672) }
        FailedNodes.note(BrokerError(.refused, "password"), of: nodes[0])
        FailedNodes.note(BrokerError(.notFound, "queue"), of: nodes[0])
        expectEqual(FailedNodes.last(among: nodes), nodes)
        FailedNodes.note(BrokerError(.unreachable, "nobody"), of: nodes[0])
        expectEqual(FailedNodes.last(among: nodes), [nodes[1], nodes[2], nodes[0]])
    }

    @Test("heartbeats are quicker where there is another node to turn to, unless the operator sets them") func heartbeats() throws {
        try expectEqual(BrokerConfiguration(url: "amqp://a:b@one", name: "test").heartbeatSeconds, 10)
        try expectEqual(BrokerConfiguration(url: "amqp://a:b@one,two", name: "test").heartbeatSeconds, 2)
        try expectEqual(BrokerConfiguration(url: "amqp://a:b@one,two", heartbeatSeconds: 7, name: "test").heartbeatSeconds, 7)
    }

    @Test("a cluster gets two heartbeats for its confirms, a single node twenty seconds") func confirmTimeouts() throws {
        try expectEqual(BrokerConfiguration(url: "amqp://a:b@one", heartbeatSeconds: 1, name: "test").confirmTimeout, .seconds(20))
        try expectEqual(BrokerConfiguration(url: "amqp://a:b@one,two", name: "test").confirmTimeout, .seconds(4))
        try expectEqual(BrokerConfiguration(url: "amqp://a:b@one,two", heartbeatSeconds: 7, name: "test").confirmTimeout, .seconds(14))
    }
}
