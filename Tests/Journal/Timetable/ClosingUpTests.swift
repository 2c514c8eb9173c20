import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

/// It is 12:47 on Friday, 20 November. 7 «Б» has biology on Wednesdays (2) and Fridays (3), and history on Fridays (4).
@Suite("Lessons that are added or return", .serialized, .database(JournalService.migrations)) struct ClosingUpTests {
    private let school: School = School()
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var book: String { "/journal/classes/\(school.schoolClass.text)" }

    private static let planned: [String] = ["11-25/2 А", "11-27/3 Б", "12-02/2 В", "12-04/3 Г"]

    /// Sends a form that must be accepted, and returns the address to which it leads.
    @discardableResult
    private func send(_ user: Browser, _ address: String, _ fields: [String: String]) async throws -> String {
        let seen: Browser.Seen = try await user.post(address, fields)
        try #require(seen.status == .seeOther, "\(address) \(fields)")
        return String((seen.location ?? "").prefix { $0 != "?" })
    }

    /// Writes topics such as `11-25/2 А`.
    private func prepare(_ user: Browser, _ topics: [String]) async throws {
        for one in topics {
            try await send(user, "\(book)/lessons/2026-\(one.prefix(7))", ["topic": String(one.dropFirst(8)), "weight": "1"])
        }
    }

    private func announce(_ user: Browser, _ hour: String) async throws {
        try await send(
            user, book + "/control-works", ["subject": "Биология", "lesson": "2026-\(hour)", "title": "Клетка", "reason": "Так надо"])
    }

    /// Suspends a day's lessons, and returns the address that withdraws the period.
    private func suspend(_ user: Browser, _ day: String) async throws -> String {
        let fields: [String: String] = [
            "kind": "suspended", "first": "2026-\(day)", "last": "2026-\(day)", "class": school.schoolClass.text, "sure": "1",
        ]
        return try await send(user, root + "/home-periods", fields) + "/withdrawal"
    }

    /// Returns the editor's fields for a lesson of biology from Monday on.
    private func lesson(weekday: Int, number: Int) -> [String: String] {
        ["from": "2026-11-23", "weekday": "\(weekday)", "number": "\(number)", "subject": "Биология", "teacher": school.biologist.text]
    }

    private func add(_ user: Browser, weekday: Int, number: Int, subject: String = "Биология") async throws {
        let own: [String: String] = ["id": UUID.v7().text, "group": school.schoolClass.text, "subject": subject]
        try await send(user, root + "/timetable-lines", lesson(weekday: weekday, number: number).merging(own) { $1 })
    }

    private func line(weekday: Int, number: Int) async throws -> String {
        let ids: [String] = try await texts("select id::text from timetable_line where weekday = \(weekday) and number = \(number)")
        return "\(root)/timetable-lines/\(ids.joined())"
    }

    private func texts(_ query: SQL) async throws -> [String] { try await school.database.rows(query, as: String.self) }

    private func topics() async throws -> [String] {
        try await texts("select to_char(day, 'MM-DD/') || number || ' ' || topic from lesson where topic is not null order by day, number")
    }

    private func tests() async throws -> [String] {
        try await texts("select to_char(day, 'MM-DD/') || number from control_work where not ended")
    }

    @Test("LS-15: topics move up into an added lesson while a test keeps its day, and go back when that lesson is removed")
    func added() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await prepare(head, Self.planned)
            try await announce(head, "11-27/3")
            try await add(head, weekday: 2, number: 3)
            try await expectEqual(topics() + tests(), ["11-24/3 А", "11-25/2 Б", "11-27/3 В", "12-01/3 Г", "11-27/3"])
            try await prepare(head, ["12-02/2 Д"])
            try await send(head, line(weekday: 2, number: 3) + "/end", ["last": "2026-11-20"])
            try await expectEqual(topics() + tests(), Self.planned + ["12-09/2 Д", "11-27/3"])
        }
    }

    @Test("LS-15: the editor lists what a move to an earlier day displaces, and saves only the list that was seen")
    func movedEarlier() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await prepare(head, Self.planned)
            let friday: String = try await line(weekday: 5, number: 3)
            try await expect(head.get(friday).body.contains("name=\"moves-shown\" value=\"none\""))
            var form: [String: String] = lesson(weekday: 2, number: 3)
            form["moves-shown"] = "none"
            let preview: String = try await head.post(friday, form).body
            expect(preview.contains("Пока ничего не сохранено") && preview.contains("«А» переносится"))
            form["moves-shown"] = String(try #require(preview.firstMatch(of: /name="moves-shown" value="([^"]+)"/)).output.1)
            try await expectEqual(head.post(friday, form.merging(["weekday": "1"]) { $1 }).status, .unprocessableContent)
            try await expectEqual(topics() + texts("select subject from timetable_line where weekday < 3"), Self.planned)
            try await send(head, friday, form)
            try await expectEqual(topics(), ["11-24/3 А", "11-25/2 Б", "12-01/3 В", "12-02/2 Г"])
        }
    }

    @Test("LS-15: a topic that was prepared during days at home moves up behind the others when they are withdrawn")
    func preparedMeanwhile() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await prepare(head, Self.planned)
            let withdrawal: String = try await suspend(head, "11-27")
            try await prepare(head, ["12-11/3 Д"])
            try await send(head, withdrawal, ["sure": "1"])
            try await expectEqual(topics(), Self.planned + ["12-09/2 Д"])
        }
    }

    @Test("LS-15: a test that was planned anew keeps its day, and the topics return through it")
    func testPlannedAnew() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await prepare(head, Self.planned)
            try await announce(head, "11-27/3")
            let withdrawal: String = try await suspend(head, "11-27")
            try await announce(head, "12-02/2")
            try await send(head, withdrawal, ["sure": "1"])
            try await expectEqual(topics() + tests(), Self.planned + ["12-02/2"])
        }
    }

    @Test("JR-01: a second lesson on the day that sets homework does not make it due on that day")
    func secondLesson() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await send(head, book + "/lessons/2026-11-25/2", ["homework": "Гербарий", "weight": "1"])
            try await send(head, book + "/lessons/2026-11-25/2/homework", ["text": "Доклад"])
            try await add(head, weekday: 3, number: 4)
            try await send(head, book + "/lessons/2026-11-25/4", ["homework": "Схема", "weight": "1"])
            try await expectEqual(texts("select told_for::text from homework_task"), ["2026-11-27"])
            let wednesday: Day = try #require(Day("2026-11-25"))
            let due: [[String]] = try await school.database.read { [school] tx in
                let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
                let second: LessonKey = LessonKey(classID: school.schoolClass, day: wednesday, number: 4)
                let friday: LessonKey = LessonKey(classID: school.schoolClass, day: wednesday + 2, number: 3)
                return [
                    try HomeworkForLesson(second, "Биология", timetable).texts(in: tx) ?? [],
                    try HomeworkForLesson(friday, "Биология", timetable).texts(in: tx) ?? [],
                ]
            }
            expectEqual(due, [[], ["Гербарий", "Доклад", "Схема"]])
        }
    }

    @Test("LS-7: a later last day extends a lesson and brings its topics and test back, unless its hour is taken")
    func extended() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await prepare(head, Self.planned)
            try await announce(head, "12-02/2")
            let end: String = try await line(weekday: 3, number: 2) + "/end"
            try await expect(head.post(end, ["last": "2026-11-20", "moves-shown": "none"]).body.contains("Пока ничего не сохранено"))
            try await send(head, end, ["last": "2026-11-20"])
            try await expectEqual(tests(), [])
            for _ in 1...2 { try await send(head, end, ["last": "2026-12-10"]) }
            try await expectEqual(topics() + tests(), Self.planned + ["12-02/2"])

            try await send(head, end, ["last": "2026-11-20"])
            try await add(head, weekday: 3, number: 2, subject: "История")
            try await expect(head.post(end, ["last": "2026-12-10"]).body.contains("Продлить урок до этого дня нельзя"))
            try await expectEqual(texts("select until_on::text from timetable_line where until_on is not null"), ["2026-11-20"])
        }
    }

    @Test("LS-15: the address of a lesson that the editor has removed explains that and opens another")
    func removedAddress() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await send(head, line(weekday: 3, number: 2) + "/end", ["last": "2026-11-20"])
            let page: Browser.Seen = try await head.get(school.gradebook + School.biology + "&day=2026-11-25&number=2")
            expect(page.status == .ok && page.body.contains("этого урока нет в расписании"))
        }
    }
}
