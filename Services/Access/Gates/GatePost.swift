import Foundation
import Kernel
import Messaging
import RabbitMQ
import Service

/// Publishes to gates, past the outbox: what is lost is asked for or sent again, and is worth nothing later.
///
/// Each has a connection of its own, made with the first message, so answers do not wait behind lists. Whoever made it closes it.
struct GatePost: Sendable {
    /// The last word of the routing key.
    enum Kind: String, Sendable {
        case answer, list, mode

        /// How long it waits for a gate that is away.
        var lifetime: Duration { self == .answer ? .seconds(5) : .seconds(600) }
    }

    /// A body with its addressee.
    struct Letter: Sendable {
        var name: String
        let kind: Kind
        let body: [UInt8]

        init(_ body: some Encodable, to name: String, kind: Kind) throws {
            self.name = name
            self.kind = kind
            self.body = try body.edgeJSON()
        }
    }

    private let publisher: Publisher
    private let exchange: String

    init(publisher: Publisher, exchange: String) {
        self.publisher = publisher
        self.exchange = exchange
    }

    init(_ parts: Parts) {
        self.init(publisher: Publisher(parts.broker, logger: parts.logger), exchange: parts.outbox.prefix + SchoolExchange.edge.rawValue)
    }

    func send(_ body: some Encodable, to name: String, kind: Kind) async throws {
        try await send([Letter(body, to: name, kind: kind)])
    }

    /// Returns when the broker has answered for all of them, which says nothing of whether a gate listens.
    ///
    /// - Throws: `PublishFailure` when the broker is away or does not let Access write to gates.
    func send(_ letters: [Letter]) async throws {
        do {
            try await publisher.publish(
                letters.map {
                    BrokerMessage(
                        exchange: exchange, routingKey: "gate.\($0.name).\($0.kind.rawValue)", body: $0.body,
                        contentType: "application/json", isPersistent: false, expiration: $0.kind.lifetime)
                })
        } catch PublishFailure.returned, PublishFailure.nacked {
            // A gate does not listen, or its own queue is full. The others have theirs, and must not get it again for that.
        }
    }

    func close() async { await publisher.close() }
}
