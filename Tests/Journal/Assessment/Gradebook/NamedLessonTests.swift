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

/// Today is Friday, 20 November 2026. Biology is Wednesday's second lesson and Friday's third, and history Friday's fourth.
/// The director writes in both subjects, as a primary teacher does.
@Suite("Writes that name their lesson", .serialized, .database(JournalService.migrations)) struct NamedLessonTests {
    private typealias Fields = [String: String]

    private struct Lesson {
        let day: String
        let number: Int
        let subject: String
        let id: UUID
    }

    private struct Unsaved: Decodable {
        struct Name: Decodable {
            let name: String
        }

        struct Target: Decodable {
            let id: String
            let address: String
            let isSameDay: Bool
        }

        let names: [Name]
        let targets: [Target]
    }

    private let school: School = School()
    private var substitutions: String { "/journal/schools/\(school.school.text)/substitutions" }

    private func lesson(_ day: String, _ number: Int) throws -> Lesson {
        let key: LessonKey = LessonKey(classID: school.schoolClass, day: try #require(Day(day)), number: number)
        return Lesson(day: day, number: number, subject: number == 4 ? "История" : "Биология", id: key.lessonID)
    }

    private func path(_ lesson: Lesson) -> String { "/journal/classes/\(school.schoolClass.text)/lessons/\(lesson.day)/\(lesson.number)" }

    private func named(_ lesson: Lesson, _ more: Fields) -> Fields {
        more.merging(["lesson-id": lesson.id.text, "lesson-subject": lesson.subject]) { own, _ in own }
    }

    private func cell(_ pupil: UUID) -> String { PressKey.inputs.cells.cell(pupil).name }

    private func move(_ lesson: Lesson, on from: String, to day: String, _ number: Int, by head: Browser) async throws -> Browser.Seen {
        let teacher: UUID = lesson.subject == "История" ? school.classTeacher : school.biologist
        let form: Fields = [
            "teacher": teacher.text, "subject": lesson.subject, "room": "12", "day": day, "number": "\(number)", "swap": "yes",
            "anyway": "yes",
        ]
        return try await head.post("\(substitutions)/\(from)/\(lesson.id.text)", form)
    }

    private func marks() async throws -> [String] {
        try await school.database.rows(
            """
            select l.subject || ' ' || l.day || '/' || l.number || ' ' || m.value from mark m join lesson l on l.id = m.lesson_id
            where not m.ended order by l.day, l.number, m.value
            """, as: String.self)
    }

    @Test(
        "while writes wait lessons move, swap and are cancelled: each mark has its pupil and subject, or is listed",
        arguments: Seeds.of(1...6))
    func waitingWrites(seed: Int) async throws {
        try await school.story { client in
            var random: SeededGenerator = SeededGenerator(seed: seed)
            let head: Browser = try await school.reader(school.director, client)
            let days: [String] = ["2026-11-25", "2026-11-27"]
            let lessons: [Lesson] = try [lesson(days[0], 2), lesson(days[1], 3), lesson(days[1], 4)]
            var waiting: [(lesson: Lesson, pupil: UUID)] = lessons.flatMap { [($0, school.masha), ($0, school.egor)] }.shuffled(
                using: &random)
            var expected: [String] = []
            try await expectEqual(move(lessons[1], on: days[1], to: days[1], 4, by: head).status, .seeOther)
            while let (meant, pupil) = waiting.popLast() {
                let changed: Lesson = try #require(lessons.randomElement(using: &random))
                let known: LessonChange? = try await school.database.read { try LessonChange.find(lesson: changed.id, in: $0) }
                let day: String = known?.held.day.iso ?? changed.day
                // The deputy head's page refuses some of these, such as the cancellation of a lesson with marks.
                switch Int.random(in: 0...3, using: &random) {
                case 0: _ = try await head.post("\(substitutions)/\(day)/\(changed.id.text)/cancellation")
                case 1: _ = try await head.post("\(substitutions)/\(day)/\(changed.id.text)/return")
                default:
                    let goal: String = days[Int.random(in: 0...1, using: &random)]
                    _ = try await move(changed, on: day, to: goal, Int.random(in: 2...4, using: &random), by: head)
                }
                let isLost: Bool = try await school.database.read { try LessonChange.find(lesson: meant.id, in: $0)?.isCancelled == true }
                let mark: String = "\(Int.random(in: 2...5, using: &random))"
                let press: Fields = ["press": UUID.v7().text, "pupil": pupil.text, "ahead": "1"]
                let answer: Browser.Seen
                switch Int.random(in: 0...2, using: &random) {
                case 0: answer = try await head.post(path(meant) + "/keypad", named(meant, press.merging(["key": mark]) { $1 }))
                case 1: answer = try await head.post(path(meant), named(meant, [cell(pupil): mark, "ahead": "1"]))
                default:
                    let typed: String = "key=typed&press=\(UUID.v7().text)&pupil=\(pupil.text)&ahead=1&\(cell(pupil))=\(mark)"
                    answer = try await head.post(path(meant) + "/keypad", named(meant, ["presses": typed]))
                }
                expectEqual(answer.status == .gone, isLost)
                if !isLost { expected.append("\(meant.id.text.lowercased()) \(meant.subject) \(pupil.text.lowercased()) \(mark)") }
            }
            let stored: [String] = try await school.database.rows(
                "select concat_ws(' ', l.id, l.subject, m.person_id, m.value) from mark m join lesson l on l.id = m.lesson_id",
                as: String.self)
            expectEqual(stored.sorted(), expected.sorted())
        }
    }

    @Test("homework, a roll call and a remark follow a swapped lesson, and a request without a name keeps to its path")
    func siblings() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let biology: Lesson = try lesson("2026-11-20", 3)
            try await expectEqual(move(biology, on: biology.day, to: biology.day, 4, by: head).status, .seeOther)
            try await expectEqual(head.post(path(biology) + "/homework", named(biology, ["text": "Гербарий"])).status, .seeOther)
            try await expectEqual(head.post(path(biology) + "/roll", named(biology, [:])).status, .seeOther)
            let remark: Fields = ["text": "Шумела", "lesson": "2026-11-20/3/\(biology.id.text)/Биология"]
            try await expectEqual(head.post("/journal/children/\(school.masha.text)/remarks", remark).status, .seeOther)
            let subjects: SQL = """
                select subject from homework_task union all select subject from lesson where all_present_at is not null
                union all select subject from remark union all select subject from comment
                """
            try await expectEqual(school.database.rows(subjects, as: String.self), ["Биология", "Биология", "Биология"])
            try await expectEqual(head.post(path(biology), [cell(school.masha): "5"]).status, .seeOther)
            try await expectEqual(marks(), ["История 2026-11-20/3 5"])
        }
    }

    @Test("a write whose identifier belongs to another subject is listed with names, and can be put into another lesson")
    func anotherSubject() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let history: Lesson = try lesson("2026-11-20", 4)
            let typed: Fields = named(history, ["lesson-subject": "Биология", cell(school.masha): "4", "topic": "Корень"])
            let page: Browser.Seen = try await teacher.post(path(history), typed)
            expectEqual(page.status, .gone)
            expect(page.body.contains("<b>Белова Маша</b>: 4"))
            expect(page.body.contains("name=\"topic\" value=\"Корень\""))
            try await expectEqual(marks(), [])
            try await expectEqual(teacher.post(path(history), ["lesson-id": history.id.text]).status, .badRequest)
            let stranger: Browser = try await school.reader(school.stranger, client)
            try await expect(!stranger.post(path(history), typed).body.contains("Белова"))

            let press: Fields = named(history, ["lesson-subject": "Биология", "key": "4", "pupil": school.masha.text])
            let answer: Browser.Seen = try await teacher.post(path(history) + "/keypad", press, accept: "application/json")
            let unsaved: Unsaved = try JSONDecoder().decode(Unsaved.self, from: Data(answer.body.utf8))
            expectEqual(unsaved.names.map(\.name), ["Агапов Егор", "Белова Маша"])
            let today: Unsaved.Target = try #require(unsaved.targets.first)
            expect(today.address.contains("2026-11-20/3"))
            expectEqual(unsaved.targets.filter(\.isSameDay).map(\.id), [today.id])
            try await expectEqual(teacher.post(today.address, press.merging(["lesson-id": today.id]) { $1 }).status, .seeOther)
            try await expectEqual(marks(), ["Биология 2026-11-20/3 4"])
        }
    }

    @Test("a column moves to another lesson whole or not at all, and never out of or into a closed one")
    func movedColumn() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let friday: Lesson = try lesson("2026-11-20", 3)
            let wednesday: Lesson = try lesson("2026-11-18", 2)
            func move(_ source: Lesson, to target: Lesson) async throws -> HTTPResponse.Status {
                try await teacher.post(path(source) + "/keypad", named(source, ["key": "move", "to-lesson": target.id.text])).status
            }
            _ = try await teacher.post(path(friday), [cell(school.masha): "н 5", cell(school.egor): "4"])
            _ = try await teacher.post(path(wednesday), [cell(school.masha): "3"])
            let before: [String] = ["Биология 2026-11-18/2 3", "Биология 2026-11-20/3 4", "Биология 2026-11-20/3 5"]
            try await expectEqual(move(friday, to: wednesday), .unprocessableContent)
            try await expectEqual(move(friday, to: lesson("2026-11-20", 4)), .unprocessableContent)
            try await expectEqual(marks(), before)

            _ = try await teacher.post(path(wednesday), [cell(school.masha): ""])
            let after: [String] = ["Биология 2026-11-18/2 4", "Биология 2026-11-18/2 5"]
            for _ in 1...2 { try await expectEqual(move(friday, to: wednesday), .seeOther) }
            try await expectEqual(marks(), after)
            try await expectEqual(
                school.database.rows("select lesson_id from attendance where state = 'absent'", as: UUID.self), [friday.id])

            let head: Browser = try await school.reader(school.director, client)
            let rules: Fields = ["five": "4,5", "four": "3,5", "three": "2,5", "fewestMarks": "3", "mostMissed": "50", "lessonDays": "1"]
            try await expectEqual(head.post("/journal/schools/\(school.school.text)/assessment-rules", rules).status, .seeOther)
            let whole: Fields = ["key": "move", "to-lesson": wednesday.id.text, "with-absences": "1"]
            try await expectEqual(teacher.post(path(friday) + "/keypad", named(friday, whole)).status, .unprocessableContent)
            let refused: Browser.Seen = try await teacher.post(
                path(wednesday) + "/keypad", named(wednesday, ["key": "move", "to-lesson": friday.id.text]))
            expectEqual(refused.status, .unprocessableContent)
            expect(refused.body.contains("закрыт для записей"))
            expect(!refused.body.contains("keypad-question"))
            try await expectEqual(marks(), after)
        }
    }

    @Test("a column moves into the term before, and the table says what has stayed") func otherTerm() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let friday: Lesson = try lesson("2026-11-20", 3)
            let earlier: Lesson = try lesson("2026-11-11", 2)
            try await school.database.transaction { [school] tx in
                let terms: String = "name,starts,ends\n1-я четверть,2026-11-02,2026-11-13\n2-я четверть,2026-11-16,2026-12-28\n"
                _ = try ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: tx)
            }
            _ = try await teacher.post(path(friday), [cell(school.masha): "5"])
            let table: String = try await teacher.get(school.gradebook + School.biology + "&day=2026-11-20&number=3").body
            expect(table.contains("<option value=\"\(earlier.id.text)\""))
            let moved: Browser.Seen = try await teacher.post(
                path(friday) + "/keypad", named(friday, ["key": "move", "to-lesson": earlier.id.text]))
            try await expect(teacher.get(#require(moved.location)).body.contains("Тема и домашнее задание остались"))
            try await expectEqual(marks(), ["Биология 2026-11-11/2 5"])
        }
    }

    @Test("a reloaded page follows its lesson or says that it is cancelled, and a program keeps its status") func reloaded() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let teacher: Browser = try await school.reader(school.biologist, client)
            let stranger: Browser = try await school.reader(school.stranger, client)
            let friday: Lesson = try lesson("2026-11-27", 3)
            let wednesday: Lesson = try lesson("2026-11-18", 2)
            _ = try await teacher.post(path(wednesday), ["topic": "Корень"])
            try await expectEqual(move(friday, on: friday.day, to: friday.day, 4, by: head).status, .seeOther)
            let cancellation: String = "\(substitutions)/\(wednesday.day)/\(wednesday.id.text)/cancellation"
            try await expectEqual(head.post(cancellation, ["anyway": "yes"]).status, .seeOther)
            for (lost, words) in [(friday, "урок перенесён"), (wednesday, "урок отменён")] {
                let table: String = school.gradebook + School.biology + "&day=\(lost.day)&number=\(lost.number)"
                for (address, status) in [(table, HTTPResponse.Status.notFound), (path(lost) + "/keypad", .conflict)] {
                    let page: Browser.Seen = try await teacher.get(address)
                    expectEqual(page.status, .ok, "\(address)")
                    expect(page.body.split(separator: "\n").contains { $0.contains(words) && $0.contains("notice--") }, "\(address)")
                    try await expectEqual(teacher.get(address, accept: "application/json").status, status)
                    try await expectEqual(stranger.get(address).status, .notFound)
                }
            }
            try await expect(teacher.get(school.gradebook + School.biology).body.contains("<small>отменён</small>"))
        }
    }

    @Test("the keypad that a link or a press has opened follows its lesson through a swap") func swappedKeypad() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let friday: Lesson = try lesson("2026-11-20", 3)
            let table: String = try await head.get(school.gradebook + School.biology + "&day=2026-11-20&number=3").body
            let link: Substring = try #require(table.firstMatch(of: /href="([^"]*\/keypad\?[^"]*)"/)).1
            let pressed: Browser.Seen = try await head.post(path(friday) + "/keypad", ["key": "н", "pupil": school.masha.text])
            let addresses: [String] = [String(link).replacing("&amp;", with: "&"), try #require(pressed.location)]
            for address in addresses { try await expect(!head.get(address).body.contains("урок перенесён"), "\(address)") }
            try await expectEqual(move(friday, on: friday.day, to: friday.day, 4, by: head).status, .seeOther)
            for address in addresses {
                let page: String = try await head.get(address).body
                for text in ["data-subject=\"Биология\"", "/2026-11-20/4/keypad", "урок перенесён"] {
                    expect(page.contains(text), "\(address): \(text)")
                }
            }
        }
    }

    @Test("an unsaved mark that meets an occupied cell is told what stands there, and both can stay", arguments: ["typed", "4"])
    func occupied(key: String) async throws {
        struct Asked: Decodable {
            struct Field: Decodable {
                let name: String
                let value: String
            }

            struct Both: Decodable { let fields: [Field] }

            struct Question: Decodable {
                let text: String
                let both: Both
            }

            let question: Question
        }
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let friday: Lesson = try lesson("2026-11-20", 3)
            _ = try await teacher.post(path(friday), [cell(school.masha): "5"])
            var press: Fields = named(friday, ["key": key, "pupil": school.masha.text, "press": UUID.v7().text, "carried": "1"])
            if key == "typed" { press[cell(school.masha)] = "4" }
            let answer: Browser.Seen = try await teacher.post(path(friday) + "/keypad", press, accept: "application/json")
            let question: Asked.Question = try JSONDecoder().decode(Asked.self, from: Data(answer.body.utf8)).question
            expectEqual(question.text, "В этом уроке уже стоит «5».", "the script puts the pupil's name before it")
            try await expect(teacher.post(path(friday) + "/keypad", press).body.contains("В этом уроке уже стоит «5»: Белова Маша."))
            let both: Fields = Dictionary(question.both.fields.map { ($0.name, $0.value) }) { $1 }
            try await expectEqual(teacher.post(path(friday) + "/keypad", both).status, .seeOther)
            try await expectEqual(marks(), ["Биология 2026-11-20/3 4", "Биология 2026-11-20/3 5"])
        }
    }
}
