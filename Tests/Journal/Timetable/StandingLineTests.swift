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

@Suite("One lesson of the week", .serialized, .database(JournalService.migrations)) struct StandingLineTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var lines: String { "/journal/schools/\(school.school.text)/timetable-lines" }

    private func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await divided.open()
        try await school.serve(tell)
    }

    /// `4/4 15 2026-11-23–`: weekday, number, rooms, first and last day of what is known of a subject.
    private func stored(_ subject: String) async throws -> [String] {
        try await school.database.rows(
            """
            select weekday || '/' || number || ' ' || array_to_string(rooms, '+') || ' ' || coalesce(from_on::text, '') || '–'
                || coalesce(until_on::text, '')
            from timetable_line where subject = \(subject) order by from_on, weekday, number
            """, as: String.self)
    }

    private func line(_ subject: String) async throws -> UUID {
        let found = try await school.database.rows(
            "select id from timetable_line where subject = \(subject) and until_on is null order by from_on desc limit 1", as: UUID.self)
        return try #require(found.first)
    }

    @Test("LS-7, LS-12: it is otherwise from a day on; what stands in the way is said before, and earlier weeks stay as they were")
    func change() async throws {
        try await story { [self, school, divided, lines] client in
            let deputy = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            // Rooms to choose from are those of today; the week itself is compared.
            func week() async throws -> String {
                let body = try await mother.get("/journal/timetable.json?week=2026-11-16").body
                return body.replacing(/"shelves":.*/, with: "")
            }
            let before = try await week()
            let list = try await deputy.get(lines)
            expect(list.status == .ok && !list.body.contains("[[") && !list.body.contains("{{"))
            let fourthHour = list.body.split(separator: "<tr>").first { $0.hasPrefix(#"<th scope="row">4</th>"#) }
            expect(fourthHour?.contains("<b>История</b>") == true && !list.body.contains("clashing"))
            let history = "\(lines)/\(try await line("История").text)"
            let page = try await deputy.get(history)
            expect(page.status == .ok && page.body.contains("value=\"История\"") && !page.body.contains("[["))

            // On Tuesdays both groups learn English at that hour, one of them with the same teacher.
            var form = [
                "from": "2026-11-23", "weekday": "2", "number": "3", "subject": "История", "teacher": divided.petrova.text, "room": "214",
                "weeks": "1",
            ]
            let clash = try await deputy.post(history, form)
            expect(clash.status == .unprocessableContent && clash.body.contains("name=\"anyway\"") && clash.body.contains("value=\"214\""))
            for reason in ["в это время ведёт урок", "в это время занят", "другой урок"] {
                #expect(clash.body.contains(reason), "\(reason)")
            }
            try await expectEqual(stored("История"), ["5/4 14 2026-09-01–"])

            (form["weekday"], form["number"], form["room"]) = ("4", "4", "15, 16")
            for _ in 1...2 { try await expectEqual(deputy.post(history, form).status, .seeOther) }
            try await expectEqual(stored("История"), ["5/4 14 2026-09-01–2026-11-22", "4/4 15+16 2026-11-23–"])
            try await expectEqual(week(), before)
            try await expect(mother.get("/journal/timetable.json?week=2026-11-23").body.contains("15, 16"))
            // Sent with nothing new it stays one lesson.
            let next = "\(lines)/\(try await line("История").text)"
            try await expectEqual(deputy.post(next, form.merging(["from": "2026-12-07"]) { $1 }).status, .seeOther)
            try await expectEqual(stored("История").count, 2)

            try await expectEqual(deputy.post(next + "/end", ["last": "когда-то"]).status, .unprocessableContent)
            for _ in 1...2 { try await expectEqual(deputy.post(next + "/end", ["last": "2026-12-04"]).status, .seeOther) }
            try await expectEqual(stored("История").last, "4/4 15+16 2026-11-23–2026-12-04")
            let over = try await deputy.post(next, form.merging(["from": "2026-12-07", "room": "1"]) { $1 })
            expect(over.status == .unprocessableContent && over.body.contains("только по 4"))
            for address in [lines, history, next] { try await expectEqual(mother.get(address).status, .notFound) }
        }
    }

    @Test("A new lesson is added once however often the form is sent, for a class or its group, with several teachers and rooms (LS-6)")
    func add() async throws {
        try await story { [self, school, divided, lines] client in
            let deputy = try await school.reader(school.director, client)
            var form = [
                "id": UUID.v7().text, "group": school.schoolClass.text, "from": "2026-11-23", "weekday": "1", "number": "2", "subject": "",
                "teacher": school.stranger.text, "second": school.biologist.text, "room": "20, 21", "weeks": "10",
            ]
            let wrong = try await deputy.post(lines, form)
            expect(
                wrong.status == .unprocessableContent && wrong.body.contains("value=\"20, 21\"")
                    && wrong.body.contains("<details id=\"add\" open>"))
            form["subject"] = "Физика"
            for _ in 1...2 { try await expectEqual(deputy.post(lines, form).status, .seeOther) }
            try await expectEqual(stored("Физика"), ["1/2 20+21 2026-11-23–"])
            let timetable = try await school.database.read { tx in try SchoolTimetable.of(school: school.school, in: tx) }
            // Week 13 is odd.
            let slots = timetable.slots(of: school.schoolClass, on: try #require(Day("2026-11-23")))
            expect(slots.map(\.subject) == ["Физика"] && Set(slots.flatMap(\.teachers)) == [school.stranger, school.biologist])

            let groups = try await divided.groups()
            let first = try #require(groups["1 группа"])
            form.merge(["id": UUID.v7().text, "group": first.text, "weekday": "4"]) { $1 }
            let other = try await deputy.post(lines, form)
            expect(other.status == .unprocessableContent && other.body.contains("изучает предмет «Английский язык»"))
            form["subject"] = "Английский язык"
            try await expectEqual(deputy.post(lines + "?class=\(school.schoolClass.text)", form).status, .seeOther)
            // A lesson 0 is allowed, with a word about it (LS-9).
            form.merge(["id": UUID.v7().text, "number": "0", "weekday": "5"]) { $1 }
            try await expectEqual(deputy.post(lines, form).status, .seeOther)
            try await expect(deputy.get(lines).body.contains("нулевой урок"))
        }
    }

    @Test(
        "However lines are changed and ended, no day before is otherwise, and no hour has the same lesson twice",
        arguments: Seeds.of(0..<4 as Range<UInt64>))
    func past(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 90 + seed)
        try await divided.open()
        let start = DividedClass.begin ?? Day(daysSince1970: 0)
        func weeks() async throws -> [Day: [SchoolTimetable.Slot]] {
            let timetable = try await school.database.read { [school] tx in try SchoolTimetable.of(school: school.school, in: tx) }
            return Dictionary(uniqueKeysWithValues: (start...(start + 118)).map { ($0, timetable.slots(of: school.schoolClass, on: $0)) })
        }
        var known = try await weeks()
        for _ in 1...12 {
            let first = start + Int.random(in: 0..<118, using: &dice)
            let lines = try await school.database.read { [school] tx in try TimetableLine.of(school: school.school, in: tx) }
            guard let line = lines.filter({ $0.until.map { first <= $0 } ?? true }).randomElement(using: &dice) else { continue }
            let isEnd = dice.chance(25)
            let room = "\(Int.random(in: 1...3, using: &dice))"
            for _ in 1...2 {
                try await school.database.transaction { [school] tx in
                    guard let found = try ReviseLine.named(line.id, from: first, school: school.school, in: tx) else { return }
                    if isEnd {
                        try ReviseLine.end(found, after: first - 1, in: tx)
                        return
                    }
                    let isNew = found.from.map { $0 < first } ?? true
                    let wished = TimetableLine(
                        id: isNew ? .derived(from: found.id, "from \(first)") : found.id, group: found.group, weekday: found.weekday,
                        number: found.number, subject: found.subject, rooms: [room], teachers: found.teachers, weeks: found.weeks,
                        from: isNew ? first : found.from, until: found.until)
                    try ReviseLine.change(found, to: wished, school: school.school, in: tx)
                }
            }
            let now = try await weeks()
            for (day, slots) in now {
                if day < first { expectEqual(slots, known[day] ?? [], "\(day), from \(first)") }
                expectEqual(Set(slots.map { "\($0.number) \($0.part?.id.text ?? "")" }).count, slots.count, "\(day)")
            }
            known = now
        }
    }
}
