import Foundation
import Postgres
import Service
import Support
import Testing

@Suite("A poisoned school") struct PoisonedRoundTests {
    @Test(
        "the round names it and serves the other; once it has healed, both have been served once", .serialized,
        arguments: try RoundSeed.all())
    func otherIsServed(seed: RoundSeed) async throws {
        let service: any SchoolService.Type = try #require(ListedRounds.services.first { $0.name == seed.service })
        try await TestDatabase.with(service.migrations) { own in
            let parts: Parts = try await service.parts(database: own.database)
            try await seed.plant(in: own.database)
            try await expectEqual(seed.servedSchools(in: own.database), [])

            let failed = await #expect(throws: ItemsFailed.self) { try await ListedRounds.run(seed.round, of: service, parts) }
            let errors: [String] = (failed?.errors ?? [:]).map { "\($0.key): \($0.value)" }
            expect(errors.count == 1 && errors[0].contains(/\s11111111-\S+: poisoned/), "\(errors)")
            try await expectEqual(seed.servedSchools(in: own.database), [RoundSeed.healthy])

            try await RoundSeed.heal(own.database)
            _ = try await ListedRounds.run(seed.round, of: service, parts)
            try await expectEqual(seed.servedSchools(in: own.database), [RoundSeed.poisoned, RoundSeed.healthy])
        }
    }

    @Test("every round has a seed, or a reason in ListedRounds.unseeded") func noneIsUnlisted() throws {
        let declaration = /(?:struct|class|actor|enum|extension) ([\w.]+)(?:<[^>]*>)?:[\w\s,.@]*(?:RepeatedWork|ScheduledJob)/
        var declared: Set<String> = []
        for folder in ["Services", "Shared"].map({ RoundSeed.folder.appending(path: "../../\($0)") }) {
            for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path) where path.hasSuffix(".swift") {
                let text = try String(contentsOf: folder.appending(path: path), encoding: .utf8)
                guard text.withCString({ strstr($0, "RepeatedWork") != nil || strstr($0, "ScheduledJob") != nil }) else { continue }
                let found = text.matches(of: declaration)
                declared.formUnion(found.map { String($0.1) })
            }
        }
        let listed: [String] = try RoundSeed.all().map(\.round) + ListedRounds.unseeded.values.joined()
        expectEqual(declared.symmetricDifference(listed), [])
    }
}
