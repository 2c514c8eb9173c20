import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite("A school that keeps its marks elsewhere", .serialized, .database(JournalService.migrations)) struct OutsideMarksTests {
    private let school: School = School()

    private static let sentence: String = "Школа ведёт оценки и домашние задания в системе «Моя школа»."

    @Test("BS-2, BS-5: marks and homework are hidden and refused at once, lessons stay, and all is back after the switch")
    func switching() async throws {
        try await school.story { [school] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let child: String = "/journal/children/\(school.masha.text)"
            func write(_ cell: String) async throws -> Browser.Seen {
                try await teacher.post(school.lesson, ["topic": "Листья", "homework": "§ 13", "cell-\(school.masha.text)": cell])
            }
            try await expectEqual(write("4 за доску").status, .seeOther)
            try await expect(mother.get(school.diary).body.contains("за доску"))

            try await school.keepMarks(false, version: 2)
            let week: String = try await mother.get(school.diary).body
            expect(week.contains("Биология") && week.contains("Неделя в школе"))
            for hidden in ["за доску", "§ 13", "/statistics"] { expect(!week.contains(hidden), "\(hidden)") }
            for page in ["/results", "/results.xlsx", "/results/all-years", "/statistics"] {
                let seen: Browser.Seen = try await mother.get(child + page)
                expect(
                    seen.status == .ok && seen.body.contains(Self.sentence) && seen.body.contains("https://myschool.example/"), "\(page)")
            }
            for part in ["/statistics/short", "/homework-in-short"] { try await expectEqual(mother.get(child + part).body, "") }
            try await expectEqual(mother.get(child + "/results.json", accept: "application/json").status, .conflict)
            try await expect(teacher.get(school.gradebook + School.biology).body.contains(Self.sentence))
            try await expect(!teacher.get("/journal/gradebook").body.contains("Биология"))
            try await expect(!teacher.get(school.remarks).body.contains(Self.sentence))
            let refused: Browser.Seen = try await write("2")
            expect(refused.status == .conflict && refused.body.contains(Self.sentence))
            try await expectEqual(school.database.rows("select value from mark where not ended", as: String.self), ["4"])

            try await school.keepMarks(true, version: 3)
            let again: String = try await mother.get(school.diary).body
            expect(again.contains("за доску") && again.contains("§ 13"))
        }
    }

    @Test("BS-2: the change of year waits for no closing and no result") func year() async throws {
        try await school.open()
        func openGrades() async throws -> [Int] {
            try await school.database.read { [school] tx in
                let today: Day = SchoolZone.moscow.day(of: School.noon)
                return try YearResults(of: 2026, SchoolTimetable.of(school: school.school, in: tx), today: today, in: tx).openGrades
            }
        }
        try await expectEqual(openGrades(), [7])
        try await school.keepMarks(false, version: 2)
        try await expectEqual(openGrades(), [])
    }

    @Test("BS-3: the diary and the terminal call a weekday without a timetable a school day") func withoutTimetable() async throws {
        try await school.story { [school] client in
            try await school.keepMarks(false, version: 2)
            try await school.database.execute("delete from timetable_line")
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let terminal: Browser = try await school.terminal(client)
            for page in try await [mother.get(school.diary).body, terminal.get("/journal/kiosk").body] {
                expect(page.contains("Учебный день") && !page.lowercased().contains("уроков нет"))
            }
        }
    }

    @Test("BS-2: every path that the guard names is a route") func paths() async throws {
        let routes: [String] = JournalService.routes(try await JournalService.parts(database: school.database)).routes.map(\.path)
        for path in OutsideMarksGuard.Rule.allCases.flatMap(\.paths) {
            let whole: String = ["", "journal", path].joined(separator: "/")
            expect(routes.contains { path.hasSuffix("*") ? $0.hasPrefix(whole.dropLast()) : $0 == whole }, "\(path)")
        }
    }
}

extension School {
    /// Applies the school's choice of gradebook, as Identity's event would.
    fileprivate func keepMarks(_ isKept: Bool, version: Int64) async throws {
        let changed: SchoolChanged = SchoolChanged(
            schoolID: school, version: version, name: "Набережная", timeZone: "Europe/Moscow",
            modules: isKept ? [] : [SchoolRecord.withoutGradebook], contacts: [],
            outsideGradebook: OutsideGradebook(name: "Моя школа", address: "https://myschool.example/"))
        try await database.transaction { _ = try Directory.apply([Told(changed)], in: $0) }
    }
}
