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

@Suite("A number after «оп»", .serialized, .database(JournalService.migrations)) struct TypedLatenessTests {
    private struct Lesson: Decodable {
        struct Cell: Decodable {
            let pupil: UUID
            let text: String
        }

        let cells: [Cell]
    }

    private let school: School = School()
    private var field: String { "cell-\(school.masha.text)" }

    private func stored(_ teacher: Browser) async throws -> String? {
        let body = try await teacher.get(school.lesson + "/keypad.json?cells=1").body
        return try JSONDecoder().decode(Lesson.self, from: Data(body.utf8)).cells.first { $0.pupil == school.masha }?.text
    }

    @Test("minutes and marks are read in every clear spelling") func spellings() throws {
        let meant = [
            "оп 5 мин": "оп 5 мин", "оп 5мин": "оп 5 мин", "оп 3 минуты": "оп 3 мин", "ОП 2 м.": "оп 2 мин", "jg 5 vby": "оп 5 мин",
            "оп 1": "оп 1 мин", "оп 10 мин": "оп 10", "оп10": "оп 10", "оп 5 4": "оп 5 мин 4", "оп 5 мин 4-": "оп 5 мин 4-",
            "оп, 5": "оп 5", "оп,4": "оп 4", "оп 5-": "оп 5-", "оп 4/3": "оп 4/3",
        ]
        for (typed, text) in meant {
            try expectEqual(CellEntry(typed).text, text, "\(typed)")
            try expectEqual(CellEntry(text), CellEntry(typed), "\(typed)")
            expectNil(TypedLateness(CellEntry.words(of: typed), by: AssessmentRules())?.meanings)
        }
        for typed in ["оп 0", "оп 91 мин", "оп мин"] { #expect(throws: CellEntry.Refused.self) { try CellEntry(typed) } }
    }

    @Test("the lesson's form saves nothing until the teacher has said which she means") func form() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            for typed in ["оп 2", "оп 5", "оп5", "оп 3 пробки"] {
                let refused = try await teacher.post(school.lesson, [field: typed])
                expectEqual(refused.status, .unprocessableContent)
                #expect(refused.body.contains("Это минуты или оценка?"), "\(typed)")
            }
            try await expectEqual(stored(teacher) ?? "", "")
            _ = try await teacher.post(school.lesson, [field: "оп, 5"])
            _ = try await teacher.post(school.lesson, [field: "оп 5 у доски", "was-\(school.masha.text)": "оп 5"])
            try await expectEqual(stored(teacher), "оп 5 у доски")
        }
    }

    @Test("the table offers both meanings, and a press that has waited offline keeps its mark") func presses() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            let press = ["key": "typed", "pupil": school.masha.text, "work": "1", field: "оп 5"]
            let asked = try await teacher.post(
                school.lesson + "/keypad", press.merging(["literal": "1"]) { $1 }, accept: "application/json")
            for button in ["Опоздание на 5 мин", "Опоздание и оценка 5"] { #expect(asked.body.contains(button)) }
            try await expectEqual(stored(teacher) ?? "", "")
            _ = try await teacher.post(school.lesson + "/keypad", press)
            try await expectEqual(stored(teacher), "оп 5")
        }
    }
}
