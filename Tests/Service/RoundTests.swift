import CoreMetrics
import Foundation
import Kernel
import Logging
import Postgres
import Support
import Testing

@testable import Service

@Suite("The loop of a round", .database(), .newConnections) struct RoundTests {
    private struct Broken: Error {}

    private let database: Database = TestDatabase.current.database
    private let ids: [UUID] = (0..<21).map { _ in UUID.v7() }.sorted()

    @Test("an item that has failed is left alone in later steps, even if it broke its connection") func laterSteps() async {
        var served: [UUID] = []
        let failed = await #expect(throws: ItemsFailed.self) {
            try await Round.run(in: database) { round in
                try await round.each("school", of: [ids[0]]) { _ in
                    try await database.execute("select pg_terminate_backend(pg_backend_pid())")
                }
                try await round.each("school", of: ids) { id in
                    served.append(id)
                    return 1
                }
            }
        }
        expect(served == Array(ids.dropFirst()) && failed?.changed == 20 && failed?.errors.count == 1)
    }

    @Test(
        "failing items of a batch are singled out, and every other is done once", arguments: [[0], [20], [0, 1, 2, 3, 11], Array(0..<21)])
    func batches(places: [Int]) async throws {
        let broken: [UUID] = places.map { ids[$0] }
        try await database.execute("create table item (id uuid, is_broken boolean, done integer, check (done = 0 or not is_broken))")
        try await database.execute("insert into item select id, id = any(\(broken)), 0 from unnest(\(ids)) as id")
        let failed = await #expect(throws: ItemsFailed.self) {
            try await Round.together("item", due: "select id from item", in: database) { chosen in
                try await database.execute("update item set done = done + 1 where \(chosen.allows("id"))")
            }
        }
        expectEqual(failed.map { Set($0.errors.keys) }, Set(broken.map { "item \($0.text)" }))
        try await expect(database.rows("select id from item where done <> 1 and not is_broken", as: UUID.self).isEmpty)
    }

    @Test("a batch that fails without any item is not halved") func nobodysFault() async {
        let failed = await #expect(throws: ItemsFailed.self) {
            try await Round.together("item", due: "select unnest(\(ids))", in: database) { _ in throw Broken() }
        }
        expectEqual(failed.map { Array($0.errors.keys) }, ["every item"])
    }

    @Test("a database that is away ends the round, and no item is blamed") func outage() async throws {
        let away = Database(DatabaseConfiguration(conninfo: "host=127.0.0.1 port=\(try freePorts(1)[0])"), logger: Logger(label: "test"))
        var tried = 0
        await #expect(throws: PostgresError.self) {
            try await Round.each("school", of: ids, in: away) { _ in
                tried += 1
                return try await away.execute("select")
            }
        }
        expectEqual(tried, 1)
    }

    @Test("cancellation ends the round") func cancellation() async {
        let round: Task<Int, any Error> = Task {
            try await Round.each("school", of: ids, in: database) { id in
                expectEqual(id, ids[0])
                withUnsafeCurrentTask { $0?.cancel() }
                throw Broken()
            }
        }
        await #expect(throws: CancellationError.self) { try await round.value }
    }

    @Test("twenty items have a series, all are logged once, and a healed one leaves the metrics") func naming() {
        let metrics = MetricsRegistry()
        let log = NotedLog()
        func series() -> [Substring] { metrics.text().split(separator: "\n").filter { !$0.hasPrefix("#") } }
        withMetricsFactory(metrics) {
            var items = FailingItems(work: "w", retryDelay: .seconds(30), logger: log.logger)
            let errors: [String: any Error] = Dictionary(uniqueKeysWithValues: (10..<35).map { ("school \($0)", Broken()) })
            let start: ContinuousClock.Instant = .now
            items.note(errors, at: start)
            items.note(errors, at: start)
            items.note([:], at: start + .seconds(29))
            expect(series().count == 21 && series().contains(#"zvonok_round_failing_items{work="w",item="others"} 5"#))
            items.note(["school 34": Broken()], at: start + .seconds(30))
        }
        expectEqual(series().map { $0.drop { $0 != "," } }, [#",item="others"} 0"#, #",item="school 34"} 1"#])
        expect(log.count(of: "an item failed; the round went on") == 25 && log.count(of: "an item fails no more") == 24)
    }

    private struct HalfBroken: RepeatedWork {
        static let name = "w"
        let pause: Duration = .seconds(3600)
        let logger: Logger = NotedLog().logger

        func round() async throws -> Int { throw ItemsFailed(errors: ["school 1": Broken()], changed: 2) }
        func rest(_ pause: Duration) async { withUnsafeCurrentTask { $0?.cancel() } }
    }

    @Test("a round with a failed item counts as ended, and comes again later and later") func running() async throws {
        let metrics = NotedMetrics()
        try await Task { try await withMetricsFactory(metrics) { try await HalfBroken().run() } }.value
        expectEqual(metrics.last("zvonok_round_failing_items{work=w,item=school 1}"), 1)
        expect(metrics.sum("zvonok_round_changes_total{work=w}") == 2 && metrics.sum("zvonok_round_failures_total{work=w}") == 0)
        let pauses: [Int64] = [1, 2, 6, 7, 99].map {
            RepeatedWorkRules.pause(.seconds(3600), afterFailures: 0, inPart: $0).components.seconds
        }
        expectEqual(pauses, [1, 4, 1024, 3600, 3600])
    }
}
