import Foundation
import Postgres
import Support
import Testing

@testable import Service

@Suite("Jobs of two replicas") struct SharedSchoolsTests {
    /// The seeded jobs whose whole work is a loop over shared schools.
    private static let jobs: Set<String> = [
        "EndTemporaryCards", "EraseVisitors", "RemindOfBooks", "RemindOfMenu", "OwedCompensation", "DueOrders", "DueYearChanges",
        "CloseOldYears", "DiscrepancyRound", "PublishMealMonths", "PublishBookedDays", "CountDownNominals", "SettleEvenings",
        "TellOfUnusualDays", "CountAttendance",
    ]

    private static func seeds() throws -> [RoundSeed] { try RoundSeed.all().filter { jobs.contains($0.round) } }

    @Test("a job passes another replica's school by, and takes it over when that replica stays away", .serialized, arguments: try seeds())
    func takenOver(seed: RoundSeed) async throws {
        let service: any SchoolService.Type = try #require(ListedRounds.services.first { $0.name == seed.service })
        try await TestDatabase.with(service.migrations) { own in
            let database: Database = own.database
            let parts: Parts = try await service.parts(database: database)
            try await seed.plant(in: database)
            try await RoundSeed.heal(database)
            let school: UUID = try #require(UUID(uuidString: RoundSeed.poisoned))
            try await expect(SchoolTurns(job: seed.round, pause: .seconds(3600)).take(school, in: database))
            let turns: SchoolTurns = SchoolTurns(job: seed.round, pause: .seconds(3600), startedAt: .now - .seconds(7200))

            _ = try await SchoolTurns.$current.withValue(turns) { try await ListedRounds.run(seed.round, of: service, parts) }
            try await expectEqual(seed.servedSchools(in: database), [RoundSeed.healthy])

            try await database.execute("update school_turn set taken_at = taken_at - interval '61 minutes'")
            _ = try await SchoolTurns.$current.withValue(turns) { try await ListedRounds.run(seed.round, of: service, parts) }
            try await expectEqual(seed.servedSchools(in: database), [RoundSeed.poisoned, RoundSeed.healthy])
        }
    }
}
