import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal

@Suite("What is typed into the timetable's forms", .serialized, .database(JournalService.migrations)) struct TimetableInputTests {
    private let school = School()
    private var root: String { "/journal/schools/\(school.school.text)" }

    private static func letters(_ count: Int) -> String { String(repeating: "я", count: count) }

    /// Expects that a form was refused with these words beside a field.
    private static func expectRefusal(_ seen: Browser.Seen, says words: String, beside field: String) {
        expectEqual(seen.status, .unprocessableContent)
        #expect(seen.body.contains("id=\"\(field)-wrong\">\(words)"), "\(field): \(words)")
    }

    @Test("A term with too long a name is refused beside that name, and no term is lost") func termName() async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            var form = [
                "name-0": "1 полугодие", "starts-0": "1.09.2026", "ends-0": "28 декабря 2026", "name-1": Self.letters(40),
                "starts-1": "2027-01-11", "ends-1": "2027-05-26",
            ]
            try await expectEqual(deputy.post("\(root)/school-year/terms", form).status, .seeOther)
            form["name-1"] = Self.letters(41)
            let refused = try await deputy.post("\(root)/school-year/terms", form)
            Self.expectRefusal(refused, says: "Напишите не больше 40 знаков.", beside: "name-1")
            #expect(refused.body.contains("value=\"\(Self.letters(41))\""))
            try await expectEqual(
                school.database.rows("select name || ' ' || ends_on from term order by starts_on", as: String.self),
                ["1 полугодие 2026-12-28", "\(Self.letters(40)) 2027-05-26"])
        }
    }

    @Test("On the page only an empty row removes a term; a program removes it by an empty name too") func termWithoutName() async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            let address = "\(root)/school-year/terms"
            func count() async throws -> [Int] { try await school.database.rows("select count(*) from term", as: Int.self) }
            let page = try await deputy.get("\(root)/school-year").body
            #expect(page.contains("name=\"needs-names\" value=\"yes\""))
            let both = [
                "name-0": "1 полугодие", "starts-0": "2026-09-01", "ends-0": "2026-12-28", "name-1": "2 полугодие",
                "starts-1": "2027-01-11", "ends-1": "2027-05-26",
            ]
            try await expectEqual(deputy.post(address, both).status, .seeOther)
            let refused = try await deputy.post(address, both.merging(["needs-names": "yes", "name-1": " "]) { $1 })
            Self.expectRefusal(refused, says: "Напишите название или очистите всю строку.", beside: "name-1")
            try await expectEqual(count(), [2])
            for removal in [["needs-names": "yes", "name-1": "", "starts-1": "", "ends-1": ""], ["name-1": ""]] {
                try await expectEqual(deputy.post(address, both).status, .seeOther)
                try await expectEqual(deputy.post(address, both.merging(removal) { $1 }).status, .seeOther)
                try await expectEqual(count(), [1])
            }
        }
    }

    @Test("A subject has 1 to 120 letters, in the week and on a single day", arguments: ["timetable-lines", "substitutions"])
    func subject(path: String) async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            func add(_ subject: String) async throws -> Browser.Seen {
                let form = [
                    "group": school.schoolClass.text, "from": "2026-11-23", "weekday": "1", "day": "2026-11-23", "number": "8",
                    "subject": subject,
                ]
                return try await deputy.post("\(root)/\(path)", form)
            }
            func stored() async throws -> [String] {
                let sql: SQL =
                    path == "timetable-lines"
                    ? "select subject from timetable_line where number = 8" : "select subject from lesson_change"
                return try await school.database.rows(sql, as: String.self)
            }
            for empty in ["", " \u{a0}\n"] { Self.expectRefusal(try await add(empty), says: "Заполните это поле.", beside: "subject") }
            Self.expectRefusal(try await add(Self.letters(121)), says: "Напишите не больше 120 знаков.", beside: "subject")
            try await expect(stored().isEmpty)
            try await expectEqual(add(" \(Self.letters(120)) ").status, .seeOther)
            try await expectEqual(stored(), [Self.letters(120)])
        }
    }

    @Test("Why a day is unlike others is refused when it is too long, never cut") func reasonOfDay() async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            let refused = try await deputy.post(
                "\(root)/school-year/days", ["day": "20.11.2026", "works": "0", "reason": Self.letters(81)])
            Self.expectRefusal(refused, says: "Напишите не больше 80 знаков.", beside: "reason")
            try await expectEqual(school.database.rows("select count(*) from unusual_day where day = '2026-11-20'", as: Int.self), [0])
        }
    }

    @Test("Every bell has its row on the page, and bells of an unreadable variant replace no others") func bells() async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            let year = "\(root)/school-year"
            let form = ["shift": "2", "weekday": "0", "from-12": "19-00", "to-12": "19.40"]
            try await expectEqual(deputy.post("\(year)/bells", form).status, .seeOther)
            try await expectEqual(deputy.post("\(year)/bells", ["shift": "2", "weekday": "0", "variant": "короткие"]).status, .badRequest)
            try await expect(deputy.get("\(year)?shift=2").body.contains("name=\"to-12\" type=\"time\" value=\"19:40\""))
            let refused = try await deputy.post("\(year)/bells", form.merging(["from-12": "вечер"]) { $1 })
            Self.expectRefusal(refused, says: "Укажите время", beside: "from-12")
        }
    }
}
