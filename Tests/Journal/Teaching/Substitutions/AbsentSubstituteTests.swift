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
@testable import JournalCore

@Suite("A substitute falls ill", .serialized, .database(JournalService.migrations)) struct AbsentSubstituteTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var root: String { "/journal/schools/\(school.school.text)" }

    /// Notes an absence of one day, and gives its page with the fields of its lessons.
    private func absent(_ teacher: UUID, on day: String, _ deputy: Browser) async throws -> (page: String, fields: [String]) {
        let page = try #require(try await deputy.post("\(root)/absent-teachers", ["teacher": teacher.text, "from": day]).location)
        return (page, try await deputy.get(page).body.matches(of: /name="(do-[0-9a-f-]+)"/).map { String($0.output.1) })
    }

    private func teachersOfChanges() async throws -> [[UUID]] {
        try await school.database.rows("select teacher_ids from lesson_change where not is_cancelled order by lesson_id", as: [UUID].self)
    }

    @Test("LS-13: the lessons that she had taken over are to be decided again, and are not among her hours") func again() async throws {
        try await divided.open()
        try await school.serve { [self] client in
            let deputy = try await school.reader(school.director, client)
            let first = try await absent(divided.ivanova, on: "2026-11-25", deputy)
            let field = try #require(first.fields.first)
            try await expectEqual(deputy.post(first.page, [field: "teacher-\(school.stranger.text)"]).status, .seeOther)
            let board = "\(root)/substitutions?day=2026-11-25"
            let hours = "\(root)/substitution-hours?month=2026-11-01"
            try await expect(deputy.get(hours).body.contains("Чужих"))
            try await expect(!deputy.get(board).body.contains(/без замены|нужна замена|замена не назначена/))

            let second = try await absent(school.stranger, on: "2026-11-25", deputy)
            expectEqual(second.fields, [field])
            for page in [first.page, second.page, board] {
                try await expect(deputy.get(page).body.contains("1 урок без замены"), "\(page)")
            }
            try await expect(deputy.get(first.page).body.contains("Чужих тоже отсутствует"))
            try await expect(deputy.get(board).body.contains("Чужих отсутствует"))
            try await expect(!deputy.get(hours).body.contains("Чужих"))
            try await expectEqual(deputy.post(second.page, [field: "teacher-\(divided.ivanova.text)"]).status, .unprocessableContent)
            try await expectEqual(deputy.post(second.page, [field: ""]).status, .seeOther)
            try await expectEqual(teachersOfChanges(), [[school.stranger]], "nothing was decided")

            for _ in 1...2 { try await expectEqual(deputy.post(second.page, [field: "teacher-\(divided.petrova.text)"]).status, .seeOther) }
            try await expectEqual(teachersOfChanges(), [[divided.petrova]])
            try await expect(!deputy.get(board).body.contains(/без замены|нужна замена|замена не назначена/))
        }
    }

    @Test("LS-13: a lesson that she has passed on can be taken back, given to another, and is hers when she returns")
    func passedOn() async throws {
        try await divided.open()
        let role: RoleHeld = RoleHeld(schoolID: school.school, role: .subjectTeacher, classID: nil)
        let rights: RightsChanged = RightsChanged(personID: divided.petrova, version: 2, roles: [role], children: [])
        let director: PersonChanged = PersonChanged(
            personID: school.director, version: 1, name: PersonName(surname: "Зуева", given: "Вера", patronymic: "Львовна"),
            gender: .female, accent: .sea, rosterNumber: "S4", schoolID: school.school, isPupil: false, ended: false)
        try await school.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try Directory.apply([Told(director)], in: tx)
        }
        try await school.serve { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            func send(_ page: String, _ form: [String: String], leaving teacher: UUID?) async throws {
                try await expectEqual(deputy.post(page, form).status, .seeOther)
                try await expectEqual(teachersOfChanges(), teacher.map { [[$0]] } ?? [], "\(form)")
            }
            let day: String = "2026-11-25"
            let (own, fields) = try await absent(divided.ivanova, on: day, deputy)
            let field: String = try #require(fields.first)
            try await send(own, ["substitute": school.stranger.text], leaving: school.stranger)
            let second: String = try await absent(school.stranger, on: day, deputy).page
            for undoing in [["withdrawn": divided.petrova.text], [field: "", "was-" + field: "teacher-\(divided.petrova.text)"]] {
                try await send(second, ["substitute": divided.petrova.text], leaving: divided.petrova)
                try await expect(deputy.plainPage(second).contains("Снять замену"))
                try await send(second, undoing, leaving: school.stranger)
                try await expect(deputy.plainPage(own).contains("1 урок без замены"))
            }
            for next in [school.director, divided.petrova] { try await send(second, [field: "teacher-\(next.text)"], leaving: next) }
            let third: String = try await absent(divided.petrova, on: day, deputy).page
            try await send(third, [field: "teacher-\(school.director.text)"], leaving: school.director)
            for page in [second, third] { try await send(page + "/return", ["back": day], leaving: school.stranger) }
            try await send(own + "/return", ["back": day], leaving: nil)
        }
    }

    @Test("LS-13: an assigned lesson is paid only once it has begun and is recorded; the register names its reason")
    func held() async throws {
        struct Hours: Decodable {
            struct Given: Decodable, Equatable {
                let all: Int
                let assigned: Int
            }
            let given: [Given]
        }
        try await divided.open()
        let hours = "\(root)/substitution-hours.json?month=2026-11-01"
        let lesson: UUID = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-25")), number: 2)
            .lessonID
        try await school.serve { [self] client in
            let deputy = try await school.reader(school.director, client)
            for day in ["2026-11-25", "2026-11-27"] {
                let away = try await absent(divided.ivanova, on: day, deputy)
                _ = try await deputy.post(
                    away.page, [try #require(away.fields.first): "teacher-\(school.stranger.text)"])
                try await expectEqual(deputy.post(away.page + "/reason", ["reason": "sickLeave"]).status, .seeOther)
            }
            let substitute = try await school.reader(school.stranger, client)
            try await expectEqual(
                substitute.post("/journal/lessons/\(lesson.text)", ["topic": "Корень"]).status, .seeOther)
            let before = try JSONDecoder().decode(Hours.self, from: try await deputy.bytes(hours))
            expectEqual(before.given, [.init(all: 0, assigned: 2)])
        }
        try await school.serve(at: School.noon + 8 * 86_400) { [self] client in
            let deputy = try await school.reader(school.director, client)
            let after = try JSONDecoder().decode(Hours.self, from: try await deputy.bytes(hours))
            expectEqual(after.given, [.init(all: 1, assigned: 1)])
            let file = try await deputy.bytes("\(root)/substitution-register.pdf?month=2026-11-01")
            let printed: String = try await PrintedText.pages(of: file).joined()
            for words in ["Журнал замещённых уроков", "25.11.2026", "«Б»", "больничный", "Чужих", "записан"] {
                #expect(printed.contains(words), "\(words)")
            }
        }
    }

    @Test("LS-13: a group that had joined hers follows her substitute, and is undecided again when her lesson is cancelled")
    func joined() async throws {
        try await divided.open()
        // Only somebody with a teaching role can be noted as absent.
        let role = RoleHeld(schoolID: school.school, role: .subjectTeacher, classID: nil)
        let rights = RightsChanged(personID: divided.petrova, version: 2, roles: [role], children: [])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        try await school.serve { [self] client in
            let deputy = try await school.reader(school.director, client)
            let first = try await absent(divided.ivanova, on: "2026-11-24", deputy)
            let together = try #require(try await deputy.get(first.page).body.firstMatch(of: /value="(together-[0-9a-f-]+)"/)?.output.1)
            _ = try await deputy.post(first.page, [try #require(first.fields.first): String(together)])
            let second = try await absent(divided.petrova, on: "2026-11-24", deputy)
            let field = try #require(second.fields.first)
            expectEqual(second.fields.count, 1)
            try await expect(deputy.get(first.page).body.contains("1 урок без замены"))
            try await expectEqual(deputy.post(second.page, [field: "teacher-\(school.stranger.text)"]).status, .seeOther)
            try await expectEqual(teachersOfChanges(), [[school.stranger], [school.stranger]])
            try await expect(!deputy.get(first.page).body.contains("1 урок без замены"))
            try await expectEqual(deputy.post(second.page, [field: "cancelled"]).status, .seeOther)
            try await expectEqual(teachersOfChanges(), [])
            try await expect(deputy.get(first.page).body.contains("1 урок без замены"))
        }
    }

    @Test("LS-13: a lesson that was moved to the day of her absence is undecided, and stays there with its substitute")
    func moved() async throws {
        try await divided.open()
        try await school.serve { [self] client in
            let deputy = try await school.reader(school.director, client)
            let lesson = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-25")), number: 2).lessonID
            let move = ["subject": "Биология", "teacher": divided.ivanova.text, "day": "2026-11-26", "number": "3", "room": "12"]
            try await expectEqual(deputy.post("\(root)/substitutions/2026-11-25/\(lesson.text)", move).status, .seeOther)
            let ill = try await absent(divided.ivanova, on: "2026-11-26", deputy)
            try await expect(deputy.get(ill.page).body.contains("1 урок без замены"))
            _ = try await deputy.post(ill.page, [try #require(ill.fields.first): "teacher-\(school.stranger.text)"])
            try await expectEqual(ShownTimetable.read(deputy, "?week=2026-11-23").lessons(on: "26"), ["3 Биология И. П. Чужих · 12"])
        }
    }
}
