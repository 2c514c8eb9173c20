import Foundation
import Logging
import Postgres
import Support
import Testing

/// What every other test relies on: its database holds nothing of the case before.
@Suite("A database that served another case") struct UsedDatabaseTests {
    /// Of this case alone, so that nobody else takes its database in between.
    private let migrations = [
        Migrations(
            "test",
            files: [
                (
                    "001-books",
                    """
                    -- \(UUID())
                    create table book (id bigint generated always as identity primary key, title text not null);
                    create table page (id bigint generated always as identity, book_id bigint not null references book);
                    insert into book (title) values ('«Первая», with ''quotes''');
                    create function refuse() returns trigger language plpgsql as $$ begin raise exception 'kept'; end $$;
                    create trigger kept before delete or truncate on page execute function refuse()
                    """
                )
            ])
    ]

    /// Runs a case, and gives the server's own number of its database.
    private func number(after script: String) async throws -> String {
        try await TestDatabase.with(migrations) { one in
            try await one.database.transaction { tx in
                try tx.script(script)
                return try tx.rows("select oid::text from pg_database where datname = current_database()", as: String.self).joined()
            }
        }
    }

    @Test("is used again, with the rows and sequences of its migrations alone") func rows() async throws { try await expectFirstRows() }

    @Test("is used again in the same way when its connections are not kept", .newConnections)
    func rowsAfterTruncating() async throws { try await expectFirstRows() }

    private func expectFirstRows() async throws {
        let first = try await number(
            after: "insert into book (title) values ('other'); insert into page (book_id) values (2); delete from book where id = 1")
        try await TestDatabase.with(migrations) { next async throws in
            let database = next.database
            try await expectEqual(database.rows("select title from book", as: String.self), ["«Первая», with 'quotes'"])
            try await expectEqual(database.rows("insert into book (title) values ('new') returning id", as: Int.self), [2])
            try await expectEqual(database.rows("insert into page (book_id) values (1) returning id", as: Int.self), [1])
            try await expectEqual(database.rows("select count(*) from page", as: Int.self), [1])
            await #expect(throws: PostgresError.self) { try await database.execute("delete from page") }
        }
        try await expectEqual(number(after: "select 1"), first)
    }

    @Test(
        "is not used again when more than its rows was changed",
        arguments: [
            "create table more ()", "alter table book alter title drop not null", "alter table page disable trigger kept",
            "drop table page", "create schema more", "grant select on book to public", "analyze book",
            "create or replace function refuse() returns trigger language plpgsql as $$ begin return null; end $$",
            "do $$ begin execute format('alter database %I set work_mem = 99', current_database()); end $$",
        ])
    func changed(_ change: String) async throws {
        let first = try await number(after: change)
        try await expect(number(after: "select 1") != first)
    }

    /// Runs a case, and gives the server's process of its session.
    private func session(after script: String = "select 1") async throws -> [Int32] {
        try await TestDatabase.with(migrations) { one in
            try await one.database.transaction { try $0.script(script) }
            return try await one.database.rows("select pg_backend_pid()", as: Int32.self)
        }
    }

    @Test("keeps its session, without the settings and locks of the case before") func keptSession() async throws {
        let first = try await session(after: "set work_mem = 99; select pg_advisory_lock(1); listen news")
        try await TestDatabase.with(migrations) { next in
            let left: SQL = """
                select name from pg_settings where source = 'session'
                union all select mode from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()
                union all select pg_listening_channels()
                """
            let found: [String] = try await next.database.rows(left, as: String.self)
            #expect(found.isEmpty)
        }
        try await expectEqual(session() == first, !Seeds.areAllWanted, "the trial Seeds alone keeps no session")
    }

    @Test("has a new session for a test that asks for new connections", .newConnections) func newSession() async throws {
        try await expect(session() != session())
    }

    @Test("starts a table anew when it has grown") func grown() async throws {
        _ = try await session(after: "insert into page (book_id) select 1 from generate_series(1, 5000)")
        try await TestDatabase.with(migrations) { next in
            try await expectEqual(next.database.rows("select pg_relation_size('page')", as: Int.self), [0])
        }
    }

    @Test("refuses the pool of the case before") func leftPool() async throws {
        let left = try await TestDatabase.with(migrations) { $0.database }
        try await TestDatabase.with(migrations) { next in
            await #expect(throws: DatabaseClosed.self) { try await left.execute("insert into book (title) values ('late')") }
            try await expectEqual(next.database.rows("select count(*) from book", as: Int.self), [1])
        }
    }

    @Test("is out of reach of what the case before left running") func leftRunning() async throws { try await expectOutOfReach() }

    @Test("is out of reach in the same way when its connections are not kept", .newConnections)
    func leftRunningAfterRenaming() async throws { try await expectOutOfReach() }

    private func expectOutOfReach() async throws {
        let left = try await TestDatabase.with(migrations) { first in
            let left = Database(DatabaseConfiguration(conninfo: first.conninfo, acquireTimeout: .seconds(1)), logger: Logger(label: "test"))
            try await left.execute("select 1")
            return left
        }
        try await TestDatabase.with(migrations) { next async throws in
            await #expect(throws: (any Error).self) { try await left.execute("insert into book (title) values ('late')") }
            try await expectEqual(next.database.rows("select count(*) from book", as: Int.self), [1])
        }
        await left.close()
    }
}
