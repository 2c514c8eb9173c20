import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The year that is proposed") struct UsualYearTests {
    @Test("Quarters begin on working Mondays, the first with September", arguments: 2024...2060)
    func quarters(year: Int) throws {
        let terms: [SchoolCalendar.Term] = UsualYear.terms(from: try #require(Day(year: year, month: 9, day: 1)))
        expect(terms.count == 4 && terms[0].starts.month == 9 && terms[0].starts.day <= 3)
        for term in terms { expect(term.starts.isWorkingDay && term.ends.isWorkingDay && term.starts < term.ends) }
        for (term, next) in zip(terms, terms.dropFirst()) {
            expect(next.starts.weekday == 1 && term.ends.days(until: next.starts) > 7)
        }
    }

    @Test(
        "A new school is proposed the coming year once the usual one is over",
        arguments: [
            ("2027-05-26", 2026), ("2027-05-27", 2027), ("2027-06-30", 2027), ("2027-08-15", 2027),
            ("2027-12-01", 2027),
        ])
    func newSchool(day: String, year: Int) throws {
        let today: Day = try #require(Day(day))
        let empty = SchoolCalendar(terms: [], unusual: [:])
        let proposed: [SchoolCalendar.Term] = ComingYear(toEnterIn: empty, today: today).proposal(after: empty)
        expectEqual(proposed.first?.starts.year, year)
        expectEqual(ComingYear(toEnterIn: SchoolCalendar(terms: proposed, unusual: [:]), today: today).year, year)
    }

    @Test("In August a school is proposed its own terms again") func august() throws {
        let today: Day = try #require(Day("2027-08-15"))
        let own: SchoolCalendar.Term = .init(name: "1 триместр", starts: today - 348, ends: today - 260)
        let calendar = SchoolCalendar(terms: [own], unusual: [:])
        let proposed: [SchoolCalendar.Term] = ComingYear(toEnterIn: calendar, today: today).proposal(after: calendar)
        expect(proposed.map(\.name) == ["1 триместр"] && proposed.first?.starts.iso == "2027-09-01")
    }

    @Test("Public holidays lie within them, with the days off that the Labour Code or a decree moves")
    func holidays() throws {
        let today: Day = try #require(Day("2026-12-01"))
        let calendar = SchoolCalendar(terms: [], unusual: [:])
        let days: [Day] = PublicHolidays(within: UsualYear.terms(from: today), calendar, today: today).days
        let expected: [String] = ["2026-11-04", "2027-02-22", "2027-02-23", "2027-03-08", "2027-05-01", "2027-05-03", "2027-05-10"]
        expectEqual(days.map(\.iso), expected)
    }
}

@Suite("What a school still needs of Journal", .serialized, .database(JournalService.migrations))
struct LessonNeedsTests {
    private let school = School()
    private var root: String { "/journal/schools/\(school.school.text)" }

    /// Returns the addresses of the open lines, or their keys where they lead nowhere.
    private static func open(_ reader: Browser, _ root: String) async throws -> [String] {
        struct Fragment: Decodable {
            struct Line: Decodable {
                let key: String
                let isDone: Bool
                let address: String?
            }
            let lines: [Line]
        }
        let body: String = try await reader.get(root + "/needs.json").body
        let lines: [Fragment.Line] = try JSONDecoder().decode(Fragment.self, from: Data(body.utf8)).lines
        return lines.filter { !$0.isDone }.map { $0.address ?? $0.key }
    }

    @Test("Lines open when something breaks, and for a new year") func lines() async throws {
        try await school.story { [school, root] client in
            let head: Browser = try await school.reader(school.director, client)
            try await expect(head.get(root + "/today").body.contains(root + "/needs"))
            try await expectEqual(school.reader(school.biologist, client).get(root + "/needs").status, .notFound)
            try await expectEqual(Self.open(head, root), [])
            try await school.database.execute("update timetable_line set until_on = '2026-11-10'")
            try await school.database.execute("delete from bell")
            let broken: [String] = [root + "/school-year#bells", root + "/timetable-files", "groups"]
            try await expectEqual(Self.open(head, root), broken)
        }
        try await school.serve(at: School.noon + 200 * 86_400) { [school, root] client in
            let head: Browser = try await school.reader(school.director, client)
            try await expectEqual(Self.open(head, root).first, root + "/school-year/next")
        }
    }

    @Test("The proposed terms come with their holidays; a holiday with lessons is named") func holidays() async throws {
        try await school.story { [school, root] client in
            let head: Browser = try await school.reader(school.director, client)
            try await school.database.execute("delete from term")
            try await expect(head.get(root + "/school-year").body.contains("value=\"yes\" checked"))
            var terms: [String: String] = ["name-0": "Год", "starts-0": "2026-11-02", "ends-0": "2027-03-01"]
            try await expectEqual(head.post(root + "/school-year/terms", terms).status, .seeOther)
            try await expectEqual(Self.open(head, root), [root + "/school-year?part=terms"])
            terms["with-holidays"] = "yes"
            for _ in 1...2 { try await expectEqual(head.post(root + "/school-year/terms", terms).status, .seeOther) }
            try await expectEqual(Self.open(head, root), [])
            // 4 November has passed in a stored term, and keeps its lessons.
            let days: [Day] = try await school.database.rows("select day from unusual_day order by day", as: Day.self)
            expect(days.first?.iso == "2026-12-31" && days.last?.iso == "2027-02-23")
        }
    }
}
