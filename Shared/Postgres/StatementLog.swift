import Synchronization

/// The statements that a piece of work sends to the server, for tests that give a page a budget.
///
/// ```swift
/// let log = StatementLog()
/// try await log.noting { try await client.get("/journal/children/\(child)/diary") }
/// #expect(log.statements.count <= 15, "\(log.statements.map(\.text))")
/// ```
///
/// Scripts, what begins and ends a transaction, and what a read answers from memory are not noted.
public final class StatementLog: Sendable {
    @TaskLocal static var current: StatementLog?

    private let sent = Mutex<[SQL]>([])
    private let trips: Atomic<Int> = Atomic(0)

    public init() {}

    /// The recorded statements with their values, in the order in which they were sent.
    public var statements: [SQL] { sent.withLock { $0 } }

    /// How often the work waited for the server, scripts and `COMMIT` included. What a connection sends only because a
    /// statement is new to it is not counted.
    public var roundTrips: Int { trips.load(ordering: .relaxed) }

    /// Runs the work and notes what its task and the tasks that it starts send, to whichever database.
    public func noting<T>(isolation: isolated (any Actor)? = #isolation, _ work: () async throws -> T) async rethrows -> T {
        try await Self.$current.withValue(self, operation: work, isolation: isolation)
    }

    func note(_ statement: SQL) { sent.withLock { $0.append(statement) } }

    func noteRoundTrip(of statements: [SQL] = []) {
        trips.add(1, ordering: .relaxed)
        sent.withLock { $0 += statements }
    }
}
