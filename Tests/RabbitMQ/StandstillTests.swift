import Foundation
import Logging
import Support
import Testing

@testable import RabbitMQ

extension PrivateNodeTests {
    /// What could hold up everybody, or look like something else than it is.
    @Suite("Nothing stands still for a node or a queue that is gone")
    struct StandstillTests {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

        @Test("Messages that wait for a queue that is gone end among what nobody hears, and hold up no level")
        func retiredQueue() async throws {
            let node = try await PrivateNode.shared.value
            let publisher = Publisher(try node.configuration(), logger: logger)
            let channel = BrokerChannel(try node.configuration())
            try await channel.purge("unrouted")
            func waiting(for queue: String, _ count: Int) -> [BrokerMessage] {
                let key = Topology.retryKey(level: 1, queue: queue)
                return (0..<count).map {
                    BrokerMessage(exchange: "school.retry", routingKey: key, body: [1], messageID: "\(queue) \($0)")
                }
            }
            // More than the broker moves at a time.
            try await publisher.publish(waiting(for: "journal.retired", 40))
            try await publisher.publish(waiting(for: "canteen.ledger", 1))
            var back: Delivery?
            try await eventually(within: .seconds(30), "the other service's message comes back") {
                back = try await channel.get(from: "canteen.ledger")
                return back != nil
            }
            expectEqual(back?.messageID, "canteen.ledger 0")
            if let back { try await channel.acknowledge(back) }
            try await eventually("the others can be seen") { try await channel.state(ofQueue: "unrouted").messages == 40 }
            try await channel.purge("unrouted")
            await channel.close()
            await publisher.close()
        }

        @Test("Where one node of the broker lets in and says nothing, the next is asked") func otherNode() async throws {
            let node = try await PrivateNode.shared.value
            let silent = try Cable(to: node.port)
            silent.ignoreNewcomers()
            var configuration = try BrokerConfiguration(
                url: "amqp://admin:admin-password@127.0.0.1:\(silent.port),127.0.0.1:\(node.port)/", name: "two nodes")
            configuration.connectTimeout = .milliseconds(500)
            let channel = BrokerChannel(configuration)
            _ = try await channel.state(ofQueue: "unrouted")
            await channel.close()
            // A node that refuses says more than one that does not answer.
            configuration.password = "wrong"
            let refused = BrokerChannel(configuration)
            let error = await #expect(throws: BrokerError.self) { _ = try await refused.state(ofQueue: "unrouted") }
            expectEqual(error?.kind, .refused)
            silent.close()
        }

        @Test("A queue is made although the broker stands still for longer than a question may take") func slowChange() async throws {
            let node = try await PrivateNode.shared.value
            var configuration = try node.configuration()
            configuration.connectTimeout = .seconds(1)
            let channel = BrokerChannel(configuration)
            let queue = "slowly-made"
            _ = try await persistently(within: .seconds(60)) { try await channel.state(ofQueue: "unrouted") }
            try await node.freeze()
            async let made: Void = channel.declare(Topology(exchanges: [], queues: [.init(queue)], bindings: []))
            // The standstill itself; nothing is waited for.
            try await Task.sleep(for: .seconds(2))
            try await node.thaw()
            try await made
            try await expectEqual(channel.purge(queue), 0)
            try await channel.delete(queues: [queue])
            await channel.close()
        }

        @Test("TLS to a broker that is named by its number, when its certificate names it too") func byNumber() async throws {
            let node = try await PrivateNode.shared.value
            let configuration = try BrokerConfiguration(
                url: "amqps://admin:admin-password@127.0.0.1:\(node.tlsPort)", name: "tls", trustedAuthority: node.authority)
            let channel = BrokerChannel(configuration)
            _ = try await channel.state(ofQueue: "unrouted")
            await channel.close()
        }

        @Test("A broker that takes nothing for longer than a network may be silent is blocked, not lost, with bytes on the way too")
        func blockedForLong() async throws {
            let node = try await PrivateNode.shared.value
            let broker = try TestBroker(url: node.url)
            try await broker.withQueue { exchange, _ in
                var configuration = try node.configuration()
                configuration.sendTimeout = .seconds(1)
                let log = NotedLog()
                let publisher = Publisher(configuration, logger: log.logger)
                try await publisher.publish(numbered(0..<1, to: exchange))
                try await node.control("set_vm_memory_high_watermark", "absolute", "1MB")
                // More than the broker's end of the connection holds.
                let large = (0..<100).map { number in
                    BrokerMessage(exchange: exchange, routingKey: "k", body: [UInt8](repeating: 7, count: 50_000), messageID: "\(number)")
                }
                let waiting = Task { try await publisher.publish(large) }
                try await eventually("the publisher is blocked") { if case .blocked = publisher.status { true } else { false } }
                let start = ContinuousClock.now
                try await eventually("longer than the socket would wait") { .now - start > .seconds(6) }
                try await node.control("set_vm_memory_high_watermark", "absolute", "1GB")
                try await waiting.value
                expectEqual(log.count(of: "The publisher has no connection to the broker."), 0)
                await publisher.close()
            }
        }

        @Test("Who holds a message for longer than the broker allows is told so, and not that the broker's objects differ")
        func heldTooLong() async throws {
            let node = try await PrivateNode.shared.value
            let broker = try TestBroker(url: node.url)
            try await limit(node, held: 500, lookingEvery: 200)
            try await broker.withQueue { exchange, queue in
                var configuration = try node.configuration()
                configuration.recovery.firstDelay = .seconds(60)
                configuration.recovery.longestDelay = .seconds(60)
                let publisher = Publisher(configuration, logger: logger)
                try await publisher.publish(numbered(0..<1, to: exchange))
                let consumer = Consumer(configuration, queue: queue, logger: logger)
                try await consuming(consumer) {
                    var error: BrokerError?
                    try await eventually("the broker closes the channel") {
                        if case .recovering(_, let reason) = consumer.status { error = reason }
                        return error != nil
                    }
                    expectEqual(error?.kind, .channelClosed, "\(String(describing: error))")
                    expectEqual(error?.message.contains("timed out"), true)
                }
                await publisher.close()
            }
            try await limit(node, held: 1_800_000, lookingEvery: 60_000)
        }

        /// How long the broker lets a message be held, and how often it looks; both in milliseconds.
        private func limit(_ node: PrivateNode, held: Int, lookingEvery pause: Int) async throws {
            for (name, value) in [("consumer_timeout", held), ("channel_tick_interval", pause)] {
                try await node.control("eval", "application:set_env(rabbit, \(name), \(value)).")
            }
        }
    }
}
