import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Averages for other services", .database(JournalService.migrations)) struct PublishedAveragesTests {
    private let school = School()

    private func bring(_ lines: String) async throws {
        let report = try await school.database.transaction { [school] tx in
            try ImportPupilList(list: .marks, table: NamedRows(text: "pupil_number,date,number,value\n" + lines))
                .run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
        }
        #expect(report.bad.isEmpty)
    }

    /// Runs the round, and holds what it published last of Masha to her report card.
    ///
    /// - Returns: how many events the round published, and the steps of her biology.
    private func publish(days: Double = 0) async throws -> (count: Int, steps: [Int]) {
        let now = School.noon + days * 86_400
        let count = try await PublishAverages(context: JobContext(school.database, school.outbox)).round(
            at: now)
        let (events, card) = try await school.database.read { [school] tx in
            try (
                PublishAverages.page(KeysetPage(limit: 10), in: tx),
                ReportCard(of: school.masha, period: nil, today: SchoolZone.moscow.day(of: now), in: tx)
            )
        }
        let steps = events.first { $0.personID == school.masha }?.averages.first { $0.subject == "Биология" }?.steps ?? []
        expectEqual(steps.last?.hundredths, card.subjects.first { $0.name == "Биология" }?.average.hundredths)
        return (count, steps.map(\.hundredths))
    }

    @Test("FM-1: imported and typed marks, a weight, a rule and an owed mark that falls due each publish the report card's average, once")
    func followsTheReportCard() async throws {
        try await school.story { [self] client in
            try await bring("P1,2026-11-18,2,3\n")
            try await expect(publish() == (1, [300]))
            try await expect(publish() == (0, [300]))

            let teacher = try await school.reader(school.biologist, client)
            let was = "was-\(school.masha.text)"
            let cell = "cell-\(school.masha.text)"
            try await expectEqual(teacher.post(school.lesson, ["work": "", "weight": "1", was: "", cell: "5"]).status, .seeOther)
            try await expect(publish() == (1, [300, 400]))
            try await expectEqual(
                teacher.post(school.lesson, ["work": "Контрольная", "weight": "3", was: "5", cell: "5"]).status, .seeOther)
            try await expect(publish() == (1, [300, 450]))

            let owed = ["work": "Контрольная", "weight": "3", was: "5", cell: ". 21.11"]
            try await expectEqual(teacher.post(school.lesson, owed).status, .seeOther)
            try await expect(publish() == (1, [300, 300]))
            try await school.database.transaction { [school] in try AssessmentRules(countsOwed: true).save(school: school.school, in: $0) }
            try await expect(publish(days: 1) == (0, [300, 300]))
            try await expect(publish(days: 2) == (1, [300, 225]))
            try await school.database.transaction { [school] in try AssessmentRules().save(school: school.school, in: $0) }
            try await expect(publish(days: 2) == (1, [300, 300]))

            // Of days more than two weeks ago only the latest is kept.
            try await school.database.transaction { [school] in try PublishAverages.recount([school.masha, school.egor], in: $0) }
            try await expect(publish(days: 20) == (1, [300]))
            let published = "select count(*) from outbox where type = 'journal.averages.changed.v1'" as SQL
            try await expectEqual(school.database.rows(published, as: Int.self), [7])
            try await expectEqual(school.database.rows("select count(*) from stale_average", as: Int.self), [0])
        }
    }
}
