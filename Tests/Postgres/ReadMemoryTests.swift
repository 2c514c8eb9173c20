import Dispatch
import Foundation
import Postgres
import Support
import Testing

private let things = [
    Migrations("test", files: [("001-things", "create table thing (id bigint primary key); insert into thing values (1)")])
]

@Suite("What a read remembers", .database(things)) struct ReadMemoryTests {
    let database = TestDatabase.current.database

    private final class Visits: ReadMemory {
        var count = 0
    }

    /// How many statements the work sends.
    private func sent(by work: () async throws -> Void) async throws -> Int {
        let log = StatementLog()
        try await log.noting(work)
        return log.statements.count
    }

    @Test("a statement is sent once for the same values, and again for others and in the next read") func repeats() async throws {
        let pairs: [[String?]] = [["ab", "c"], ["a", "bc"], ["", "abc"], [nil, "abc"], ["abc", nil], ["abc", ""]]
        for _ in 0..<2 {
            let count = try await sent {
                let found = try await database.read { tx in
                    try (pairs + pairs).map { try tx.first("select array[\($0[0]), \($0[1])]", as: [String?].self) }
                }
                expectEqual(found, pairs + pairs)
            }
            expectEqual(count, pairs.count)
        }
    }

    @Test("prefetched queries take one statement, and keep their rows, order, nulls and empty texts") func prefetched() async throws {
        let texts: [[String?]] = [["b", nil, "", "a"], [], [nil], ["ё", "ё"], []]
        let queries: [SQL] = texts.map { "select word from unnest(\($0)) with ordinality as t (word, n) order by n desc" }
        let ask: @Sendable (borrowing Transaction) throws -> [[String?]] = { tx in
            try tx.prefetch(queries + ["select random()"])
            return try queries.map { try tx.rows($0, as: String?.self).reversed() }
        }
        let reading: Int = try await sent { try await expectEqual(database.read(ask), texts) }
        let writing: Int = try await sent { try await expectEqual(database.transaction(.readCommitted, ask), texts) }
        expectEqual([reading, writing], [1, texts.count])
    }

    @Test("who asked for the first row only leaves all of them to the next") func firstThenAll() async throws {
        let three: SQL = "select n from generate_series(1, 3) n"
        let count = try await sent {
            let found = try await database.read { tx in
                try [[tx.first(three, as: Int.self) ?? 0], tx.rows(three, as: Int.self), tx.records(three) { try $0["n", as: Int.self] }]
            }
            expectEqual(found, [[1], [1, 2, 3], [1, 2, 3]])
        }
        expectEqual(count, 1)
    }

    @Test("what may change within a snapshot, is run for its effect or is very large is sent each time") func notRemembered() async throws {
        let count = try await sent {
            let tokens = try await database.read { tx in
                try (0..<2).map { _ in
                    _ = try tx.first("select CLOCK_TIMESTAMP()", as: Date.self)
                    _ = try tx.first("select repeat('x', 3000000)", as: String.self)
                    try tx.execute("select 1")
                    return try tx.first("select gen_random_uuid()", as: UUID.self)
                }
            }
            #expect(tokens[0] != tokens[1])
        }
        expectEqual(count, 8)
    }

    @Test("a script may change a setting, so nothing is remembered past it") func scripts() async throws {
        let hours = try await database.read { tx in
            try ["UTC", "Europe/Moscow"].map { zone in
                try tx.script("set local timezone = '\(zone)'")
                return try tx.first("select to_char(timestamptz '2026-11-20 09:00Z', 'HH24')", as: String.self)
            }
        }
        expectEqual(hours, ["09", "12"])
    }

    @Test("a read does not see what is committed meanwhile, so memory and server agree") func oneSnapshot() async throws {
        let begun = AsyncStream.makeStream(of: Void.self)
        let written = DispatchSemaphore(value: 0)
        async let counts = database.read { tx in
            let before = try tx.first("select count(*) from thing", as: Int.self)
            begun.continuation.yield()
            expectEqual(written.wait(timeout: .now() + 20), .success)
            return [before, try tx.first("select count(id) from thing", as: Int.self)]
        }
        for await _ in begun.stream { break }
        try await database.execute("insert into thing values (2)")
        written.signal()
        try await expectEqual(counts, [1, 1])
    }

    @Test("a transaction that writes remembers nothing, and notes end with their read") func writing() async throws {
        let visit: @Sendable (borrowing Transaction) throws -> Int = { tx in
            for _ in 0..<3 { tx.memory(Visits.self).count += 1 }
            return tx.memory(Visits.self).count
        }
        try await expectEqual([database.read(visit), database.read(visit), database.transaction(.repeatableRead, visit)], [3, 3, 0])
        let counts = try await database.transaction { tx in
            try [2, 3].map { id in
                _ = try tx.rows("insert into thing values (\(id)) returning id", as: Int.self)
                return try tx.first("select count(*) from thing", as: Int.self)
            }
        }
        expectEqual(counts, [2, 3])
    }

    @Test("plans are kept for the read that asks for it, however its first statement travels") func keptPlans() async throws {
        let mode: SQL = "select current_setting('plan_cache_mode')"
        // The first time the statement is prepared, the second time it goes with the beginning.
        for _ in 0..<2 {
            try await expectEqual(database.read(keepingPlans: true) { try $0.rows(mode, as: String.self) }, ["force_generic_plan"])
            try await expectEqual(database.read { try $0.rows(mode, as: String.self) }, ["auto"])
        }
        let afterPipeline = try await database.read(keepingPlans: true) { tx in
            try tx.pipeline([mode, mode])
            return try tx.rows(mode, as: String.self)
        }
        expectEqual(afterPipeline, ["force_generic_plan"])
    }

    @Test("the log has statements by themselves and in a pipeline, with their values") func log() async throws {
        let log = StatementLog()
        try await log.noting {
            for number in [7, 8] { _ = try await database.rows("select \(number)", as: Int.self) }
            try await database.transaction { try $0.pipeline(["select \(9)"]) }
        }
        var replayed: [Int] = []
        for statement in log.statements { replayed += try await database.rows(statement, as: Int.self) }
        expectEqual(replayed, [7, 8, 9])
    }
}
