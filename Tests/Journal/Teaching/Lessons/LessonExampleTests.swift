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

/// 7Б of 28 pupils, as the rules of lessons and their changes describe it.
@Suite("Examples of lessons", .serialized, .database(JournalService.migrations)) struct LessonExampleTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var root: String { "/journal/schools/\(school.school.text)" }

    /// Pupils who came to the class after it was divided.
    private func enrol(_ count: Int) async throws -> [UUID] {
        let people = (0..<count).map { _ in UUID.v7() }
        try await school.database.transaction { [school] tx in
            try Directory.apply(people.enumerated().map { Told(school.pupil($1, $0 + 10)) }, in: tx)
        }
        return people
    }

    private func place(_ places: [UUID: UUID?], from day: Day) async throws {
        let placing = PlacePupils(
            schoolClass: school.schoolClass, subject: DividedClass.english, places: places, teachers: [:], from: day)
        try await school.database.transaction { tx in try placing.run(in: tx) }
    }

    private func divisions() async throws -> SchoolDivisions {
        try await school.database.read { [school] tx in
            try SchoolDivisions(school.school, on: SchoolZone.moscow.day(of: School.noon), in: tx)
        }
    }

    @Test(
        """
        LS-1, LS-3, LS-4, LS-6, LS-7: 28 pupils have English in groups of 15 and 13 at one hour; who is in none or two is listed; \
        a pupil sees one lesson, the deputy head both; 14 December begins week 16, so there is no informatics
        """)
    func groups() async throws {
        try await divided.open()
        let begin = try #require(DividedClass.begin)
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        let new = try await enrol(26)
        try await expectEqual(divisions().troubles, [school.schoolClass: 26])
        try await place(Dictionary(uniqueKeysWithValues: new.enumerated().map { ($1, $0 < 14 ? first : second) }), from: begin)
        let placed = try await divisions()
        expect([first, second].map { placed.sizes[$0] } == [15, 13] && placed.troubles.isEmpty)
        try await school.database.execute(
            "insert into study_group_member (group_id, person_id, from_on) values (\(second), \(new[0]), \(begin))")
        try await expectEqual(divisions().troubles, [school.schoolClass: 1])

        try await school.serve { [school] client in
            let deputy = try await school.reader(school.director, client)
            try await expect(deputy.get("/journal/classes/\(school.schoolClass.text)/groups").body.contains("В двух группах: "))
            let both = [
                "3 Английский язык 1 группа · А. П. Ветрова · 214", "3 Английский язык 2 группа · И. П. Громова · 310",
            ]
            let ofClass = "?of=class-\(school.schoolClass.text)&week="
            try await expectEqual(ShownTimetable.read(deputy, ofClass + "2026-12-14").lessons(on: "15"), both)
            let before = try await ShownTimetable.read(deputy, ofClass + "2026-12-07").lessons(on: "8")
            expectEqual(before, both + ["4 Информатика И. П. Чужих · 12"])
            for (pupil, lesson) in [(school.egor, both[0]), (school.masha, both[1])] {
                let own = try await school.reader(pupil, client, isPupil: true)
                try await expectEqual(ShownTimetable.read(own, "?week=2026-12-14").lessons(on: "15"), [lesson])
            }
        }
    }

    @Test("LS-2: who changes group keeps his marks; those of both groups are one average, and the last group's teacher sees it")
    func change() async throws {
        try await divided.open()
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        let day = try #require(Day("2026-11-12"))
        try await school.serve { [self, school, divided] client in
            let ivanova = try await school.reader(divided.ivanova, client)
            let petrova = try await school.reader(divided.petrova, client)
            let cell = "cell-\(school.masha.text)"
            func lesson(_ group: UUID, _ day: String) -> String { "/journal/groups/\(group.text)/lessons/\(day)/3" }
            try await expectEqual(petrova.post(lesson(second, "2026-11-10"), ["weight": "1", cell: "5"]).status, .seeOther)
            try await place([school.masha: first], from: day)
            try await expectEqual(ivanova.post(lesson(first, "2026-11-17"), ["weight": "1", cell: "4"]).status, .seeOther)
            let subject = "?subject=\(DividedClass.english.percentEncoded)"
            let own = try await ivanova.get("/journal/groups/\(first.text)/results\(subject)")
            expect(own.status == .ok && own.body.contains("Белова") && own.body.contains("4,50"))
            try await expect(!petrova.get("/journal/groups/\(second.text)/results\(subject)").body.contains("Белова"))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            for (week, mark) in [("2026-11-09", "5"), ("2026-11-16", "4")] {
                let diary = try await mother.get("\(school.diary)?week=\(week)").body
                expect(diary.contains(try Regex("<a class=\"mark\" href=\"[^\"]*\">\(mark)</a>")), "\(week)")
            }
        }
    }

    @Test("One day's changes, each made on its page: what the family reads, and whose journal the lesson stands in")
    func changes() async throws {
        try await divided.open()
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        try await school.serve { [school, root, divided] client in
            let deputy = try await school.reader(school.director, client)
            func lesson(_ day: String, _ number: Int, _ group: UUID? = nil) throws -> String {
                let key = LessonKey(classID: school.schoolClass, day: try #require(Day(day)), number: number, groupID: group)
                return "\(root)/substitutions/\(day)/\(key.lessonID.text)"
            }
            func form(_ teacher: UUID, _ subject: String, _ room: String, _ day: String, _ number: Int) -> [String: String] {
                ["teacher": teacher.text, "subject": subject, "room": room, "day": day, "number": "\(number)"]
            }
            let substitute = school.stranger
            let added = form(school.biologist, "Биология", "12", "2026-11-26", 4).merging([
                "id": UUID.v7().text, "group": school.schoolClass.text,
            ]) { $1 }
            let together = try LessonKey(
                classID: school.schoolClass, day: #require(Day("2026-11-24")), number: 3, groupID: second
            ).lessonID.text
            let joined = form(divided.ivanova, DividedClass.english, "214", "2026-11-24", 3).merging(["together": together]) { $1 }
            let decisions: [(String, [String: String])] = [
                (try lesson("2026-11-24", 3, first), joined), (try lesson("2026-11-24", 4) + "/cancellation", [:]),
                (try lesson("2026-11-25", 2), form(substitute, "Информатика", "12", "2026-11-25", 2)),
                (try lesson("2026-11-27", 3), form(school.biologist, "Биология", "12", "2026-11-26", 3)),
                ("\(root)/substitutions", added),
                (try lesson("2026-11-27", 4), form(substitute, "История", "14", "2026-11-27", 4)),
            ]
            for (address, form) in decisions {
                let saved = try await deputy.post(address, form)
                expectEqual(saved.status, .seeOther, "\(address)")
            }
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let week = try await ShownTimetable.read(mother, "?week=2026-11-23")
            expectEqual(week.changes(on: "24"), ["4 Информатика отменён"])
            expectEqual(week.changes(on: "25"), ["2 Биология→Информатика замена"])
            expectEqual(week.changes(on: "26"), ["3 Биология перенесён с 27 ноября, 3-й урок", "4 Биология дополнительный"])
            expectEqual(week.changes(on: "27"), ["3 Биология перенесён на 26 ноября, 3-й урок", "4 История замена"])
            expectEqual(week.lessons(on: "27").last, "4 История И. П. Чужих · 14")
            let egor = try await ShownTimetable.read(try await school.reader(school.egor, client, isPupil: true), "?week=2026-11-23")
            expectEqual(egor.changes(on: "24").first, "3 Английский язык группы вместе")
            expectEqual(egor.lessons(on: "24").first, "3 Английский язык 1 группа · И. П. Громова · 310")

            // Another subject stands in the journal of whoever teaches it.
            let instead = "/journal/classes/\(school.schoolClass.text)/lessons/2026-11-25/2"
            let written = ["topic": "Таблицы", "weight": "1", "cell-\(school.masha.text)": "5"]
            try await expectEqual(school.reader(school.biologist, client).post(instead, written).status, .notFound)
            try await expectEqual(school.reader(substitute, client).post(instead, written).status, .seeOther)
            try await expectEqual(school.database.rows("select subject from lesson", as: String.self), ["Информатика"])

            // Taken apart again, the group has its own teacher and room.
            let apart = form(divided.petrova, DividedClass.english, "310", "2026-11-24", 3).merging(["together": ""]) { $1 }
            try await expectEqual(deputy.post(try lesson("2026-11-24", 3, first), apart).status, .seeOther)
            let again = try await ShownTimetable.read(try await school.reader(school.egor, client, isPupil: true), "?week=2026-11-23")
            expectEqual(again.lessons(on: "24").first, "3 Английский язык 1 группа · А. П. Ветрова · 214")
        }
    }

    @Test("An absent teacher comes back earlier, and what nobody has held is his again; or later; or was never away")
    func comesBack() async throws {
        try await divided.open()
        try await school.serve { [school, root, divided] client in
            let deputy = try await school.reader(school.director, client)
            let absent = ["teacher": divided.ivanova.text, "from": "2026-11-24", "until": "2026-11-27"]
            let list = try #require(try await deputy.post("\(root)/absent-teachers", absent).location)
            let page = try await deputy.get(list).body
            let fields = page.matches(of: /name="(do-[0-9a-f-]+)"/).map { String($0.output.1) }
            let decisions = Dictionary(uniqueKeysWithValues: fields.map { ($0, "teacher-\(school.stranger.text)") })
            expect(fields.count == 3 && !page.contains("[["))
            try await expectEqual(deputy.post(list, decisions).status, .seeOther)
            let held = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-25")), number: 2).lessonID
            let written = ["weight": "1", "cell-\(school.masha.text)": "5"]
            let substitute = try await school.reader(school.stranger, client)
            try await expectEqual(substitute.post("/journal/lessons/\(held.text)", written).status, .seeOther)

            func state() async throws -> [String] {
                try await school.database.rows(
                    """
                    select held_on::text from lesson_change union all select 'until ' || until_on from absent_teacher order by 1
                    """, as: String.self)
            }
            let wrong = try await deputy.post(list + "/return", ["back": "завтра"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"back-wrong\""))
            try await expectEqual(deputy.post(list + "/return", ["back": "2026-12-01"]).status, .seeOther)
            try await expectEqual(state(), ["2026-11-24", "2026-11-25", "2026-11-27", "until 2026-11-30"])
            for _ in 1...2 { try await expectEqual(deputy.post(list + "/return", ["back": "2026-11-25"]).location, list + "?saved=1") }
            try await expectEqual(state(), ["2026-11-24", "2026-11-25", "until 2026-11-24"])
            for _ in 1...2 { try await expectEqual(deputy.post(list + "/return", ["back": "2026-11-24"]).status, .seeOther) }
            try await expectEqual(state(), ["2026-11-25"])
            try await expectEqual(deputy.get(list).status, .notFound)
        }
    }

    @Test("Old weeks of a pupil who has moved are those of his old class, in the timetable as in the diary")
    func oldClass() async throws {
        try await school.open()
        try await school.grow(["7А"])
        let list = "класс;день;урок;предмет\n7А;вт;2;Химия\n7А;пт;2;Химия\n"
        _ = try await school.take(try FileTimetable(Data(list.utf8)), from: try #require(Day("2026-11-02")))
        let old = try #require(try await school.classes()["7А"])
        let since: Day = try #require(Day("2026-11-18"))
        let moved = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0270000001",
            pupilCode: "I44F2EUE1", since: since, pastClasses: [PastClass(schoolID: school.school, classID: old, until: since - 1)])
        try await school.database.transaction { try Directory.apply([Told(moved)], in: $0) }
        try await school.serve { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let week = try await ShownTimetable.read(mother)
            expect(week.lessons(on: "17") == ["2 Химия "] && week.lessons(on: "18") == ["2 Биология А. П. Ветрова · 12"])
            expect(week.lessons(on: "20").count == 2 && !week.lessons(on: "20").contains("2 Химия "))
        }
    }
}
