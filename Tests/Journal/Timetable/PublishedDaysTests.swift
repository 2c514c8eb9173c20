import Directory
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

@Suite("School days that Journal publishes", .database(JournalService.migrations)) struct PublishedDaysTests {
    private let school = School()

    private func announce() async throws -> [SchoolDaysChanged] {
        try await school.database.transaction { [school] tx in
            _ = try AnnounceClassDays(school: school.school).run(at: School.noon, in: tx, outbox: school.outbox)
        }
        return try await school.database.rows(
            "select (convert_from(body, 'UTF8')::jsonb -> 'data')::text from outbox where type = \(SchoolDaysChanged.name) order by seq",
            as: String.self
        ).map { try EventCoding.decoder.decode(SchoolDaysChanged.self, from: Data($0.utf8)) }
    }

    @Test("They are published once, again when calendar or timetable changes them, and can be republished")
    func published() async throws {
        try await school.open()
        for _ in 1...2 { try await expectEqual(announce().map(\.version), [1]) }
        try await school.database.transaction { [school] tx in
            _ = try ImportCalendar(table: NamedRows(text: "date,works_as,name\n2026-11-27,holiday,Праздник\n2026-12-05,fri,Перенос\n"))
                .run(school: school.school, in: tx)
            _ = try ImportTimetable(table: NamedRows(text: School.timetable + "\n7Б,sat,2,История,S2,14\n"))
                .run(school: school.school, at: School.noon, in: tx)
        }
        let published = try await announce()
        expectEqual(published.map(\.version), [1, 2])
        let days = SchoolDays(try #require(published.last))
        let monday = try #require(Day("2026-11-23"))
        func week(_ schoolClass: UUID) -> [Int] { (0...13).filter { days.isSchoolDay(monday + $0, for: schoolClass) } }
        expectEqual(week(school.schoolClass), [0, 1, 2, 3, 5, 7, 8, 9, 10, 11, 12])
        // A class without lessons on Saturdays comes only on the one that works as a Friday.
        expectEqual(week(.v7()), [0, 1, 2, 3, 7, 8, 9, 10, 11, 12])
        try await expectEqual(school.database.read { try PublishSchoolDays.page(KeysetPage(limit: 9), in: $0) }, Array(published.suffix(1)))
    }
}
