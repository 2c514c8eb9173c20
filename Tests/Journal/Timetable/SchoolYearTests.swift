import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

private func day(_ text: String) throws -> Day { try #require(Day(text)) }

@Suite("Terms and bells") struct TermTests {
    @Test("Seniors have half-years over everybody's quarters, whose holidays are theirs too") func halfYears() throws {
        let calendar = SchoolCalendar(
            terms: [
                .init(name: "1 четверть", starts: try day("2026-09-01"), ends: try day("2026-10-25")),
                .init(name: "1 полугодие", starts: try day("2026-09-01"), ends: try day("2026-12-30"), grades: [10, 11]),
                .init(name: "2 четверть", starts: try day("2026-11-02"), ends: try day("2026-12-30")),
            ], unusual: [:])
        expectEqual(calendar.term(on: try day("2026-11-20"), grade: 10)?.name, "1 полугодие")
        expectEqual(calendar.term(on: try day("2026-11-20"), grade: 7)?.name, "2 четверть")
        expect(calendar.weekday(followedOn: try day("2026-10-28")) == nil)
        expectEqual(calendar.weekday(followedOn: try day("2026-11-20")), 5)
    }

    @Test func grades() {
        for (text, grades) in [("10–11", [10, 11]), ("5, 7-9", [5, 7, 8, 9]), ("", []), ("1", [1]), ("1 класс", [1])] {
            expectEqual(GradeRange.read(text), grades)
        }
        for bad in ["11-10", "a", "5-6-7", "14", "класс"] { expectNil(GradeRange.read(bad), "\(bad)") }
        expect(GradeRange.text([10, 11]) == "10–11" && GradeRange.text([1, 3]) == "1, 3" && GradeRange.text([]) == "")
    }

    @Test("LS-8: a day's own bells come before those of every day, a shift's before those of the first") func bells() throws {
        func bell(_ hour: Int) throws -> SchoolBells.Bell {
            .init(starts: try #require(TimeOfDay(hour: hour, minute: 0)), ends: try #require(TimeOfDay(hour: hour, minute: 45)))
        }
        let early = UUID.v7()
        let late = UUID.v7()
        let bells = SchoolBells(
            plans: [.init(): [1: try bell(8)], .init(shift: 1, weekday: 1): [1: try bell(9)], .init(shift: 2): [1: try bell(14)]],
            shifts: [late: 2])
        let monday = try day("2026-11-16")
        expectEqual([1, 2].map { bells.bells(of: early, on: monday, following: $0)[1]?.starts.hour }, [9, 8])
        expectEqual([1, 2].map { bells.bells(of: late, on: monday, following: 1)[$0]?.starts.hour }, [14, nil])
    }

    @Test("Lessons of a short day keep their breaks, and the second shift its distance from the first") func short() throws {
        func bells(_ texts: String...) throws -> [Int: SchoolBells.Bell] {
            Dictionary(
                try texts.enumerated().map { index, text in
                    let times = text.split(separator: "-").map { TimeOfDay(String($0)) }
                    return (index + 1, .init(starts: try #require(times[0]), ends: try #require(times[1])))
                }, uniquingKeysWith: { $1 })
        }
        let usual = SchoolBells(
            plans: [.init(): try bells("8:00-8:45", "8:55-9:40"), .init(shift: 2): try bells("14:00-14:45")], shifts: [:])
        expectEqual(
            BellVariant.bells(ofLessons: 30, like: usual), [1: try bells("8:00-8:30", "8:40-9:10"), 2: try bells("13:30-14:00")])
    }

    @Test("LS-7: the deputy head counts the weeks anew, and those before keep their numbers") func anew() throws {
        let calendar = SchoolCalendar(terms: [], unusual: [:], weekCounts: [try day("2026-11-16"): 1, try day("2027-01-11"): 2])
        for (text, week) in [("2026-11-15", 11), ("2026-11-16", 1), ("2026-11-29", 2), ("2027-01-17", 2), ("2027-08-31", 1)] {
            expectEqual(calendar.cycleWeek(of: try day(text)), week, "\(text)")
        }
    }
}

@Suite("The school year's page", .serialized, .database(JournalService.migrations)) struct SchoolYearTests {
    private let school = School()

    @Test("The deputy head keeps terms, single days, bells and shifts; a wrong line keeps what was typed")
    func page() async throws {
        try await school.story { [school] client in
            let deputy = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let year = "/journal/schools/\(school.school.text)/school-year"
            try await expectEqual(mother.get(year).status, .notFound)
            let first = try await deputy.get(year).body
            #expect(first.contains("2-я четверть") && !first.contains("[["))
            #expect(first.contains("<legend>урок 0</legend>") && first.contains("<legend>урок 1</legend>"))
            let quarters = [
                "name-0": "1 четверть", "starts-0": "2026-09-01", "ends-0": "2026-10-25", "grades-0": "", "name-1": "2 четверть",
                "starts-1": "2026-11-02", "ends-1": "2026-12-28", "name-2": "1 полугодие", "starts-2": "2026-09-01", "ends-2": "2026-12-28",
                "grades-2": "10–11",
            ]
            let wrong = try await deputy.post("\(year)/terms", quarters.merging(["grades-2": ""]) { $1 })
            expect(wrong.status == .unprocessableContent && wrong.body.contains("Пересекается") && wrong.body.contains("1 полугодие"))
            for _ in 1...2 { try await expectEqual(deputy.post("\(year)/terms", quarters).status, .seeOther) }
            try await expectEqual(school.database.rows("select count(*) from term", as: Int.self), [3])
            try await expect(mother.get("/journal/timetable").body.contains("Осенние каникулы"))

            try await expectEqual(deputy.post("\(year)/days", ["day": "2026-11-20", "works": "3", "reason": "Перенос"]).status, .seeOther)
            try await expect(mother.get("/journal/timetable.json").body.contains("\"number\":2"))
            try await expectEqual(deputy.post("\(year)/days/2026-11-20/end").status, .seeOther)

            // The page comes back with the part unfolded in which something was saved or refused.
            func unfolded(_ page: String) -> [Substring] { page.matches(of: /\sopen>\s*<summary><h2>([^<]+)/).map(\.output.1) }
            let shortened = try await deputy.post("\(year)/short-days/2026-11-20/end").location ?? ""
            try await expectEqual(unfolded(deputy.get(shortened).body), ["Сокращённые дни"])
            try await expectEqual(unfolded(deputy.post("\(year)/short-days", ["short": ""]).body), ["Сокращённые дни"])
            expectEqual(unfolded(first), [])

            // Short lessons on Fridays.
            let bells = ["shift": "1", "weekday": "5", "from-3": "10:00", "to-3": "10:30", "from-4": "10:40", "to-4": "11:10"]
            try await expectEqual(deputy.post("\(year)/bells", bells.merging(["to-3": "9:00"]) { $1 }).status, .unprocessableContent)
            try await expectEqual(deputy.post("\(year)/bells", bells).status, .seeOther)
            let friday = try await mother.get("/journal/timetable").body
            #expect(friday.contains("10:00–10:30") && friday.contains("9:25–10:10"))
            try await expectEqual(deputy.post("\(year)/shifts", ["late": school.schoolClass.text]).status, .seeOther)
            try await expectEqual(school.database.rows("select shift from class_shift", as: Int.self), [2])
            try await expect(deputy.get(year).body.contains("У второй смены ещё нет звонков"))
        }
    }

    @Test("Terms, bells and single days are brought as the lists that a school has; with a wrong row nothing of a list is loaded")
    func lists() async throws {
        try await school.story { [school] client in
            let deputy = try await school.reader(school.director, client)
            let place = "/journal/schools/\(school.school.text)"
            func bring(_ list: String, _ text: String) async throws -> String {
                let answer = try await deputy.post("\(place)/\(list)", [:], file: "file", named: "список.csv", Data(text.utf8))
                return try #require(answer.location, "\(answer.body)")
            }
            func bells() async throws -> [String] {
                try await school.database.rows(
                    """
                    select 'shift 1 lesson ' || number || ' ' || starts_at || ' ' || ends_at from bell
                    union all select 'shift ' || shift || ' lesson ' || number || ' ' || starts_at || ' ' || ends_at from special_bell order by 1
                    """, as: String.self)
            }
            let page = try await deputy.get("\(place)/school-year").body
            for list in ["term-lists", "bell-lists", "day-lists"] { #expect(page.contains("\(place)/\(list)"), "\(list)") }
            let before = try await bells()
            let ringing = try await bring(
                "bell-lists", "Звонки на год;;\nУрок;Время;Смена\n1;8.30 – 9.15;1\n2;9:25-10:10;1\n1;14:00–14:40;2\n")
            try await expect(deputy.get(ringing).body.contains("Загрузить</button>"))
            try await expectEqual(bells(), before)
            _ = try await deputy.post(ringing)
            try await expectEqual(
                bells(),
                [
                    "shift 1 lesson 1 08:30:00 09:15:00", "shift 1 lesson 2 09:25:00 10:10:00", "shift 2 lesson 1 14:00:00 14:40:00",
                ])

            func terms() async throws -> [String] {
                try await school.database.rows("select name || ' ' || ends_on from term order by starts_on", as: String.self)
            }
            let header = "Четверть;Начало;Окончание\n1 четверть;01.09.2026;25.10.2026\n"
            let wrong = "2 четверть;20.10.2026;28.12.2026\n"
            let right = "2 четверть;02.11.2026;28.12.2026\n"
            let known = try await terms()
            let overlapping = try await bring("term-lists", header + wrong)
            let refused = try await deputy.get(overlapping).body
            expect(
                refused.contains("Пересекается с «1 четверть»") && refused.contains("только целиком")
                    && !refused.contains("Загрузить</button>"))
            _ = try await deputy.post(overlapping)
            try await expectEqual(terms(), known)
            _ = try await deputy.post(try await bring("term-lists", header + right))
            try await expectEqual(terms(), ["1 четверть 2026-10-25", "2 четверть 2026-12-28"])

            _ = try await deputy.post(
                try await bring("day-lists", "Дата;Учимся как;Причина\n27.11.2026;выходной;Праздник\n28.11.2026;пятница;Перенос\n"))
            let days = try await school.database.rows(
                "select day::text || coalesce(' ' || works_as, '') from unusual_day order by 1", as: String.self)
            expectEqual(days, ["2026-11-27", "2026-11-28 5"])
        }
    }

    @Test("LS-8: on a short day thirty minutes ring in timetable, diary and at the terminal, and on no other day")
    func shortDay() async throws {
        try await school.story { [school] client in
            let deputy = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let terminal = try await school.terminal(client)
            let year = "/journal/schools/\(school.school.text)/school-year"
            try await expectEqual(deputy.post("\(year)/short-days", ["short": "", "ring": "30"]).status, .unprocessableContent)
            for _ in 1...2 {
                try await expectEqual(deputy.post("\(year)/short-days", ["short": "2026-11-20", "ring": "30"]).status, .seeOther)
            }
            let page = try await deputy.get(year).body
            #expect(page.contains("Уроки по 30 минут") && !page.contains("[["))
            let timetable = try await mother.get("/journal/timetable").body
            for part in ["10:15–10:45", "11:50–12:20", "Уроки по 30 минут", "9:25–10:10"] { #expect(timetable.contains(part), "\(part)") }
            try await expect(mother.get(school.diary + "?week=2026-11-20").body.contains("Уроки по 30 минут, до 12:20"))
            let today = try await terminal.get("/journal/kiosk")
            expect(today.status == .ok && today.body.contains("10:15–10:45") && today.body.contains("Уроки по 30 минут"))
            try await expect(mother.get("/journal/timetable?week=2026-11-23").body.contains("10:30–11:15"))

            // Its bells are bells like others.
            let variant = try #require(try await school.database.rows("select id from bell_variant", as: UUID.self).first)
            try await expect(deputy.get("\(year)?shift=1&variant=\(variant.text)").body.contains("value=\"10:15\""))
            let bells = ["shift": "1", "weekday": "0", "variant": variant.text, "from-3": "10:20", "to-3": "10:50"]
            try await expectEqual(deputy.post("\(year)/bells", bells).status, .seeOther)
            try await expect(terminal.get("/journal/kiosk").body.contains("10:20–10:50"))
            try await expectEqual(deputy.post("\(year)/short-days/2026-11-20/end").status, .seeOther)
            try await expect(terminal.get("/journal/kiosk").body.contains("10:30–11:15"))

            try await expectEqual(deputy.post("\(year)/weeks", ["counted": "2026-11-18", "parity": "1"]).status, .seeOther)
            try await expect(deputy.get(year).body.contains("Идёт 1-я неделя, нечётная."))
        }
    }
}
