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

@Suite("A grade's own term that begins with the common one", .database(JournalService.migrations)) struct TermsOfOneNameTests {
    private let school = School()
    private let both = ["{} 2027-03-19", "{1} 2027-02-12"]

    private func thirdQuarters() async throws -> [String] {
        try await school.database.rows(
            "select grades::text || ' ' || ends_on from term where name = '3 четверть' order by grades", as: String.self)
    }

    @Test("the form keeps both") func form() async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            let form = [
                "name-0": "3 четверть", "starts-0": "2027-01-11", "ends-0": "2027-03-19",
                "name-1": "3 четверть", "starts-1": "2027-01-11", "ends-1": "2027-02-12", "grades-1": "1",
            ]
            for _ in 1...2 {
                try await expectEqual(deputy.post("/journal/schools/\(school.school.text)/school-year/terms", form).status, .seeOther)
                try await expectEqual(thirdQuarters(), both)
            }
        }
    }

    @Test("a list keeps both and doubles no term that a release has stored, also beside a refused row", arguments: ["", "4,,,\n"])
    func list(refusedRow: String) async throws {
        try await school.open()
        try await school.database.execute(
            """
            insert into term (id, school_id, name, starts_on, ends_on, grades)
            values (\(UUID.derived(from: school.school, "term 3 четверть 2027-01-11")), \(school.school), '3 четверть',
                '2027-01-11', '2027-02-05', '{1,2}')
            """)
        let text = "name,starts,ends,grades\n3 четверть,2027-01-11,2027-03-19,\n3 четверть,2027-01-11,2027-02-12,1\n" + refusedRow
        for _ in 1...2 {
            try await school.database.transaction { [school] tx in
                _ = try ImportTerms(table: NamedRows(text: text)).run(school: school.school, in: tx)
            }
            try await expectEqual(thirdQuarters(), both)
        }
    }
}
