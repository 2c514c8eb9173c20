import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

private func day(_ text: String) throws -> Day { try #require(Day(text)) }

@Suite("The days on which a class has no timetable") struct RoutineDaysTests {
    @Test("BS-3: a class has a routine exactly on the days without a line, and it is the latest entry's", arguments: 0..<16)
    func exactly(shape: Int) throws {
        let id: UUID = .v7()
        let first: Day = try day("2026-11-02")
        let spans: [(from: Int?, until: Int?)] = [(nil, 2), (5, 9), (8, 12), (16, nil)]
        let lines: [TimetableLine] = spans.indices.filter { shape >> $0 & 1 == 1 }.map { index in
            TimetableLine(
                id: .v7(), group: id, weekday: 1, number: 1, subject: "Труд", rooms: [], teachers: [],
                from: spans[index].from.map { first + $0 }, until: spans[index].until.map { first + $0 })
        }
        let entries: [EnteredRoutine] = [
            EnteredRoutine(classID: id, first: first + 4, weekdays: [1, 6], start: nil),
            EnteredRoutine(classID: id, first: first + 14, weekdays: [2], start: TimeOfDay("08:30")),
        ]
        let routines: [ClassRoutine] = EnteredRoutine.routines(of: id, entries: entries, besides: lines)
        for day in (first - 3)...(first + 20) {
            let weekdays: [Int] = entries.last { $0.first <= day }?.weekdays ?? [1, 2, 3, 4, 5]
            let expected: [[Int]] = lines.contains { $0.holds(on: day) } ? [] : [weekdays]
            expectEqual(routines.filter { $0.holds(on: day) }.map(\.weekdays), expected)
        }
    }
}

/// Today is Friday, 20 November 2026, at 12:47.
@Suite("Classes without a timetable", .serialized, .database(JournalService.migrations)) struct ClassRoutineTests {
    private let school: School = School()
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var form: String { root + "/school-year/class-days" }
    private var ofClass: String { "/journal/classes/\(school.schoolClass.text)" }

    private func story(hasTimetable: Bool = false, _ tell: @escaping @Sendable (Browser) async throws -> Void) async throws {
        try await open(hasTimetable: hasTimetable)
        try await school.serve { [school] client in try await tell(school.reader(school.director, client)) }
    }

    private func open(hasTimetable: Bool = false) async throws {
        try await school.open()
        try await school.database.transaction { [school] tx in
            let changed: SchoolChanged = SchoolChanged(
                schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow",
                modules: [SchoolRecord.withoutGradebook], contacts: [])
            try Directory.apply([Told(changed)], in: tx)
            if !hasTimetable { try tx.execute("delete from timetable_line") }
        }
    }

    private func fields(_ weekday: Int, start: String = "", from: String = "2026-11-09") -> [String: String] {
        ["class": school.schoolClass.text, "weekday": "\(weekday)", "start": start, "from": from]
    }

    private func published() async throws -> SchoolDaysChanged {
        let all: [SchoolDaysChanged] = try await school.database.read { try PublishSchoolDays.page(KeysetPage(limit: 2), in: $0) }
        return try #require(all.first)
    }

    private func presence() async throws -> ClassPresence {
        try await school.database.read { [school] tx in
            guard let record = try Directory.schoolClass(school.schoolClass, in: tx) else { throw Unacceptable("no class") }
            let today: ClassToday = try ClassToday.of(record, on: SchoolZone.moscow.day(of: School.noon), .moscow, in: tx)
            return ClassPresence(record, today.pupils, at: SchoolZone.moscow.timeOfDay(of: School.noon))
        }
    }

    @Test("BS-3: weekdays are stored with dates, published once, and Saturdays reach older readers") func stored() async throws {
        try await story { [self] head in
            for wrong in [["class": UUID.v7().text], ["weekday": "8"], ["weekday": ""], ["start": "утро"], ["from": ""]] {
                try await expectEqual(head.post(form, fields(6).merging(wrong) { $1 }).status, .unprocessableContent)
            }
            for _ in 1...2 { try await expectEqual(head.post(form, fields(6, start: "8:30")).status, .seeOther) }
            let told: SchoolDaysChanged = try await published()
            expectEqual(told.version, 1)
            expectEqual(told.routines?.map(\.weekdays), [[1, 2, 3, 4, 5], [6]])
            expectEqual(told.classDays.first?.days.first, try day("2026-11-14"))
            let learns: [Bool] = try ["2026-11-06", "2026-11-07", "2026-11-13", "2026-11-14"].map {
                SchoolDays(told).isSchoolDay(try day($0), for: school.schoolClass)
            }
            expectEqual(learns, [true, false, false, true])

            _ = try await head.post(form, fields(2, from: "2026-12-07"))
            _ = try await head.post(form, fields(5, from: "2026-11-02"))
            try await expectEqual(published().routines?.map(\.weekdays), [[1, 2, 3, 4, 5], [5], [2]])
            let page: String = try await head.get(form).body
            expect(page.contains(form + "/2026-12-07/end") && !page.contains("[["))
            for first in ["2026-12-07", "2026-11-02"] { _ = try await head.post("\(form)/\(first)/end") }
            try await expectEqual(published().routines?.map(\.weekdays), [[1, 2, 3, 4, 5], [5]])
        }
    }

    @Test("BS-3: a timetable outranks the weekdays until it ends, and a new class is published at once") func timetable() async throws {
        try await story(hasTimetable: true) { [self] head in
            _ = try await head.post(form, fields(6))
            let today: Day = try day("2026-11-20")
            try await expect(SchoolDays(published()).routine(of: school.schoolClass, on: today) == nil)
            let added: UUID = .v7()
            try await school.database.transaction { [school] tx in
                try tx.execute("update timetable_line set until_on = \(today)")
                let changed = ClassChanged(classID: added, schoolID: school.school, version: 1, grade: 1, letter: "А", ended: false)
                try Directory.apply([Told(changed)], in: tx)
                try RepublishHomePeriods.react(toClasses: [added], at: School.noon, in: tx, school.outbox)
            }
            let days: SchoolDays = try await SchoolDays(published())
            expectEqual([today, today + 1].map { days.routine(of: school.schoolClass, on: $0)?.weekdays }, [nil, [6]])
            expectEqual(days.routine(of: added, on: today)?.weekdays, [1, 2, 3, 4, 5])
        }
    }

    @Test("BS-3: a pupil is missing only after an entered start, and counts as ill by a note") func attendance() async throws {
        try await open()
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let classTeacher: Browser = try await school.reader(school.classTeacher, client)
            let entered: Date = School.noon - 4 * 3600
            let passage: PassageRecorded = PassageRecorded(
                passageID: .v7(), personID: school.egor, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: .entered,
                occurredAt: entered, receivedAt: entered, day: try day("2026-11-20"), repaired: false)
            try await school.database.transaction { try WhenSomebodyPasses.remember([passage], in: $0) }
            let round: DiscrepancyRound = DiscrepancyRound(context: JobContext(school.database, school.outbox))
            for (start, missing) in [("", 0), ("13:00", 0), ("8:30", 1)] {
                _ = try await head.post(form, fields(5, start: start))
                let counted: ClassPresence = try await presence()
                expectEqual([counted.here, counted.unheard.count, counted.missing.count], [1, 1 - missing, missing])
                try await round.round(at: School.noon)
                try await expectEqual(school.database.rows("select count(*) from discrepancy", as: Int.self), [missing])
            }
            for (from, until) in [("2026-11-20", "2026-11-20"), ("2026-11-12", "2026-11-14")] {
                let reason: [String: String] = ["pupil": school.masha.text, "reason": "illness", "from": from, "until": until]
                let answer: String = ofClass + "/today?done=recorded&about=\(school.masha.text)"
                try await expectEqual(classTeacher.post(ofClass + "/reasons", reason).location, answer)
            }
            let counted: ClassPresence = try await presence()
            expectEqual([counted.here, counted.excused.count, counted.ill, counted.missing.count], [1, 1, 1, 0])
            // The class learns only on Fridays.
            let missed: String = try await head.get(ofClass + "/missed").body
            expectEqual(missed.matches(of: /<td>(\d*)<\/td>/).map { String($0.output.1) }, ["2", "2", "2", "2"])
        }
    }

    @Test("BS-3: a school with a class and nothing else publishes that the class learns") func withoutTerms() async throws {
        try await story { [self] _ in
            try await school.database.transaction { [school] tx in
                try tx.execute("delete from term")
                try tx.execute("delete from unusual_day")
                try RepublishHomePeriods.react(toClasses: [school.schoolClass], at: School.noon, in: tx, school.outbox)
            }
            try await expect(SchoolDays(published()).learningDay(day("2026-11-20"), of: school.schoolClass).isTaughtWithoutTimetable)
        }
    }

    @Test("BS-3: without bells, a pupil who is seen without a card is present until the day's latest end") func noBells() async throws {
        try await story { [self] head in
            try await school.database.execute("delete from bell")
            var pupil: PupilDay = try await school.database.read { [school] tx in
                guard let record = try Directory.schoolClass(school.schoolClass, in: tx),
                    let first = try ClassToday.of(record, on: SchoolZone.moscow.day(of: School.noon), .moscow, in: tx).pupils.first
                else { throw Unacceptable("no pupil") }
                return first.day
            }
            pupil.seenAt = TimeOfDay("08:40")
            expectEqual([12, 18, 19].map { pupil.sightings.state(at: $0 * 3600).isInside }, [true, true, false])
            let page: String = try await head.get(root + "/today").body
            expect(page.contains("В школе ") && !page.contains("Сегодня пришли") && !page.contains("Кто сегодня пришёл"))
        }
    }

    @Test("BS-3: where a timetable ends within a week, each later day says that it is a school day")
    func timetableEndsWithinWeek() async throws {
        try await open(hasTimetable: true)
        try await school.database.transaction { tx in _ = try tx.execute("update timetable_line set until_on = '2026-11-18'") }
        try await school.serve { [school] client in
            let head: Browser = try await school.reader(school.director, client)
            let page: String = try await head.get("/journal/timetable?of=" + TimetableChoice.schoolClass(school.schoolClass).text).body
            expectEqual(page.components(separatedBy: "<p class=\"muted\">Учебный день").count - 1, 2)
        }
    }

    @Test("BS-2, BS-3: the staff's pages speak neither of marks nor of a day without lessons", arguments: [false, true])
    func pages(hasTimetable: Bool) async throws {
        try await story(hasTimetable: hasTimetable) { [self] head in
            let biologist: String = root + "/teachers/\(school.biologist.text)"
            let paths: [String] = [
                root + "/today", root + "/absent", root + "/needs", biologist, ofClass + "/today",
                "/journal/timetable?of=" + TimetableChoice.schoolClass(school.schoolClass).text,
            ]
            for path in paths {
                let page: Browser.Seen = try await head.get(path)
                expectEqual(page.status, .ok)
                let main: String = page.body.components(separatedBy: "<main").last ?? ""
                // A timetable leaves the biologist free on Monday, Tuesday and Thursday.
                expectEqual(main.components(separatedBy: "уроков нет").count - 1, hasTimetable && path == biologist ? 3 : 0, "\(path)")
                for word in ["оценк", "Журналы", "журналы", "[["] { #expect(!main.contains(word), "\(path): \(word)") }
            }
            try await expectEqual(head.get(root + "/needs").body.contains(form), !hasTimetable)
            let teacher: String = try await head.get(root + "/teachers/\(school.classTeacher.text)").body
            expect(hasTimetable || teacher.contains("расписания пока нет") && !teacher.contains("уроков нет"))
            _ = try await head.post(form, fields(5))
            try await expect(!head.get(root + "/needs").body.contains(form))
        }
    }
}
