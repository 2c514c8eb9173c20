import Directory
import Events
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

@Suite("How many statements the pages of marks send", .serialized, .database(JournalService.migrations)) struct MarkStatementsTests {
    private let school = School()

    /// Of the second request, when the timetable is cached.
    private func count(_ reader: Browser, _ address: String) async throws -> Int {
        try await expectEqual(reader.get(address).status, .ok, "\(address)")
        let log = StatementLog()
        _ = try await log.noting { try await reader.get(address) }
        return log.statements.count
    }

    @Test("a family's page sends at most 15, also in a pupil's second year") func family() async throws {
        try await school.story { [self] client in
            try await school.database.transaction { [school] tx in
                let terms = try NamedRows(
                    text: "name,starts,ends\n1-я четверть,2025-09-01,2025-10-26\n2-я четверть,2026-11-02,2026-12-28\n")
                _ = try ImportTerms(table: terms).run(school: school.school, in: tx)
            }
            let teacher = try await school.reader(school.biologist, client)
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "н 4"]).status, .seeOther)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let tabs = ["", "/homework", "/missed", "/control-works", "/all-years", "/words"].map { "results" + $0 }
            for page in tabs + ["results.pdf", "marks", "portfolio", "statistics", "statistics/short"] {
                let count = try await count(mother, "/journal/children/\(school.masha.text)/\(page)")
                #expect((1...15).contains(count), "\(page)")
            }
        }
    }

    @Test("the heads' pages send as many for five classes as for two") func heads() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            var timetable = School.timetable
            var counts = [[Int]]()
            for grades in [[8], [5, 6, 10]] {
                for grade in grades { timetable += "\n\(grade)А,mon,2,Предмет \(grade),,\(grade)" }
                try await school.database.transaction { [school, timetable] tx in
                    let classes = grades.map {
                        Told(ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: $0, letter: "А", ended: false))
                    }
                    try Directory.apply(classes, in: tx)
                    let report = try ImportTimetable(table: NamedRows(text: timetable)).run(school: school.school, at: School.noon, in: tx)
                    #expect(report.bad.isEmpty)
                }
                var own: [Int] = []
                for page in ["report", "periods", "gradebook", "my-class"] { own.append(try await count(director, "/journal/\(page)")) }
                counts.append(own)
            }
            expect(counts[0] == counts[1] && !counts[0].contains(0))
        }
    }
}
