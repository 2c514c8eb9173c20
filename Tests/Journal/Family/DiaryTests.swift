import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal

/// What a family reads of homework and absences.
@Suite("The diary", .serialized, .database(JournalService.migrations)) struct DiaryTests {
    private let school = School()

    /// The page as a program reads it.
    private struct Page: Decodable {
        struct Task: Decodable, Equatable {
            let subject: String
            let text: String
        }
        struct Mark: Decodable {
            let value: String
        }
        struct Row: Decodable {
            let mark: Mark?
            let subject: String
            let homework: String
            let due: [Task]
        }
        struct Day: Decodable {
            let date: String
            let lessons: [Row]
            let due: [Task]
        }
        struct Next: Decodable {
            let title: String
            let subjects: [Task]
        }
        let left: [Day]
        let right: [Day]
        let next: Next?

        /// The tasks under a day's biology.
        func biology(_ date: String) -> [String] {
            (left + right).first { $0.date.hasPrefix(date) }?.lessons.first { $0.subject == "Биология" }?.due.map(\.text) ?? []
        }
    }

    @Test("JR-01: homework stands under the next lesson of its subject, or on the day that was named; what is next is seen at one look")
    func homework() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            func read(_ week: String = "") async throws -> Page {
                try JSONDecoder().decode(Page.self, from: Data(try await mother.get(school.diary + ".json" + week).body.utf8))
            }
            // Biology is on Wednesday and Friday; today is Friday, 20 November.
            let wednesday = school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2")
            try await expectEqual(teacher.post(wednesday, ["homework": "§ 12"]).status, .seeOther)
            try await expectEqual(teacher.post(school.lesson, ["homework": "§ 13"]).status, .seeOther)
            var page = try await read()
            expect(page.biology("20") == ["§ 12"] && page.biology("18") == [])
            // The demo's loader reads what was given in the lesson.
            expectEqual((page.left + page.right).flatMap(\.lessons).filter { $0.subject == "Биология" }.map(\.homework), ["§ 12", "§ 13"])
            expectEqual(page.next?.title, "Задано на 25\u{a0}ноября, среда")
            expectEqual(page.next?.subjects.filter { !$0.text.isEmpty }, [.init(subject: "Биология", text: "§ 13")])
            let next = try await read("?week=2026-11-23")
            expect(next.biology("25") == ["§ 13"] && next.biology("27") == [] && next.next == nil)
            try await expectEqual(teacher.post(school.lesson, ["homework": "§ 13", "due": "2026-11-20"]).status, .unprocessableContent)
            try await expectEqual(teacher.post(school.lesson, ["homework": "§ 13", "due": "2026-11-27"]).status, .seeOther)
            try await expectEqual(read("?week=2026-11-23").biology("27"), ["§ 13"])
            // On a Thursday there is no biology: the day itself says what is due.
            try await expectEqual(teacher.post(school.lesson, ["due": "2026-11-26"]).status, .seeOther)
            page = try await read("?week=2026-11-23")
            expectEqual((page.left + page.right).filter { !$0.due.isEmpty }.map(\.date), ["26\u{a0}ноября"])
            try await expect(mother.get(school.diary + "?week=2026-11-23").body.contains("§ 13"))
        }
    }

    @Test("NT-02: a lesson's topic stands in its row, as text")
    func topic() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(!mother.get(school.diary).body.contains("Тема:"))
            try await expectEqual(teacher.post(school.lesson, ["topic": "Клетка <живая>"]).status, .seeOther)
            try await expectEqual(
                mother.get(school.diary).body.components(separatedBy: "Тема: Клетка &lt;живая&gt;").count, 2
            )
        }
    }

    @Test("JR-01: a pupil ticks off what he has done, his parents see it; a task that was changed since is to be done again")
    func ticks() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(teacher.post(school.lesson, ["homework": "§ 13"]).status, .seeOther)
            let lesson = try #require(try await school.database.rows("select id from lesson", as: UUID.self).first)
            let tick = "/journal/children/\(school.masha.text)/homework/\(lesson.text)"
            func boxes(_ reader: Browser) async throws -> [String] {
                try await reader.get(school.diary).body.matches(of: /aria-checked="(\w+)"/).map { String($0.output.1) }
            }
            try await expectEqual(boxes(masha), ["false"])
            try await expectEqual(boxes(mother), [])
            for _ in 1...2 { try await expectEqual(masha.post(tick, ["done": "1", "week": "2026-11-16"]).status, .seeOther) }
            try await expectEqual(boxes(masha), ["true"])
            let read = try await mother.get(school.diary).body
            #expect(read.contains("<del>§ 13</del>") && read.contains(">сделано<"))
            #expect(!read.contains("mark--n"), "nobody was absent")
            let short = "/journal/children/\(school.masha.text)/homework-in-short"
            var days: [String] = []
            for day in 21...27 { days.append(try await mother.get("\(short)?day=2026-11-\(day)").body) }
            expectEqual(days.filter { $0.contains("§ 13") }.map { $0.contains("✓ сделано") }, [true])
            #expect(days.allSatisfy { !$0.contains("<form") })
            try await expect(masha.get("\(short)?day=2026-11-25").body.contains("aria-checked=\"true\""))
            try await expectEqual(masha.post(tick, ["done": "1", "place": "home"]).location, "/notifier/home#set-\(school.masha.text)")
            // Nobody does it for him, and nobody ticks what was not given to him.
            try await expectEqual(mother.post(tick, ["done": "0"]).status, .notFound)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            try await expectEqual(egor.post(tick, ["done": "1"]).status, .notFound)
            let nothing = tick.replacing(lesson.text, with: UUID.v7().text)
            try await expectEqual(masha.post(nothing, ["done": "1"]).status, .notFound)
            try await expectEqual(teacher.post(school.lesson, ["homework": "§ 13 и 14"]).status, .seeOther)
            try await expectEqual(boxes(masha), ["false"])
            try await expectEqual(masha.post(tick, ["done": "1"]).status, .seeOther)
            try await expectEqual(masha.post(tick, ["done": "0"]).status, .seeOther)
            try await expectEqual(boxes(masha), ["false"])
        }
    }

    @Test(
        "JR-01: a mark stays in the diary, once, whatever day the move to another class is dated",
        arguments: ["2026-11-10", "2026-11-16", "2026-11-18", "2026-11-20", "2026-11-21"])
    func markOfFormerClass(firstDay: String) async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let form = ["topic": "Листья", "cell-\(school.masha.text)": "4", "cell-\(school.egor.text)": "5"]
            try await expectEqual(teacher.post(school.lesson, form).status, .seeOther)
            let wednesday = school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2")
            try await expectEqual(teacher.post(wednesday, ["cell-\(school.egor.text)": "3"]).status, .seeOther)
            let (other, since) = (UUID.v7(), try #require(Day(firstDay)))
            let move = PupilChanged(
                personID: school.masha, version: 2, schoolID: school.school, classID: other, accountNumber: "0270000001",
                pupilCode: "I44F2EUE1", since: since,
                pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, from: nil, until: since - 1)])
            try await school.database.transaction { tx in
                try Directory.apply(
                    [Told(ClassChanged(classID: other, schoolID: school.school, version: 1, grade: 7, letter: "А"))], in: tx)
                try Directory.apply([Told(move)], in: tx)
            }
            let page = try JSONDecoder().decode(Page.self, from: Data(try await mother.get(school.diary + ".json").body.utf8))
            let marks = (page.left + page.right).flatMap { day in
                day.lessons.compactMap(\.mark).map { "\(day.date.prefix(2)): \($0.value)" }
            }
            expectEqual(marks, ["20: 4"])
            let notes = try await mother.get(school.diary).body.ranges(of: "в прежнем классе").count
            expectEqual(notes, firstDay <= "2026-11-20" ? 1 : 0)
        }
    }

    @Test("who was late is not shown as absent") func absences() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            for (typed, shown) in [("оп 10", "оп"), ("уп", "у/п"), ("H", "н")] {
                try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": typed]).status, .seeOther)
                let page = try await mother.get(school.diary).body
                for sign in ["оп", "у/п", "н"] {
                    expectEqual(page.contains("<span aria-hidden=\"true\">\(sign)</span>"), sign == shown, "\(typed)")
                }
            }
        }
    }
}
