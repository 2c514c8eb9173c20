import Messaging
import RabbitMQ

/// What Access needs in the broker to write to gates.
enum GateTopology {
    /// Takes every message for a gate and keeps none. Without it, those for a gate that is away would pile up in `unrouted`.
    static let sink = "access.gate-sink"

    /// The queues that gates declare, over AMQP and MQTT, in any virtual host: see `GateListener`.
    static let subscriptions = #"^(mqtt-subscription-)?(.+\.)?gate\.[a-z0-9-]+$"#

    static let share: Topology = {
        let edge = SchoolExchange.edge.rawValue
        let bytes = HeaderValue.number(4 << 20)
        return Topology(
            queues: [Topology.Queue(sink, arguments: ["x-queue-type": "classic", "x-max-length": 0])],
            bindings: [Topology.Binding(exchange: edge, queue: sink, key: "gate.#")],
            permissions: [Topology.Permission(user: AccessService.name, writes: [edge], reads: [])],
            // The bridge speaks for the controllers that it has signed in.
            grants: [
                Topology.Grant(
                    user: AccessService.name, exchange: edge, keys: [#"gate\.[^.]+\.[a-z]+"#, #"device\.[^.]+\.[a-z]+"#])
            ],
            policies: [
                Topology.Policy(
                    "gates", pattern: subscriptions, priority: 2,
                    definition: ["max-length": 1000, "max-length-bytes": bytes, "message-ttl": 600_000, "expires": 3_600_000]),
                // For a kind of queue that does not understand the first, as a stream.
                Topology.Policy("gates-size", pattern: subscriptions, priority: 1, definition: ["max-length-bytes": bytes]),
            ])
    }()
}
