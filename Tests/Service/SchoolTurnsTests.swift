import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import ServiceLifecycle
import Support
import Testing

@testable import Service

@Suite("Replicas share the schools", .database([Migrations.messaging])) struct SchoolTurnsTests {
    private struct Broken: Error {}

    private struct Bells: RepeatedWork {
        static let name: String = "shared bells"

        let database: Database
        let schools: [UUID]
        let logger: Logger = Logger(label: "test")
        var pause: Duration { .seconds(3600) }

        func round() async throws -> Int { try await Round.shareSchools(schools, in: database) { _ in 1 } }
    }

    private let database: Database = TestDatabase.current.database
    private let schools: [UUID] = (0..<12).map { _ in UUID.v7() }.sorted()

    /// Returns a replica of an hourly job that has run for two hours.
    private func replica(of job: String = "bells") -> SchoolTurns {
        SchoolTurns(job: job, pause: .seconds(3600), startedAt: .now - .seconds(7200))
    }

    /// Runs a round, and returns the schools that it has served.
    private func served(by turns: SchoolTurns?) async throws -> [UUID] {
        try await SchoolTurns.$current.withValue(turns) {
            var done: [UUID] = []
            _ = try await Round.shareSchools(schools, in: database) { school in
                done.append(school)
                return 1
            }
            return done
        }
    }

    private func pass(minutes: Int) async throws {
        try await database.execute("update school_turn set taken_at = taken_at - \(minutes)::integer * interval '1 minute'")
    }

    @Test("replicas that run at once serve each school once, and each keeps its schools") func atOnce() async throws {
        let first: SchoolTurns = replica()
        let second: SchoolTurns = replica()
        async let running: [UUID] = served(by: first)
        let ofSecond: [UUID] = try await served(by: second)
        let ofFirst: [UUID] = try await running
        expectEqual((ofFirst + ofSecond).sorted(), schools)
        try await expectEqual(served(by: second), ofSecond)
        try await expectEqual(served(by: first), ofFirst)
    }

    @Test("the schools of a replica that stays away are taken over after one pause") func takenOver() async throws {
        let away: SchoolTurns = replica()
        let other: SchoolTurns = replica()
        try await expectEqual(served(by: away), schools)
        try await pass(minutes: 45)
        try await expectEqual(served(by: other), [])
        try await pass(minutes: 16)
        try await expectEqual(served(by: other), schools)
        try await expectEqual(served(by: away), [])
    }

    @Test("turns do not hold back another job, a direct call, a restarted replica or a clock that was set back")
    func ignored() async throws {
        try await expectEqual(served(by: replica()), schools)
        try await expectEqual(served(by: replica(of: "lights")), schools)
        try await expectEqual(served(by: nil), schools)
        try await pass(minutes: 30)
        try await expectEqual(served(by: SchoolTurns(job: "bells", pause: .seconds(3600))), schools)
        try await pass(minutes: -30)
        try await expectEqual(served(by: replica()), schools)
    }

    @Test("a failing school stops no other, and its replica tries it again at once") func failing() async throws {
        let turns: SchoolTurns = replica()
        let failed: ItemsFailed? = await #expect(throws: ItemsFailed.self) {
            try await SchoolTurns.$current.withValue(turns) {
                try await Round.shareSchools(schools, in: database) { school in
                    guard school != schools[0] else { throw Broken() }
                    return 1
                }
            }
        }
        expectEqual(failed?.changed, 11)
        expectEqual(failed.map { Array($0.errors.keys) }, ["school \(schools[0].text)"])
        try await expectEqual(served(by: turns), schools)
    }

    @Test("a running job takes turns under its name") func running() async throws {
        let bells: Bells = Bells(database: database, schools: schools)
        let group: ServiceGroup = ServiceGroup(configuration: .init(naming: [bells], logger: bells.logger))
        let task: Task<Void, any Error> = Task { try await group.run() }
        try await eventually { try await database.rows("select school_id from school_turn order by 1", as: UUID.self) == schools }
        await group.triggerGracefulShutdown()
        try await task.value
        try await expectEqual(served(by: replica(of: Bells.name)), [])
    }
}
