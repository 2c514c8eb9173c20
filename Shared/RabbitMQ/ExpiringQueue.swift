/// A queue for requests whose sender waits only a moment. The broker drops those that have waited longer; none is retried or parked.
public struct ExpiringQueue: Sendable {
    /// `<service>.<concern>`.
    public let name: String
    public let exchange: String
    /// The pattern of routing keys that fills it.
    public let key: String
    /// How long a request may wait in the queue.
    public let lifetime: Duration

    public init(_ name: String, from exchange: String, key: String, lifetime: Duration) {
        self.name = name
        self.exchange = exchange
        self.key = key
        self.lifetime = lifetime
    }

    /// The broker's objects that it needs. It is a quorum queue like the others, so that it outlives a node.
    public var topology: Topology {
        Topology(
            queues: [Topology.Queue(name, arguments: ["x-message-ttl": .number(Int64(lifetime / .milliseconds(1)))])],
            bindings: [Topology.Binding(exchange: exchange, queue: name, key: key)])
    }
}
