import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// NT-08: bells and holidays are told to the others, for everybody to read.
@Suite("Hours of a school", .database(JournalService.migrations)) struct SchoolHoursTests {
    private let school = School()

    private func announce() async throws -> [SchoolHoursChanged] {
        try await school.database.transaction { [school] tx in
            _ = try AnnounceClassDays(school: school.school).run(at: School.noon, in: tx, outbox: school.outbox)
        }
        return try await school.database.rows(
            """
            select (convert_from(body, 'UTF8')::jsonb -> 'data')::text from outbox
            where type = 'journal.school-hours.changed.v1' order by seq
            """, as: String.self
        ).map { try EventCoding.decoder.decode(SchoolHoursChanged.self, from: Data($0.utf8)) }
    }

    @Test("they are told once, and again when they are others") func told() async throws {
        try await school.open()
        for _ in 1...2 {
            let told = try await announce()
            expectEqual(told.map(\.version), [1])
            let bells = told.flatMap(\.bells).map { "\($0.number) \($0.startsAt.text)–\($0.endsAt.text)" }
            expectEqual(bells, ["2 9:25–10:10", "3 10:30–11:15", "4 12:20–13:05"])
            expectEqual(told.flatMap(\.holidays).map(\.first.iso), ["2026-12-29"])
        }
        try await school.database.transaction { [school] tx in
            _ = try ImportCalendar(table: NamedRows(text: "date,works_as,name\n2026-11-27,holiday,Праздник\n")).run(
                school: school.school, in: tx)
        }
        let told = try await announce()
        expect(told.map(\.version) == [1, 2] && told.last?.holidays.first?.name == "Праздник")
        let again = try await school.database.read { try PublishSchoolHours.page(KeysetPage(limit: 9), in: $0) }
        expectEqual(again, Array(told.suffix(1)))
    }
}
