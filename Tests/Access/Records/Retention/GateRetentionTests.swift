import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Retention of readings and passages", .database(AccessService.migrations)) struct GateRetentionTests {
    let gate = GateOfTests()

    private func sweeper(_ settings: [String: String] = [:], batch: Int = 1000) async throws -> SweepGateRecords {
        SweepGateRecords(try await AccessService.parts(database: gate.database, settings: settings), batches: Batches(size: batch))
    }

    /// How many raw readings, readings and passages there are.
    private func kept() async throws -> [Int] {
        [try await gate.count("raw_reading"), try await gate.count("reading"), try await gate.count("passage")]
    }

    private func enter(daysAgo days: [Int]) async throws {
        try await gate.open()
        try await gate.receive(days.map { gate.touch($0, at: gate.daysAgo($0)) })
    }

    @Test("by default raw readings go after 35 days, readings after 90, and passages stay") func defaults() async throws {
        try await enter(daysAgo: [3000, 91, 89, 36, 34])
        try await expectEqual(sweeper().round(at: gate.now), 6)
        try await expectEqual(kept(), [1, 3, 5])
    }

    @Test("with a term passages go by whole days, and who is inside stays") func passages() async throws {
        try await enter(daysAgo: [62, 61, 60])
        let presence: SQL = "select presence::text from presence"
        let before = try await gate.database.rows(presence, as: String.self)
        let sweeper = try await sweeper(["retention.passageDays": "60"])
        _ = try await sweeper.round(at: gate.now)
        try await expectEqual(gate.database.rows("select day from passage", as: Day.self), [SchoolZone.moscow.day(of: gate.now) - 60])
        _ = try await sweeper.round(at: gate.daysAgo(-100))
        try await expectEqual(kept(), [0, 0, 0])
        try await expect(gate.database.rows(presence, as: String.self) == before && before.count == 1)
    }

    @Test("readings stay as long as raw readings, which an erasure finds by them", arguments: ["200", "0"])
    func order(rawDays: String) async throws {
        try await enter(daysAgo: [100])
        try await expectEqual(sweeper(["retention.rawReadingDays": rawDays]).round(at: gate.now), 0)
    }

    @Test("a term that is too short, negative or endless stops the start", arguments: ["59", "-1", "9223372036854775807"])
    func refused(days: String) async throws {
        let refusal = try await #require(throws: ConfigurationRefused.self) { try await sweeper(["retention.passageDays": days]) }
        expectEqual(refusal.faults, ["retention.passageDays must be 0, or from 60 to 36500, not \(days)"])
    }

    @Test(
        "a repeat of a swept reading makes no passage and puts nobody inside; a new reading with an old time counts", arguments: [7, nil])
    func lateRepeat(sequence: Int?) async throws {
        try await gate.open()
        let then = gate.daysAgo(200)
        try await gate.receive([gate.touch(sequence, at: then), gate.touch(sequence.map { $0 + 1 }, at: then + 3600, "out")])
        _ = try await sweeper(["retention.passageDays": "60"]).round(at: gate.now)
        try await gate.receive([gate.touch(sequence, at: then, receivedAt: gate.now)])
        try await expectEqual(kept(), [1, 0, 0])
        try await expectEqual(gate.count("presence where is_inside"), 0)
        try await expectEqual(gate.count("outbox where type = 'access.passage.recorded.v1'"), 2)
        // The device's clock has lost power.
        try await gate.receive([gate.touch(sequence.map { $0 - 1 }, at: then + 60, receivedAt: gate.now)])
        try await expectEqual(kept(), [2, 1, 1])
        try await expectEqual(gate.count("presence where is_inside"), 1)
    }

    @Test("a repeat that waits for the sweep of its reading is still a repeat") func repeatDuringSweep() async throws {
        try await enter(daysAgo: [200])
        let (gate, repeated) = (gate, gate.touch(200, at: gate.daysAgo(200), receivedAt: gate.now))
        let waiting = "pg_locks where not granted and pid in (select pid from pg_stat_activity where datname = current_database())"
        async let swept = gate.database.transaction { tx in
            let count = try SweptReadings.sweep(before: gate.now, limit: 10, in: tx)
            try tx.execute("select pg_advisory_xact_lock(1)")
            // Commits only when the repeat waits for this transaction.
            for _ in 0..<6000 {
                if try !tx.rows("select locktype from \(unescaped: waiting)", as: String.self).isEmpty { break }
                try tx.execute("select pg_sleep(0.01), pg_stat_clear_snapshot()")
            }
            return count
        }
        try await eventually {
            try await gate.count(
                "pg_locks where locktype = 'advisory' and database = (select oid from pg_database where datname = current_database())") > 0
        }
        try await gate.receive([repeated])
        try await expectEqual(swept, 1)
        try await expectEqual(kept(), [2, 0, 1])
        try await expectEqual(gate.count("outbox where type = 'access.passage.recorded.v1'"), 1)
    }

    @Test("two copies share the work in small batches, and every swept reading is known afterwards") func twoCopies() async throws {
        let days = Array(100..<300)
        try await enter(daysAgo: days)
        let sweeper = try await sweeper(["retention.passageDays": "60"], batch: 30)
        async let first = sweeper.round(at: gate.now)
        async let second = sweeper.round(at: gate.now)
        try await expectEqual(first + second, 3 * days.count)
        try await gate.receive(days.map { gate.touch($0, at: gate.daysAgo($0), receivedAt: gate.now) })
        try await expectEqual(kept(), [days.count, 0, 0])
    }

    @Test("the fingerprint of a key is the one that databases hold") func fingerprint() async throws {
        try await enter(daysAgo: [200])
        _ = try await sweeper().round(at: gate.now)
        try await expectEqual(gate.database.rows("select to_hex(fingerprints[1]) from swept_reading", as: String.self), ["cfe5cc83a4e3941"])
    }
}
