public import Postgres
public import ServiceLifecycle

/// Listens for the changes that other copies of the service commit, and wakes the waiters in this one.
public struct ListenForChanges: ServiceLifecycle.Service {
    private let changes: CommittedChanges
    private let database: Database

    public init(_ changes: CommittedChanges, _ database: Database) {
        self.changes = changes
        self.database = database
    }

    public func run() async throws {
        await cancelWhenGracefulShutdown { await changes.hear(database) }
    }
}
