import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November. 7 «Б» has biology on Wednesdays (2) and Fridays (3), and history on Fridays (4), until 28 December.
@Suite("Lessons that move or disappear", .serialized, .database(JournalService.migrations)) struct DisplacementTests {
    private let school: School = School()
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var book: String { "/journal/classes/\(school.schoolClass.text)" }

    private static let biology: [String] = [
        "11-25/2", "11-27/3", "12-02/2", "12-04/3", "12-09/2", "12-11/3", "12-16/2", "12-18/3", "12-23/2", "12-25/3",
    ]

    /// Sends a form that must be accepted, and returns the address to which it leads.
    @discardableResult
    private func send(_ user: Browser, _ address: String, _ fields: [String: String] = [:]) async throws -> String {
        let seen: Browser.Seen = try await user.post(address, fields)
        try #require(seen.status == .seeOther, "\(address) \(fields)")
        return String((seen.location ?? "").prefix { $0 != "?" })
    }

    private func write(_ user: Browser, _ hour: String, _ fields: [String: String]) async throws {
        try await send(user, "\(book)/lessons/2026-\(hour)", fields.merging(["weight": "1"]) { own, _ in own })
    }

    private func announce(_ user: Browser, _ hour: String, _ title: String, in subject: String = "Биология") async throws {
        try await send(user, book + "/control-works", ["subject": subject, "lesson": "2026-\(hour)", "title": title, "reason": "Так надо"])
    }

    /// Returns the address that changes the lesson of an hour such as `11-25/2`, which is held on `day` if it has been moved.
    private func change(_ hour: String, on day: String? = nil) throws -> String {
        let home: Day = try #require(Day("2026-\(hour.prefix(5))"))
        let number: Int = try #require(Int(hour.dropFirst(6)))
        let id: UUID = LessonKey(classID: school.schoolClass, day: home, number: number).lessonID
        return "\(root)/substitutions/2026-\(day ?? String(hour.prefix(5)))/\(id.text)"
    }

    private func suspension(_ first: String, _ last: String) -> [String: String] {
        ["kind": "suspended", "first": "2026-\(first)", "last": "2026-\(last)", "class": school.schoolClass.text]
    }

    /// Imports a timetable of lines such as `wed,2,Биология,S1`, from Monday on.
    private func bring(_ lines: [String]) async throws {
        let text: String = (["class,day,number,subject,teacher,room"] + lines.map { "7Б,\($0),12" }).joined(separator: "\n")
        let monday: Day = try #require(Day("2026-11-23"))
        try await school.database.transaction { [school] tx in
            let following: FollowLessons = try FollowLessons(school: school.school, in: tx)
            _ = try ImportTimetable(table: NamedRows(text: text)).run(school: school.school, from: monday, at: School.noon, in: tx)
            try following.run(at: School.noon, in: tx, outbox: school.outbox)
        }
    }

    private func texts(_ query: SQL) async throws -> [String] { try await school.database.rows(query, as: String.self) }

    private func topics() async throws -> [String] {
        try await texts("select to_char(day, 'MM-DD/') || number || ' ' || topic from lesson where topic is not null order by day, number")
    }

    private func tests() async throws -> [String] {
        try await texts("select to_char(day, 'MM-DD/') || number || ' ' || title from control_work where not ended order by day, number")
    }

    private func dues() async throws -> [String] {
        try await texts(
            """
            select to_char(due_on, 'MM-DD') || ' ' || body from (
                select due_on, homework as body from lesson union all select due_on, body from homework_task) h
            where due_on is not null order by body
            """)
    }

    /// Returns the topics that a teacher finds when she opens the coming lessons of a subject, in their order.
    private func opened(_ subject: String) async throws -> [String] {
        let first: Day = try #require(Day("2026-11-23"))
        return try await school.database.read { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            var found: [String] = []
            for day in first...(first + 40) {
                for slot in timetable.slots(of: school.schoolClass, on: day) where slot.subject == subject {
                    guard let lesson = try WrittenLesson.find(slot.key(in: school.schoolClass, on: day).lessonID, in: tx) else { continue }
                    let isRight: Bool = (lesson.day, lesson.number, lesson.subject) == (day, slot.number, subject)
                    found.append(isRight ? lesson.topic ?? "" : "astray")
                }
            }
            return found
        }
    }

    @Test("LS-15: a cancelled lesson pushes topics on to the first gap and due homework to the next lesson; its return undoes that")
    func cancelled() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await write(head, "11-20/3", ["topic": "Листья", "homework": "Гербарий", "cell-\(school.masha.text)": "5"])
            try await school.database.execute("update lesson set due_on = '2026-11-25'")
            try await send(head, school.lesson + "/homework", ["text": "Доклад", "due": "2026-11-26"])
            try await write(head, "11-25/2", ["topic": "Корни", "homework": "Зарисовать"])
            try await send(head, book + "/lessons/2026-11-25/2/homework", ["text": "Измерить", "due": "2026-11-27"])
            try await write(head, "11-27/3", ["topic": "Стебли"])
            try await write(head, "12-04/3", ["topic": "Цветы"])
            let planned: [String] = try await topics() + dues()
            let lesson: String = try change("11-25/2")
            let page: String = try await head.get(lesson).body
            for text in ["«Корни»", "«Стебли»", "«Гербарий»", "«Измерить»"] { expect(page.contains(text), "\(text)") }
            expect(!page.contains("«Цветы»") && !page.contains("«Доклад»"))

            for _ in 1...2 { try await send(head, lesson + "/cancellation") }
            try await expectEqual(topics(), ["11-20/3 Листья", "11-27/3 Корни", "12-02/2 Стебли", "12-04/3 Цветы"])
            try await expectEqual(dues(), ["11-27 Гербарий", "11-26 Доклад", "12-02 Измерить"])
            try await expect(mother.get(school.diary + "?week=2026-11-30").body.contains("Зарисовать"))
            let told: [String] = try await texts(
                """
                select distinct on (data ->> 'day') (data ->> 'day') || ' ' || coalesce(data ->> 'topic', '')
                from (select convert_from(body, 'UTF8')::jsonb -> 'data' as data from outbox where type = \(LessonRecorded.name)) e
                order by data ->> 'day', (data ->> 'version')::int desc
                """)
            expectEqual(told, ["2026-11-20 Листья", "2026-11-25 ", "2026-11-27 Корни", "2026-12-02 Стебли", "2026-12-04 Цветы"])

            try await send(head, lesson + "/return")
            try await expectEqual(topics() + dues(), planned)
            try await expectEqual(texts("select kind from displaced_record"), [])
        }
    }

    @Test("LS-15: tests swap with their lessons, and a lesson that goes to another day takes its test and due homework along")
    func moved() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await announce(head, "11-27/3", "Клетка")
            try await announce(head, "11-27/4", "Рим", in: "История")
            try await send(head, school.lesson + "/homework", ["text": "Повторить", "due": "2026-11-27"])
            let content: [String: String] = ["teacher": school.biologist.text, "subject": "Биология", "room": "12"]
            try await send(head, change("11-27/3"), content.merging(["day": "2026-11-27", "number": "4", "swap": "yes"]) { $1 })
            try await expectEqual(tests(), ["11-27/3 Рим", "11-27/4 Клетка"])
            try await send(head, change("11-27/3"), content.merging(["day": "2026-11-26", "number": "2"]) { $1 })
            try await expectEqual(tests() + dues(), ["11-26/2 Клетка", "11-27/3 Рим", "11-26 Повторить"])
            try await send(head, change("11-27/4") + "/return")
            try await send(head, change("11-27/3", on: "11-26") + "/return")
            try await expectEqual(tests() + dues(), ["11-27/3 Клетка", "11-27/4 Рим", "11-27 Повторить"])
        }
    }

    @Test("LS-15: a new timetable takes a test to another hour of its day or out of the schedule, and the old one brings it back")
    func newTimetable() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await announce(head, "12-02/2", "Клетка")
            try await announce(head, "12-04/4", "Рим", in: "История")
            try await write(head, "11-25/2", ["topic": "Корни"])
            try await write(head, "11-27/4", ["topic": "Греция"])
            let line: [String] = try await texts("select id::text from timetable_line where weekday = 3")
            let editor: String = try await head.get("\(root)/timetable-lines/\(line.joined())").body
            expect(editor.contains("«Клетка»") && editor.contains("«Корни»") && !editor.contains("«Рим»"))

            try await bring(["wed,2,Музыка,S3", "fri,3,История,S2", "fri,4,Биология,S1"])
            try await expectEqual(tests() + topics(), ["12-04/3 Рим", "11-27/3 Греция", "11-27/4 Корни"])
            try await expectEqual(opened("Биология") + opened("История") + opened("Музыка"), ["Корни", "Греция"])
            try await expectEqual(texts("select subject from lesson_change"), [])
            try await expect(teacher.get("/journal/gradebook").body.contains("Биология: Клетка"))
            let offer: String = try await teacher.get(book + "/control-works" + School.biology).body
            expect(offer.contains("id=\"lost\"") && offer.contains("value=\"Клетка\""))
            expect(offer.contains("value=\"2026-12-11/4\" selected"))

            try await bring(["wed,2,Биология,S1", "fri,3,Биология,S1", "fri,4,История,S2"])
            try await expectEqual(tests() + topics(), ["12-02/2 Клетка", "12-04/4 Рим", "11-25/2 Корни", "11-27/4 Греция"])
            try await expect(!teacher.get("/journal/gradebook").body.contains("Клетка"))
        }
    }

    @Test("LS-15: the editor takes a lesson's topic and test to its new hour, and moves the topic on when the lesson ends")
    func editor() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            func line() async throws -> String {
                let ids: [String] = try await texts("select id::text from timetable_line where weekday = 3 and until_on is null")
                return "\(root)/timetable-lines/\(ids.joined())"
            }
            try await write(head, "11-25/2", ["topic": "Корни"])
            try await announce(head, "12-02/2", "Клетка")
            try await write(head, "12-02/2", ["topic": "Проверка"])
            let edit: [String: String] = [
                "from": "2026-11-23", "weekday": "3", "number": "4", "subject": "Биология", "teacher": school.biologist.text, "room": "12",
            ]
            try await send(head, line(), edit)
            try await expectEqual(tests() + topics(), ["12-02/4 Клетка", "11-25/4 Корни", "12-02/4 Проверка"])
            try await send(head, line() + "/end", ["last": "2026-11-24"])
            try await expectEqual(tests() + opened("Биология"), ["Корни", "Проверка"])
        }
    }

    @Test("LS-15: days at home list what they move; what the teacher has decided meanwhile outlasts their withdrawal")
    func decidedMeanwhile() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await announce(head, "11-27/3", "Клетка")
            try await write(head, "11-27/3", ["topic": "Проверка", "work": "Клетка", "weight": "3"])
            try await send(head, school.lesson + "/homework", ["text": "Повторить", "due": "2026-11-27"])
            let preview: String = try await head.post(root + "/home-periods", suspension("11-23", "11-29")).body
            expect(preview.contains("снимается с графика") && preview.contains("«Повторить»"))
            let period: String = try await send(head, root + "/home-periods", suspension("11-23", "11-29").merging(["sure": "1"]) { $1 })
            try await expectEqual(tests() + dues() + topics(), ["12-02 Повторить", "12-02/2 Проверка"])
            try await expect(head.post(period + "/withdrawal").body.contains("возвращается в график"))

            try await announce(head, "12-09/2", "Клетка")
            try await school.database.execute("update homework_task set due_on = '2026-12-09'")
            try await expect(!head.get(book + "/control-works" + School.biology).body.contains("id=\"lost\""))
            try await send(head, period + "/withdrawal", ["sure": "1"])
            try await expectEqual(tests() + dues(), ["12-09/2 Клетка", "12-09 Повторить"])
        }
    }

    @Test("LS-15: a held lesson keeps its record, and a topic without a lesson left waits with its task until one returns")
    func heldAndWaiting() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await write(head, "11-20/3", ["topic": "Листья"])
            try await send(head, change("11-20/3") + "/cancellation")
            try await write(head, "12-23/2", ["topic": "Корни"])
            try await write(head, "12-25/3", ["topic": "Стебли"])
            try await send(head, book + "/lessons/2026-12-25/3/homework", ["text": "Измерить", "due": "2026-12-28"])
            let asked: [String: String] = suspension("12-23", "12-23")
            try await expect(head.post(root + "/home-periods", asked).body.contains("«Стебли» не осталось урока"))
            let period: String = try await send(head, root + "/home-periods", asked.merging(["sure": "1"]) { $1 })
            try await expectEqual(opened("Биология"), ["Корни"])
            try await school.hearOwnDays()
            try await expectEqual(school.database.read { try ExtraHomework.told("true", in: $0) }.map(\.ended), [true])
            try await send(head, period + "/withdrawal", ["sure": "1"])
            try await school.hearOwnDays()
            try await expectEqual(school.database.read { try ExtraHomework.told("true", in: $0) }.map(\.ended), [false])
            try await expectEqual(topics(), ["11-20/3 Листья", "12-23/2 Корни", "12-25/3 Стебли"])
        }
    }

    @Test("LS-15: a topic that waits for a lesson does not slip into an earlier one that returns")
    func stillWaiting() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            for (hour, topic) in [("11-25/2", "Корни"), ("12-23/2", "Стебли"), ("12-25/3", "Цветы")] {
                try await write(head, hour, ["topic": topic])
            }
            try await bring(["fri,3,Биология,S1", "fri,4,История,S2"])
            let added: [String: String] = [
                "group": school.schoolClass.text, "subject": "Биология", "teacher": school.biologist.text, "day": "2026-11-25",
                "number": "2",
            ]
            try await send(head, root + "/substitutions", added)
            try await expectEqual(opened("Биология"), ["Корни", "Стебли"])
            try await expectEqual(topics(), ["11-25/2 Корни", "12-23/2 Цветы", "12-25/3 Стебли"])
        }
    }

    @Test(
        "LS-15: through any changes topics keep their order and nothing is due or tested without a lesson; withdrawing all restores all",
        arguments: Seeds.of(0..<8 as Range<UInt64>))
    func seeded(seed: UInt64) async throws {
        try await school.story { [self] client in
            var random: SeededGenerator = SeededGenerator(seed: seed)
            let head: Browser = try await school.reader(school.director, client)
            let history: [String] = ["11-27/4", "12-04/4"]
            var written: [String] = []
            for hour in Self.biology where random.chance(65) {
                written.append("Тема \(hour)")
                try await write(head, hour, ["topic": "Тема \(hour)", "homework": "К теме \(hour)"])
            }
            try await write(head, history[0], ["topic": "Греция"])
            try await announce(head, history[1], "Рим", in: "История")
            try await send(head, school.lesson + "/homework", ["text": "Повторить", "due": "2026-11-27"])
            let planned: [String] = try await topics() + dues() + tests()
            let usual: [String] = ["wed,2,Биология,S1", "fri,3,Биология,S1", "fri,4,История,S2"]
            let others: [[String]] = [
                ["wed,2,История,S2", "fri,3,Биология,S1", "fri,4,Биология,S1"], ["wed,3,Биология,S1", "fri,3,История,S2"],
                ["tue,2,Биология,S1", "fri,2,История,S2", "fri,4,Биология,S1"],
            ]
            var undoing: [String] = []
            var open: [String] = (Array(Self.biology.prefix(5)) + history).shuffled(using: &random)
            // Cancellations name lessons of the usual timetable, so they are withdrawn before another one comes.
            for _ in 0...random.below(3) {
                let lesson: String = try change(open.removeLast())
                try await send(head, lesson + "/cancellation")
                undoing.append(lesson + "/return")
                try await check(written, seed)
            }
            for address in undoing.shuffled(using: &random) {
                try await send(head, address)
                try await check(written, seed)
            }
            undoing = []
            for day in ["11-25", "11-27", "12-02", "12-04", "12-09"].shuffled(using: &random).prefix(3) {
                if random.chance(60) { try await bring(others[random.below(others.count)]) }
                undoing.append(try await send(head, root + "/home-periods", suspension(day, day).merging(["sure": "1"]) { $1 }))
                try await check(written, seed)
            }
            for period in undoing.shuffled(using: &random) {
                if random.chance(40) { try await bring(usual) }
                try await send(head, period + "/withdrawal", ["sure": "1"])
                try await check(written, seed)
            }
            try await bring(usual)
            try await expectEqual(topics() + dues() + tests(), planned, "seed \(seed)")
            try await expectEqual(opened("Биология"), written, "seed \(seed)")
        }
    }

    /// Checks what must hold after every change.
    private func check(_ written: [String], _ seed: UInt64) async throws {
        let found: [String] = try await opened("Биология")
        expectEqual(found, Array(written.prefix(found.count)), "seed \(seed)")
        let kept: [String] = try await texts("select topic from lesson where homework = 'К теме' || substr(topic, 5) order by topic")
        expectEqual(kept.sorted(), written, "seed \(seed)")
        try await expectEqual(opened("История"), ["Греция"], "seed \(seed)")
        let timetable: SchoolTimetable = try await school.database.read { [school] in try SchoolTimetable.of(school: school.school, in: $0)
        }
        let needed: [(Day, Int?, String)] = try await school.database.rows(
            "select day, number, subject from control_work where not ended union all select due_on, null, subject from homework_task",
            as: Day.self, Int?.self, String.self)
        for (day, number, subject) in needed {
            let slots: [SchoolTimetable.Slot] = timetable.slots(of: school.schoolClass, on: day).filter { $0.subject == subject }
            expect(slots.contains { number == nil || $0.number == number }, "seed \(seed): \(subject) \(day)")
        }
    }
}
