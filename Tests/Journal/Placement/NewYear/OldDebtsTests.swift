import Events
import Foundation
import Kernel
import Logging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Debts of earlier years", .database(JournalService.migrations)) struct OldDebtsTests {
    @Test("MV-8, MV-9: a debt of the year before counts with its year, until it is made good or the grade is repeated")
    func counted() async throws {
        let turning = TurningSchool()
        let school: School = turning.school
        let june: Day = TurningSchool.day("2026-06-01")
        let round = PublishYearResults(context: JobContext(school.database, school.outbox))
        try await turning.open()
        try await turning.reported.set([
            .init(pupil: school.masha, grade: 6, year: 2024, part: "year", value: "2"),
            .init(pupil: school.masha, grade: 7, year: 2025, part: "year", value: "4"),
            .init(pupil: school.egor, grade: 7, year: 2024, part: "year", value: "2"),
            .init(pupil: school.egor, grade: 7, year: 2025, part: "year", value: "3"),
        ])
        func debts() async throws -> [UUID: [String]] {
            let standings: [YearStanding] = try await turning.told()?.standings ?? []
            return Dictionary(uniqueKeysWithValues: standings.filter { !$0.debts.isEmpty }.map { ($0.personID, $0.debts) })
        }
        try await turning.hear(.prepared, version: 1, on: june)
        try await expectEqual(debts(), [school.masha: ["Биология (2024/25)"]])

        try await turning.reported.set([.init(pupil: school.masha, grade: 6, year: 2024, part: "final", value: "3")])
        try await round.round(at: TurningSchool.noon(june))
        try await expect(debts().isEmpty)
    }
}
