import Synchronization

/// The broker's nodes that have failed this process lately. All its connections try those last: a frozen node accepts a connection and
/// says nothing, so each attempt there costs `connectTimeout`.
enum FailedNodes {
    /// How long after its failure a node is tried last.
    private static let memory: Duration = .seconds(60)
    private static let lastFailures = Mutex<[BrokerConfiguration.Node: ContinuousClock.Instant]>([:])

    /// Remembers the node if the error is its fault, and not that of a user, a queue or a message.
    static func note(_ error: BrokerError, of node: BrokerConfiguration.Node) {
        guard [.unreachable, .connectionLost, .timedOut].contains(error.kind) else { return }
        lastFailures.withLock { $0[node] = .now }
    }

    /// Returns the nodes in the order to try: the healthy as given, then the recently failed, the latest failure last.
    static func last(among nodes: [BrokerConfiguration.Node]) -> [BrokerConfiguration.Node] {
        let forgotten = ContinuousClock.now - memory
        let failures = lastFailures.withLock { $0 }
        return nodes.enumerated()
            .map { (failure: max(failures[$0.element] ?? forgotten, forgotten), place: $0.offset, node: $0.element) }
            .sorted { ($0.failure, $0.place) < ($1.failure, $1.place) }
            .map(\.node)
    }
}
