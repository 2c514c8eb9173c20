import Logging
import Postgres
import Support
import Synchronization
import Testing

private let things: [Migrations] = [
    Migrations(
        "test",
        files: [
            (
                "001-things",
                "create table thing (id bigint primary key, late bigint unique deferrable initially deferred)"
            )
        ])
]

private final class Tally: Sendable {
    let value: Atomic<Int> = Atomic(0)
}

private func insert(_ id: Int, late: Int? = nil) -> SQL { "insert into thing values (\(id), \(late))" }

@Suite("Writes that travel with the next statement", .database(things), .newConnections) struct DeferredWriteTests {
    private struct Undone: Error {}

    /// One connection, so that each transaction finds what the one before has left of it.
    private let database: Database

    init() {
        var configuration: DatabaseConfiguration = TestDatabase.current.database.configuration
        configuration.poolSize = 1
        database = Database(configuration, logger: Logger(label: "test"))
    }

    private func stored() async throws -> [Int] {
        try await database.rows("select id from thing order by id", as: Int.self)
    }

    private func session() async throws -> [Int] { try await database.rows("select pg_backend_pid()", as: Int.self) }

    /// How a transaction fails; nil if it is committed.
    private func failure(of body: @escaping @Sendable (borrowing Transaction) throws -> Void) async throws
        -> PostgresError?
    {
        do {
            try await database.transaction(.readCommitted, body)
            return nil
        } catch let error as PostgresError {
            return error
        }
    }

    @Test("they cost no round trip, and the next statement sees them, on a new connection as on a used one")
    func travel() async throws {
        for first in [10, 20] {
            let log = StatementLog()
            let seen: Int? = try await log.noting {
                try await database.transaction { tx in
                    try tx.executeLater(insert(first))
                    try tx.executeLater("update thing set id = id + 1 where id = \(first)")
                    let seen: Int? = try tx.first("select max(id) from thing", as: Int.self)
                    try tx.executeLater(insert(first + 2))
                    return seen
                }
            }
            expectEqual(seen, first + 1)
            expectEqual(log.roundTrips, 2)
            expectEqual(log.statements.count, 4)
        }
        try await expectEqual(stored(), [11, 12, 21, 22])
    }

    @Test("writes alone are answered before COMMIT is sent, and many go in parts") func alone() async throws {
        try await database.execute(insert(0))
        for (ids, trips) in [(1...1, 2), (2...201, 4)] {
            let log = StatementLog()
            try await log.noting {
                try await database.transaction { tx in for id in ids { try tx.executeLater(insert(id)) } }
            }
            expectEqual(log.roundTrips, trips)
        }
        try await expectEqual(stored(), Array(0...201))
    }

    @Test("a failure undoes everything, whatever it travels with, and the connection goes on") func failures()
        async throws
    {
        try await database.execute(insert(1))
        let before: [Int] = try await session()
        let signals = Tally()
        let followers: [@Sendable (borrowing Transaction) throws -> Void] = [
            { _ in }, { try $0.execute(insert(3)) }, { try $0.execute("select 'new to the connection'") },
            { try $0.pipeline([insert(3), insert(4)]) }, { try $0.script("select 1") }, { try $0.savepoint {} },
        ]
        for follow in followers {
            let error: PostgresError? = try await failure { tx in
                tx.afterCommit { signals.value.add(1, ordering: .relaxed) }
                try tx.execute(insert(2))
                try tx.executeLater(insert(1))
                try follow(tx)
            }
            expectEqual(error?.constraint, "thing_pkey")
        }
        let atCommit: PostgresError? = try await failure { tx in
            try tx.execute(insert(2, late: 7))
            try tx.executeLater(insert(3, late: 7))
        }
        expectEqual(atCommit?.constraint, "thing_late_key")
        let fired: Int = signals.value.load(ordering: .relaxed)
        expectEqual(fired, 0)
        try await database.transaction { try $0.executeLater(insert(5)) }
        try await expectEqual(stored(), [1, 5])
        try await expectEqual(session(), before)
    }

    @Test("a failure that is swallowed is no commit, and a later statement's catch does not take it for its own")
    func swallowed() async throws {
        try await database.execute(insert(1))
        for writesOn in [false, true] {
            let error: PostgresError? = try await failure { tx in
                try tx.executeLater(insert(1))
                _ = try? tx.execute(insert(2))
                if writesOn { try tx.executeLater(insert(3)) }
            }
            expectEqual(error?.sqlState, "25P02")
        }
        let error: PostgresError? = try await failure { tx in
            try tx.executeLater(insert(1))
            do { try tx.execute(insert(2)) } catch is PostgresError { throw Undone() }
        }
        expectEqual(error?.isDuplicate, true)
        try await expectEqual(stored(), [1])
    }

    @Test("a write belongs to the savepoint in which it was asked for") func savepoints() async throws {
        let caught: [String] = try await database.transaction { tx in
            var caught: [String] = []
            try tx.executeLater(insert(1))
            do {
                try tx.savepoint {
                    try tx.executeLater(insert(2))
                    try tx.executeLater(insert(1))
                    do { try tx.savepoint { try tx.executeLater(insert(3)) } } catch is PostgresError {
                        caught.append("inner")
                    }
                }
            } catch is PostgresError { caught.append("outer") }
            try tx.executeLater(insert(4))
            do { try tx.savepoint { try tx.executeLater(insert(4)) } } catch is PostgresError { caught.append("last") }
            try tx.executeLater(insert(5))
            do {
                try tx.savepoint {
                    try tx.executeLater(insert(6))
                    throw Undone()
                }
            } catch is Undone { caught.append("own") }
            try tx.savepoint { try tx.executeLater(insert(7)) }
            return caught
        }
        expectEqual(caught, ["outer", "last", "own"])
        try await expectEqual(stored(), [1, 4, 5, 7])
    }

    @Test("what a failed attempt has not sent is forgotten, and a serialization failure runs it again")
    func repeats() async throws {
        try await database.transaction { tx in
            try tx.executeLater(insert(tx.isRepeat ? 2 : 1))
            if !tx.isRepeat { throw RunAgain() }
        }
        try await database.transaction { tx in
            try tx.execute(insert(tx.isRepeat ? 4 : 3))
            if !tx.isRepeat { try tx.executeLater("do $$ begin raise serialization_failure; end $$") }
        }
        try await expectEqual(stored(), [2, 4])
    }

    @Test("no statement is forgotten while a write needs it") func prepared() async throws {
        try await database.transaction { tx in
            try tx.executeLater("insert into thing values (\(1 as Int))")
            try tx.executeLater("insert into thing values (\(2 as Int32))")
            for id in 3...300 { try tx.executeLater("insert into thing values (\(unescaped: "\(id)"))") }
        }
        try await expectEqual(stored(), Array(1...300))
    }

    @Test("a connection that is lost on the way to COMMIT is no commit, and nothing runs twice") func lost()
        async throws
    {
        let runs = Tally()
        _ = try await session()
        let error: PostgresError? = try await failure { tx in
            runs.value.add(1, ordering: .relaxed)
            try tx.execute(insert(1))
            try tx.executeLater("select pg_terminate_backend(pg_backend_pid())")
            try tx.executeLater(insert(2))
        }
        let count: Int = runs.value.load(ordering: .relaxed)
        expectEqual(error?.isConnectionLost, true)
        expectEqual(count, 1)
        try await expect(stored().isEmpty)
    }
}
