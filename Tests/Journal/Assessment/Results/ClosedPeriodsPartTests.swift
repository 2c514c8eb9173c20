import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("An order dated into a closed period", .serialized, .database(JournalService.migrations)) struct ClosedPeriodsPartTests {
    private let school: School = School()

    @Test("The fragment speaks only where the days that change meet a closed period") func days() async throws {
        try await school.story { [school] client in
            let head: Browser = try await school.reader(school.director, client)
            let path: String = "/journal/schools/\(school.school.text)/closed-periods/part?"
            try await expect(!head.get(path + "day=2026-11-10").body.contains("закрытый период"))
            try await school.database.execute(
                "insert into closed_period values (\(school.school), 2026, '1', 7, \(school.director), 'Директор', \(School.noon))")
            let cases: [(query: String, warns: Bool)] = [
                ("day=2026-11-10", true), ("day=2026-10-01", true), ("day=2026-12-29", false), ("day=", false),
                ("day=2027-01-11&former=2026-12-28", true), ("day=2026-10-01&former=2026-11-02", false),
                ("day=2026-11-10&former=2026-11-10", false),
            ]
            for (query, warns) in cases {
                try await expectEqual(head.get(path + query).body.contains("закрыто для параллелей: 7."), warns, "\(query)")
            }
            try await expectEqual(school.reader(school.classTeacher, client).get(path + "day=2026-11-10").status, .notFound)
        }
    }
}
