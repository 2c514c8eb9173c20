import Postgres
import Testing

/// A database of one test case's own.
public struct TestDatabase: Sendable {
    public let database: Database
    /// For connections beside the pool.
    public var conninfo: String { database.configuration.conninfo }

    @TaskLocal static var running: TestDatabase?

    /// The database of the running case; only in suites and tests with the trait `.database`.
    public static var current: TestDatabase {
        guard let running else { fatalError("this test has no database: give its suite the trait .database(…)") }
        return running
    }
}

/// Gives each test case a database that is as its migrations left it: everything is real, and no two cases that run at
/// the same time share anything.
public struct DatabaseTrait: SuiteTrait, TestTrait, TestScoping {
    public let isRecursive = true
    /// Asked only when a case runs: reading the files for every suite would be a third of a test process's start.
    let migrations: @Sendable () -> [Migrations]

    @concurrent public func provideScope(
        for test: Test, testCase: Test.Case?, performing body: @concurrent @Sendable () async throws -> Void
    ) async throws {
        try await Midnight.waitIfNearer(than: .seconds(30))
        try await TestDatabase.with(migrations(), poolSize: 8) { try await TestDatabase.$running.withValue($0, operation: body) }
    }
}

/// Marks tests that kill sessions, count them or look at their state, or that must be the owner of the tables, as some migrations must.
/// Their databases come without open connections.
public struct NewConnectionsTrait: SuiteTrait, TestTrait {
    public let isRecursive: Bool = true
}

extension Trait where Self == NewConnectionsTrait {
    /// Each case opens connections of its own to a database whose tables are truncated.
    public static var newConnections: Self { NewConnectionsTrait() }
}

extension Trait where Self == DatabaseTrait {
    /// A database of its own for each case, with these migrations applied.
    public static func database(_ migrations: Migrations...) -> Self { DatabaseTrait { migrations } }
    public static func database(_ migrations: @autoclosure @escaping @Sendable () -> [Migrations]) -> Self {
        DatabaseTrait(migrations: migrations)
    }
}

extension TestDatabase {
    /// A database of its own, beside the case's: for tests of several services at once.
    ///
    /// - Parameter body: after it the database is somebody else's.
    public static func with<T: Sendable>(
        _ migrations: [Migrations], poolSize: Int = 4, _ body: @Sendable (TestDatabase) async throws -> T
    ) async throws -> T {
        let wantsNew: Bool = Seeds.areAllWanted || Test.current?.traits.contains { $0 is NewConnectionsTrait } == true
        let used = try await TestDatabases.shared.take(migrations, poolSize: poolSize, keepingConnections: !wantsNew)
        let result: Result<T, any Error>
        do {
            result = .success(try await body(TestDatabase(database: used.pool)))
        } catch {
            result = .failure(error)
        }
        try await TestDatabases.shared.giveBack(used)
        return try result.get()
    }
}
