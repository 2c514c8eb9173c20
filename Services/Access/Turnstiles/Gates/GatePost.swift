import Foundation
import Kernel
import Messaging
import RabbitMQ
import Service

/// Publishes to gates directly, without the outbox:
/// a lost message is requested or sent again, and a late one is useless.
///
/// Each value has its own connection, opened with the first message, so answers do not wait behind lists.
/// Its creator closes it.
struct GatePost: Sendable {
    /// The last word of the routing key.
    enum Kind: String, Sendable {
        case answer, list, mode

        /// How long a message waits in the queue of a gate that is offline.
        var lifetime: Duration { self == .answer ? .seconds(5) : .seconds(600) }
    }

    /// An encoded message with the name of the gate that it is for.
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

    /// Publishes messages and returns when the broker has answered for all, whether or not a gate listens.
    ///
    /// - Throws: `PublishFailure` when the broker is down or does not let Access write to gates.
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
