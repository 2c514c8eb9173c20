import Directory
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

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November 2026. The biologist also teaches 7 «А» on Mondays and Thursdays, and 8 «А»; 7 «В» is a colleague's.
@Suite("Homework beside the marks", .serialized, .database(JournalService.migrations)) struct LessonTaskTests {
    private let school: School = School()
    private let parallel: UUID = .v7()
    private let older: UUID = .v7()
    private let colleagues: UUID = .v7()
    private let sheet: Data = Data("Лист о клетке".utf8)
    private var monday: String { "/journal/classes/\(parallel.text)/lessons/2026-11-23/2" }

    private func story(_ tell: @escaping @Sendable (Browser, TestClient) async throws -> Void) async throws {
        try await school.open()
        try await school.database.transaction { tx in
            for (id, grade, letter) in [(parallel, 7, "А"), (older, 8, "А"), (colleagues, 7, "В")] {
                let event = ClassChanged(classID: id, schoolID: school.school, version: 1, grade: grade, letter: letter, ended: false)
                try Directory.apply([Told(event)], in: tx)
            }
            let lines: String = "\n7А,mon,2,Биология,S1,12\n7А,thu,2,Биология,S1,12\n8А,tue,2,Биология,S1,12\n7В,mon,3,Биология,S3,12"
            _ = try ImportTimetable(table: NamedRows(text: School.timetable + lines)).run(school: school.school, at: School.noon, in: tx)
        }
        try await school.serve { client in try await tell(school.reader(school.biologist, client), client) }
    }

    /// Returns what the button sends when the teacher accepts every default.
    private func press(_ teacher: Browser, on day: String = "2026-11-20") async throws -> [String: String] {
        let page: String = try await teacher.plainPage(school.gradebook + School.biology + "&day=" + day)
        return page.components(separatedBy: "<select").dropFirst().reduce(into: ["share": "1"]) { form, select in
            guard let name = select.firstMatch(of: /name="(share-[^"]+)"/)?.output.1 else { return }
            form[String(name)] = String(select.firstMatch(of: /value="([^"]+)" selected/)?.output.1 ?? "")
        }
    }

    /// Returns the day, topic, homework, due day and file names of the other classes' lessons.
    private func others() async throws -> [String] {
        try await school.database.rows(
            """
            select concat_ws(' ', extract(day from day), topic, homework, due_on,
                (select string_agg(name, ' ') from attached_file join attached_content on file_id = id where thing_id = lesson.id))
            from lesson where class_id <> \(school.schoolClass) order by day
            """, as: String.self)
    }

    @Test("the lesson's form takes a file, which the class's families open and nobody else") func file() async throws {
        try await story { teacher, client in
            let refused = try await teacher.post(school.lesson, ["weight": "40"], file: "files", named: "лист.txt", sheet)
            expect(refused.status == .unprocessableContent && refused.body.contains("выберите их ещё раз"))
            for _ in 1...2 { _ = try await teacher.post(school.lesson, ["topic": "Клетка"], file: "files", named: "лист.txt", sheet) }
            try await expectEqual(school.database.rows("select count(*) from attached_file", as: Int.self), [1])
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let diary: String = try await mother.plainPage(school.diary + "?week=2026-11-23")
            #expect(diary.contains("Задание в файле"))
            let link: String = String(try #require(diary.firstMatch(of: /href="([^"]+\/files\/[^"]+)"/)?.output.1))
            try await expectEqual(mother.bytes(link), sheet)
            try await expectEqual(school.reader(school.otherMother, client).get(link).status, .notFound)
            _ = try await teacher.post(school.lesson, ["homework": "§ 5"])
            let told: [String] = try await school.database.rows(
                "select convert_from(body, 'UTF8') from outbox where type = \(LessonRecorded.name) order by seq", as: String.self)
            expectEqual(told.map { $0.contains("лист.txt") }, [false, true, true])
            _ = try await teacher.post(school.lesson, press(teacher))
            let copies: [String] = try await school.database.rows(
                "select thing_id || '/files/' || id from attached_file join lesson_copy on lesson_id = thing_id", as: String.self)
            let foreign: String = "/journal/children/\(school.masha.text)/extra-homework/" + (try #require(copies.first))
            try await expectEqual(mother.get(foreign).status, .notFound)
            _ = try await teacher.post(school.lesson, ["remove-file": String(link.suffix(36))])
            try await expectEqual(mother.get(link).status, .notFound)
        }
    }

    @Test("one press gives the same to a parallel class; it can be repeated, corrected and undone") func share() async throws {
        try await story { teacher, _ in
            let form: [String: String] = try await press(teacher)
            expect(form["share-\(older.text)"] == "" && form["share-\(colleagues.text)"] == nil)
            try await expectEqual(teacher.post(school.lesson, form).status, .unprocessableContent)
            let typed: [String: String] = form.merging(["topic": "Клетка", "homework": "§ 5", "due": "2026-11-27"]) { $1 }
            var events: [Int] = []
            for _ in 1...2 {
                try await expectEqual(teacher.post(school.lesson, typed, file: "files", named: "лист.txt", sheet).status, .seeOther)
                events += try await school.database.rows("select count(*) from outbox", as: Int.self)
            }
            expectEqual(events[0], events[1])
            try await expectEqual(others(), ["23 Клетка § 5 лист.txt"])
            try await expect(teacher.plainPage(school.lesson + "/keypad").contains("Записано: тема, задание на 26 ноября."))
            _ = try await teacher.post(school.lesson, ["homework": "§ 6"])
            try await expect(teacher.plainPage(school.lesson + "/keypad").contains("Чтобы обновить копию"))
            let thursday: [String: String] = try await press(teacher, on: "2026-11-25")
            _ = try await teacher.post(school.lesson, form)
            try await expectEqual(others(), ["23 Клетка § 6 лист.txt"])
            _ = try await teacher.post(school.lesson, thursday)
            try await expectEqual(others(), ["26 Клетка § 6 лист.txt"])
            try await expect(press(teacher, on: "2026-11-25") != thursday)
            for _ in 1...2 { try await expectEqual(teacher.post(school.lesson, ["unshare": parallel.text]).status, .seeOther) }
            try await expectEqual(others(), [])
            let states: [LessonRecorded] = try await school.database.read { [parallel] in
                try LessonRecorded.all(where: "class_id = \(parallel) order by day", in: $0)
            }
            expectEqual(states.map(\.homework), [nil, nil])
            _ = try await teacher.post(monday, ["work": "Контрольная"])
            let versions: [Int64] = try await school.database.rows("select version from lesson where work is not null", as: Int64.self)
            expectEqual(versions, states.prefix(1).map { $0.version + 1 })
            for sent in [form, ["unshare": parallel.text]] { try await expectEqual(teacher.post(school.lesson, sent).status, .seeOther) }
            try await expectEqual(others(), ["23"], "a lesson with something of its own stays recorded")
        }
    }

    @Test("neither a press nor its undoing changes what was written in the other class") func kept() async throws {
        try await story { teacher, _ in
            let form: [String: String] = try await press(teacher).merging(["topic": "Клетка", "homework": "§ 5"]) { $1 }
            _ = try await teacher.post(monday, ["topic": "Корень", "work": "Контрольная"])
            _ = try await teacher.post(school.lesson, form)
            try await expectEqual(others(), ["23 Корень § 5"])
            _ = try await teacher.post(monday, ["homework": "§ 5, 6"])
            for sent in [form, ["unshare": school.schoolClass.text]] {
                let page: String = try await teacher.plainPage(teacher.post(school.lesson, sent).location ?? "")
                #expect(page.contains("остаётся тема «Корень»") && page.contains("остаётся задание «§ 5, 6»"))
                expectEqual(page.contains("Копии этого урока там нет"), sent == form)
            }
            let foreign: UUID = LessonKey(classID: colleagues, day: try #require(Day("2026-11-23")), number: 3).lessonID
            for group in [colleagues, parallel] {
                let refused = try await teacher.post(school.lesson, ["share": "1", "share-\(group.text)": foreign.text, "topic": "Ядро"])
                expect(refused.status == .unprocessableContent && refused.body.contains(">Ядро</textarea>"))
            }
            try await expectEqual(others(), ["23 Корень § 5, 6"])
            try await expectEqual(school.database.rows("select work from lesson where work is not null", as: String.self), ["Контрольная"])
        }
    }

    @Test("HW-1: a task is handed in if it is ticked, and by default on remote days and for a pupil at home") func tick() async throws {
        try await story { teacher, client in
            func ticked(after form: [String: String], at path: String = "") async throws -> [String] {
                try await expectEqual(teacher.post(school.lesson + path, form).status, .seeOther)
                return try await school.database.rows(
                    "select body from \(Assignment.table) a where needs_submission order by body", as: String.self)
            }
            try await expectEqual(ticked(after: ["homework": "1", "hand-in": "yes"]), [], "the school takes no work")
            try await school.database.transaction { try SubmissionSettings(isEnabled: true).save(for: school.school, in: $0) }
            try await expectEqual(ticked(after: ["hand-in": "yes", "was-hand-in": "no"]), ["1"])
            try await expectEqual(ticked(after: ["topic": "Клетка", "was-hand-in": "no"]), ["1"], "an older page leaves the tick")
            try await expectEqual(ticked(after: press(teacher)), ["1", "1"])
            try await expectEqual(ticked(after: ["homework": "не задано", "unshare": parallel.text]), [])
            let head: Browser = try await school.reader(school.director, client)
            try await school.keepAtHome(.taughtAtHome, "2026-11-20", "2026-11-30", pupil: school.masha, by: head)
            try await expectEqual(ticked(after: ["text": "2"], at: "/homework"), [])
            try await expectEqual(ticked(after: ["text": "3", "pupil": school.masha.text], at: "/homework"), ["3"])
            let tasks: [UUID] = try await school.database.rows("select id from homework_task where needs_submission", as: UUID.self)
            try await expect(teacher.plainPage(school.lesson + "/homework").contains("Не принимать в дневнике"))
            try await expectEqual(ticked(after: ["task": tasks.first?.text ?? "", "hand-in": "no"], at: "/homework"), [])
            try await school.keepAtHome(.remote, "2026-11-23", "2026-11-27", by: head)
            try await expect(teacher.plainPage(school.lesson + "/keypad").contains("name=\"hand-in\" value=\"yes\" checked"))
            try await expectEqual(ticked(after: ["homework": "", "plan": "1", "plan-homework": "4"]), ["4"])
            try await expectEqual(ticked(after: press(teacher)), ["4"], "the parallel class is at school")
            try await expectEqual(ticked(after: ["was-hand-in": "yes"]), [])
        }
    }
}
