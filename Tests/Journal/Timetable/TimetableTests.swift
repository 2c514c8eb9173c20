import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

private func day(_ text: String) throws -> Day { try #require(Day(text)) }

@Suite("The week of a timetable") struct WeekTests {
    @Test("LS-7: weeks are counted from the Monday of the week of 1 September, holidays included") func weeks() throws {
        let calendar = SchoolCalendar(terms: [], unusual: [:])
        for (text, week) in [
            ("2026-08-31", 1), ("2026-09-06", 1), ("2026-09-07", 2), ("2026-12-13", 15), ("2026-12-14", 16), ("2027-01-11", 20),
            ("2027-08-31", 1), ("2025-09-01", 1), ("2026-12-28", 18), ("2027-01-01", 18), ("2025-12-29", 18),
        ] {
            expectEqual(calendar.cycleWeek(of: try day(text)), week, "\(text)")
        }
        let odd = try #require(WeekMask("10"))
        #expect(!odd.holds(inWeek: 16) && odd.holds(inWeek: 15))
        let even = try #require(WeekMask("01"))
        #expect(odd.meets(.everyWeek) && !odd.meets(even))
        expect(WeekMask("11") == .everyWeek && WeekMask("00") == nil && WeekMask("") == nil && WeekMask("12") == nil)
    }

    @Test("JR-14: holidays lie between the terms and after the last one; single days off stand among them") func holidays() throws {
        let calendar = SchoolCalendar(
            terms: [
                .init(name: "1", starts: try day("2026-09-01"), ends: try day("2026-10-25")),
                .init(name: "2", starts: try day("2026-11-02"), ends: try day("2026-12-30")),
            ],
            unusual: [
                try day("2026-11-04"): .init(worksAs: nil, name: "День народного единства"),
                try day("2026-11-07"): .init(worksAs: 1, name: ""),
            ])
        let found = calendar.holidays(inYearWith: try day("2026-12-21"))
        expectEqual(found.map { "\($0.first) \($0.last)" }, ["2026-10-26 2026-11-01", "2026-11-04 2026-11-04", "2026-12-31 2027-08-31"])
        expectEqual(found.map(\.name), [nil, "День народного единства", nil])
    }

    @Test("JR-14: in the summer one reads when it ends, whether the next year is planned or not; the year looked back on is the last")
    func summer() throws {
        func terms(_ days: [(String, String)]) throws -> [SchoolCalendar.Term] {
            try days.map { .init(name: "", starts: try day($0), ends: try day($1)) }
        }
        let over = try terms([("2026-09-01", "2026-12-30"), ("2027-01-11", "2027-05-31")])
        let next = try terms([("2027-08-30", "2027-12-30"), ("2028-01-10", "2028-05-31")])
        for today in try ["2027-07-01", "2027-08-29"].map(day) {
            let unplanned = SchoolCalendar(terms: over, unusual: [:])
            let planned = SchoolCalendar(terms: over + next, unusual: [:])
            expectEqual(
                unplanned.holidays(inYearWith: today).map { "\($0.first) \($0.last)" },
                [
                    "2026-12-31 2027-01-10", "2027-06-01 2027-08-31",
                ])
            expectEqual(
                planned.holidays(inYearWith: today).map { "\($0.first) \($0.last)" },
                [
                    "2027-06-01 2027-08-29", "2027-12-31 2028-01-09", "2028-06-01 2028-08-31",
                ])
            expectEqual([unplanned, planned].map { $0.firstDay(ofYearBegunBy: today).iso }, ["2026-09-01", "2026-09-01"])
        }
        expectEqual(SchoolCalendar(terms: over + next, unusual: [:]).firstDay(ofYearBegunBy: try day("2027-08-30")).iso, "2027-08-30")
    }
}

@Suite("The timetable", .serialized, .database(JournalService.migrations)) struct TimetableTests {
    private let divided = DividedClass()

    private func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await divided.open()
        try await divided.school.serve(tell)
    }

    @Test("On the first days of a term a gradebook opens at its first lesson, later and in the holidays at the last that has been")
    func nearestLesson() async throws {
        try await divided.open()
        let found = try await divided.school.database.transaction { [school = divided.school] tx in
            let terms = try NamedRows(text: "name,starts,ends\n2,2026-11-02,2026-12-30\n3,2027-01-11,2027-03-21\n")
            _ = try ImportTerms(table: terms).run(school: school.school, in: tx)
            let timetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            return try ["2027-01-08", "2027-01-11", "2027-01-18"].map {
                timetable.lesson(of: school.schoolClass, near: try day($0), number: nil) { $0.subject == DividedClass.english }?.key.day.iso
            }
        }
        expectEqual(found, ["2026-12-29", "2027-01-12", "2027-01-12"])
    }

    @Test("A school day that is moved to a Sunday stands in the timetable of its week alone") func sunday() async throws {
        try await story { [school = divided.school] client in
            try await school.database.transaction { tx in
                _ = try ImportCalendar(table: NamedRows(text: "date,works_as,name\n2026-11-22,tue,\n")).run(school: school.school, in: tx)
            }
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let week = try await ShownTimetable.read(mother)
            expectEqual(week.lessons(on: "22"), ["3 Английский язык 2 группа · И. П. Громова · 310"])
            let next = try await ShownTimetable.read(mother, "?week=2026-11-23")
            expectEqual((next.left + next.right).count, 5)
        }
    }

    @Test("7Б has English in two groups at one hour: a pupil sees his own, the deputy head both; informatics is in odd weeks")
    func groups() async throws {
        try await story { [school = divided.school] client in
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            for family in [masha, mother] {
                try await expectEqual(ShownTimetable.read(family).lessons(on: "17"), ["3 Английский язык 2 группа · И. П. Громова · 310"])
            }
            let all = [
                "3 Английский язык 1 группа · А. П. Ветрова · 214", "3 Английский язык 2 группа · И. П. Громова · 310",
            ]
            let ofClass = "?of=class-\(school.schoolClass.text)"
            try await expectEqual(ShownTimetable.read(director, ofClass).lessons(on: "17"), all)
            let odd = try await ShownTimetable.read(director, ofClass + "&week=2026-11-23")
            expectEqual(odd.lessons(on: "24"), all + ["4 Информатика И. П. Чужих · 12"])
            // JR-13: any class, teacher and room, for families too; the time stands beside.
            try await expectEqual(ShownTimetable.read(mother, ofClass).lessons(on: "17"), all)
            let room = try await ShownTimetable.read(mother, "?of=room-310")
            expectEqual(room.lessons(on: "17"), ["3 Английский язык 7 «Б» · 2 группа · И. П. Громова"])
            let teacher = try await ShownTimetable.read(mother, "?of=teacher-\(school.biologist.text)")
            expect(teacher.lessons(on: "17") == ["3 Английский язык 7 «Б» · 1 группа · 214"] && teacher.name.contains("Ветрова"))
            #expect(teacher.left.flatMap(\.lessons).map(\.time).contains("10:30–11:15"))
            let html = try await mother.get("/journal/timetable")
            for part in ["Даты каникул", "Напечатать", "<optgroup label=\"Учителя\">", "Маша"] {
                #expect(html.body.contains(part), "\(part)")
            }
            for wrong in ["[[", "{{"] { #expect(!html.body.contains(wrong)) }
            for nothing in ["class-\(UUID.v7().text)", "teacher-\(UUID.v7().text)", "child-\(school.egor.text)"] {
                try await expectEqual(mother.get("/journal/timetable?of=\(nothing)").status, .notFound, "\(nothing)")
            }
        }
    }

    @Test("A group's teacher writes in his group's journal; its pupils find marks and homework, the others do not")
    func gradebook() async throws {
        try await story { [divided, school = divided.school] client in
            let second = try #require(try await divided.groups()["2 группа"])
            let petrova = try await school.reader(divided.petrova, client)
            let ivanova = try await school.reader(divided.ivanova, client)
            let lesson = "/journal/groups/\(second.text)/lessons/2026-11-17/3"
            let form = ["homework": "Unit 4", "weight": "1", "cell-\(school.masha.text)": "5", "cell-\(school.egor.text)": "2"]
            try await expectEqual(ivanova.post(lesson, form).status, .notFound)
            let saved = try await petrova.post(lesson, form)
            expectEqual(saved.status, .seeOther)
            let book = try await petrova.get(saved.location ?? "")
            expect(book.status == .ok && book.body.contains("Белова") && !book.body.contains("Агапов"))
            try await expectEqual(school.database.rows("select value from mark", as: String.self), ["5"])
            let diary = try await school.reader(school.mother, client, kids: [school.masha]).get(school.diary + "?week=2026-11-23")
            #expect(diary.body.contains("Unit 4"))
            let egor = try await school.reader(school.egor, client, isPupil: true)
                .get("/journal/children/\(school.egor.text)/diary?week=2026-11-23")
            expect(egor.status == .ok && egor.body.contains("Английский язык") && !egor.body.contains("Unit 4"))
            // The class as a whole has no English now.
            try await expect(petrova.get("/journal/gradebook").body.contains("7\u{A0}«Б», 2 группа Английский язык"))
        }
    }

    @Test("A new timetable changes no day before its first, however often one is brought in", arguments: Seeds.of(0..<4 as Range<UInt64>))
    func past(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 40 + seed)
        let school = divided.school
        try await school.open()
        let start = try day("2026-09-01")
        func weeks() async throws -> [Day: [SchoolTimetable.Slot]] {
            let timetable = try await school.database.read { tx in try SchoolTimetable.of(school: school.school, in: tx) }
            return Dictionary(
                uniqueKeysWithValues: (start...(start + 118)).map { ($0, timetable.slots(of: school.schoolClass, on: $0)) })
        }
        var known = try await weeks()
        for _ in 1...12 {
            let first = start + Int.random(in: 0..<118, using: &dice)
            var lines = "class,day,number,subject,teacher,room\n"
            for weekday in ["mon", "tue", "wed", "thu", "fri"] {
                for number in 2...4 where dice.chance(70) {
                    lines +=
                        "7Б,\(weekday),\(number),\(["Алгебра", "Химия"].randomElement(using: &dice) ?? ""),S1,\(Int.random(in: 1...2, using: &dice))\n"
                }
            }
            let list = ImportTimetable(table: try NamedRows(text: lines))
            for _ in 1...2 {
                let report = try await school.database.transaction { tx in
                    try list.run(school: school.school, from: first, at: School.noon, in: tx)
                }
                expectEqual(report.bad, [])
                let now = try await weeks()
                for (day, slots) in now where day < first { expectEqual(slots, known[day] ?? [], "\(day), from \(first)") }
                known = now
            }
        }
        let double = try await school.database.rows(
            """
            select count(*) from timetable_line a join timetable_line b on a.group_id = b.group_id and a.weekday = b.weekday
                and a.number = b.number and a.id < b.id
            where coalesce(a.from_on, '-infinity') <= coalesce(b.until_on, 'infinity')
                and coalesce(b.from_on, '-infinity') <= coalesce(a.until_on, 'infinity')
            """, as: Int.self)
        expectEqual(double, [0])
    }
}
