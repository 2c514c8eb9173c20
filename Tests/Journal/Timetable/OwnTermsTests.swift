import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

private func term(_ name: String, _ starts: String, _ ends: String, _ grades: Int...) throws -> SchoolCalendar.Term {
    SchoolCalendar.Term(name: name, starts: try #require(Day(starts)), ends: try #require(Day(ends)), grades: grades)
}

@Suite("A grade's own terms") struct OwnTermsTests {
    @Test("they replace only the common terms that they overlap, and only a short gap is holidays") func replacing() throws {
        let calendar = SchoolCalendar(
            terms: [
                try term("1 четверть", "2026-09-01", "2026-10-25"), try term("2 четверть", "2026-11-02", "2026-12-30"),
                try term("3 четверть", "2027-01-11", "2027-03-21"), try term("4 четверть", "2027-03-30", "2027-05-31"),
                try term("3 четверть", "2027-01-11", "2027-02-14", 1, 2), try term("3 четверть", "2027-02-22", "2027-03-19", 1),
                try term("1 полугодие", "2026-09-01", "2026-12-30", 10, 11), try term("2 полугодие", "2027-01-11", "2027-05-25", 11),
            ], unusual: [:])
        func ends(_ grade: Int) -> [String] { calendar.terms(of: grade).map(\.ends.short) }
        expect(ends(1) == ["25.10", "30.12", "19.03", "31.05"] && ends(2) == ["25.10", "30.12", "14.02", "31.05"])
        expect(ends(10) == ["30.12", "21.03", "31.05"] && ends(11) == ["30.12", "25.05"])
        let grades = Dictionary(uniqueKeysWithValues: [1, 2, 5, 10, 11].map { (UUID.v7(), $0) })
        let holidays = calendar.ownHolidays(at: .v7(), grades: grades, weekendDays: [:])
        expectEqual(
            holidays.map { "\($0.first.short) \($0.last.short) \($0.classIDs.compactMap { grades[$0] })" },
            [
                "15.02 21.02 [1]", "26.05 31.05 [11]",
            ])
        #expect(holidays.allSatisfy { $0.kind == .holidays && $0.changedAt == nil })
    }

    @Test("the word for periods comes from a term's name") func words() {
        let names = ["2-я четверть", "Четвертый модуль", "II Триместр", "1 полугодие", "Осенний семестр", "Осень", nil]
        expectEqual(names.map(PeriodWord.init(ofTerm:)), [.quarter, .module, .trimester, .halfYear, .semester, .period, .period])
    }
}

@Suite("The preview of terms", .serialized, .database(JournalService.migrations)) struct TermPreviewTests {
    private let school = School()

    @Test("the form and the list say which school days go, and the form saves only what it has shown") func preview() async throws {
        try await school.story { [school] client in
            let deputy = try await school.reader(school.director, client)
            let root = "/journal/schools/\(school.school.text)"
            let list = Data("Название;Начало;Конец\n1 триместр;02.11.2026;30.12.2026\n".utf8)
            let brought = try await deputy.post("\(root)/term-lists", [:], file: "file", named: "периоды.csv", list)
            try await expect(deputy.get(brought.location ?? "").body.contains("учебных дней больше на 2 (29.12.2026"))

            var form = [
                "preview": "yes", "name-0": "1 триместр", "starts-0": "2026-11-02", "ends-0": "2026-12-28",
                "name-1": "1 триместр", "starts-1": "2026-11-02", "ends-1": "2026-12-20", "grades-1": "7",
            ]
            let shown = try await deputy.post("\(root)/school-year/terms", form)
            expect(shown.status == .ok && shown.body.contains("учебных дней меньше на 6 (21.12.2026") && shown.body.contains("2026-12-20"))
            form["seen"] = shown.body.firstMatch(of: /name="seen" value="([^"]+)"/).map { String($0.output.1) }
            try await expectEqual(deputy.post("\(root)/school-year/terms", form.merging(["ends-1": "2026-12-13"]) { $1 }).status, .ok)
            try await expectEqual(school.database.rows("select name from term", as: String.self), ["2-я четверть"])
            for _ in 1...2 { try await expectEqual(deputy.post("\(root)/school-year/terms", form).status, .seeOther) }

            try await expect(deputy.get("\(root)/school-year").body.contains(/триместр\s\(7\sкласс\):/))
            let apart = ["2026-11-20", "2026-11-23", "2026-12-21"].compactMap { Day($0) }
            expectEqual(TermChanges.stretches(of: apart), "20.11.2026 – 23.11.2026, 21.12.2026")

            let told = try await school.database.read { try PublishSchoolDays.page(KeysetPage(limit: 2), in: $0) }
            expectEqual(told.first?.homePeriods?.map { "\($0.first) \($0.last)" }, ["2026-12-21 2026-12-28"])
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(mother.get(school.diary).body.contains("Как идёт триместр"))
            try await expect(mother.get("/journal/children/\(school.masha.text)/statistics").body.contains("Все уроки триместра"))
        }
    }
}
