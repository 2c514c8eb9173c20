import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Terms that are too long", .database(JournalService.migrations)) struct LongTermTests {
    private let school = School()

    @Test("none is taken from a form or a list; one that is kept is cut, and the deputy head is told") func tooLong() async throws {
        try await school.story { [school] client in
            let deputy = try await school.reader(school.director, client)
            let year = "/journal/schools/\(school.school.text)/school-year"
            let sent = try await deputy.post("\(year)/terms", ["name-0": "Год", "starts-0": "2026-09-01", "ends-0": "2199-05-31"])
            expect(sent.status == .unprocessableContent && sent.body.contains("проверьте годы"))
            let long = String(repeating: "я", count: 201)
            let list = try NamedRows(text: "name,starts,ends\nГод,2026-09-01,2199-05-31\n\(long),2026-09-01,2026-10-25\n")
            let refused = try await school.database.transaction { tx in
                try ImportTerms(table: list).run(school: school.school, in: tx).bad.count
            }
            expectEqual(refused, 2)

            try await school.database.execute("update term set ends_on = '9999-12-31'")
            try await expect(deputy.get(year).body.contains("проверьте годы"))
            let terms = try await school.database.read { try SchoolCalendar.of(school: school.school, in: $0).terms }
            expectEqual(terms.map { $0.starts.days(until: $0.ends) }, [SchoolCalendar.Term.longest])
        }
    }

    @Test("a period does not reach to a term of the next century, and never ends before it begins") func periods() throws {
        let today = try #require(Day("2026-11-20"))
        let far = try #require(Day("2199-09-01"))
        let terms: [SchoolCalendar.Term] = [
            .init(name: "1", starts: today, ends: today + 10), .init(name: "2", starts: today, ends: today + 30),
            .init(name: "3", starts: far, ends: far + 30),
        ]
        for period in StudyPeriods(SchoolCalendar(terms: terms, unusual: [:]), grade: 7, today: today).all {
            #expect((0...1000).contains(period.starts.days(until: period.ends)))
        }
    }
}
