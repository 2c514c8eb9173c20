import Foundation
import Logging
import Postgres
import Support
import Testing

@testable import Service

@Suite("Migrating beside a running service", .database(), .newConnections) struct MigrationRunTests {
    private static let waits = "a migration waits for a lock"
    private static let retries = "a migration was rolled back and is tried again"
    private let database: Database = TestDatabase.current.database
    private let log = NotedLog()

    private func migrate(_ second: String) async throws -> [String] {
        let series = Migrations("bell", files: [("001-first", "create table first ()"), ("002-second", second)])
        var configuration: DatabaseConfiguration = database.configuration
        configuration.conninfo += " application_name=zvonok"
        return try await MigrationRun(series: [series], configuration: configuration, logger: log.logger, pause: .milliseconds(5)).apply()
    }

    @Test("a migration names the session that it waits for, loses a deadlock against it, and is applied once") func deadlock() async throws
    {
        try await database.transaction { try $0.script("create table a (); create table b (); create table go_on ()") }
        func until(_ condition: String) -> String { "do $$ begin while not (\(condition)) loop perform pg_sleep(0.01); end loop; end $$;" }
        func isLocked(_ table: String, granted: Bool) -> String {
            """
            exists (select from pg_locks join pg_database d on d.oid = database and datname = current_database()
                where relation = '\(table)'::regclass and granted = \(granted))
            """
        }
        // The request holds `b` and then wants `a`. The migration takes `a`, and asks for `b` only when the request waits.
        let script = """
            set local application_name = 'old copy'; set local deadlock_timeout = '1h'; lock b; select pg_advisory_lock(7);
            \(until("exists (select from go_on)")) select pg_advisory_unlock(7); lock a; delete from go_on
            """
        async let request: Void = database.transaction { try $0.script(script) }
        try await eventually { try await database.rows("select not pg_try_advisory_xact_lock(7)", as: Bool.self) == [true] }
        let file = """
            set local deadlock_timeout = '10ms'; alter table a add x int; select pg_advisory_xact_lock(7);
            \(until("not exists (select from go_on) or " + isLocked("a", granted: false))) alter table b add x int
            """
        async let applied: [String] = migrate(file)
        try await eventually { log.count(of: Self.waits) > 0 }
        expectEqual(log.values(of: "file", with: Self.waits).first, "bell/002-second")
        expectEqual(log.values(of: "heldBy", with: Self.waits).first?.contains(/session \d+, application «old copy»/), true)
        try await database.execute("insert into go_on default values")
        try await request
        try await expectEqual(applied, ["bell/001-first", "bell/002-second"])
        expectEqual(log.values(of: "file", with: Self.retries), ["bell/002-second"])
    }

    @Test("deadlocks are retried a bounded number of times, other errors never", arguments: [("40P01", 9), ("22012", 0)])
    func givesUp(state: String, retries: Int) async {
        await #expect(throws: Migrations.Failure.self) { try await migrate("do $$ begin raise sqlstate '\(state)'; end $$") }
        expectEqual(log.count(of: Self.retries), retries)
    }
}
