import Directory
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

/// What closes by itself, and who opens it. Today is Friday, 20 November 2026.
@Suite("What closes by itself", .serialized, .database(JournalService.migrations)) struct LockTests {
    private let school = School()
    private var rules: String { "/journal/schools/\(school.school.text)/assessment-rules" }
    private static let usual = ["five": "4,5", "four": "3,5", "three": "2,5", "fewestMarks": "3", "mostMissed": "50"]

    @Test("Closing: of seven days on 10 September the lesson of 2 September is shut, that of the third is not") func example() throws {
        let second = try #require(Day("2026-09-02"))
        let third = try #require(Day("2026-09-03"))
        let today = try #require(Day("2026-09-10"))
        #expect(LessonLock.hasAged(second, after: 7, today: today) && !LessonLock.hasAged(third, after: 7, today: today))
    }

    @Test("Closing: an old lesson is shut for its teacher until the deputy head opens it for his class, with a reason and a last day")
    func age() async throws {
        try await school.story { [school, rules] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let mark = ["cell-\(school.masha.text)": "5"]
            func lesson(_ place: String) -> String { school.lesson.replacing("2026-11-20/3", with: place) }
            let opening = "/journal/schools/\(school.school.text)/openings?year=2026&part=1&grade=7"
            let form = ["until": "2026-11-23", "reason": "болел учитель", "class": school.schoolClass.text]
            try await expectEqual(director.post(opening, form).status, .badRequest, "nothing is closed")
            try await expect(director.post(rules, Self.usual.merging(["lessonDays": "0"]) { $1 }).body.contains("id=\"lessonDays-wrong\""))
            try await expectEqual(director.post(rules, Self.usual.merging(["lessonDays": "7"]) { $1 }).status, .seeOther)
            // A form that does not ask about it leaves it as it is.
            try await expectEqual(director.post(rules, Self.usual).status, .seeOther)

            try await expectEqual(teacher.post(lesson("2026-11-13/3"), mark).status, .seeOther)
            let shut = try await teacher.post(lesson("2026-11-11/2"), mark)
            expect(shut.status == .unprocessableContent && shut.body.contains("value=\"5\""))
            let page = try await teacher.get(school.gradebook + School.biology + "&day=2026-11-11&number=2").body
            #expect(page.contains("Урок закрывается через 7 дней") && !page.contains("data-save>"))

            try await expectEqual(director.post(opening, form).status, .seeOther)
            try await expect(director.get("/journal/periods").body.contains("болел учитель"))
            try await expectEqual(teacher.post(lesson("2026-11-11/2"), mark).status, .seeOther)
            try await expectEqual(director.post(rules, Self.usual.merging(["lessonDays": ""]) { $1 }).status, .seeOther)
            try await expectEqual(teacher.post(lesson("2026-11-06/3"), mark).status, .seeOther, "it never closes")
        }
    }

    @Test("Closing: the marks of a period have days of their own in which teachers set them; the deputy head is not bound") func window()
        async throws
    {
        try await school.story { [school, rules] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let results = "/journal/classes/\(school.schoolClass.text)/results"
            let form = ["subject": "Биология", "year": "2026", "part": "1", "cell-\(school.masha.text)": "5 олимпиада"]
            // The period ends on 28 December.
            let around = Self.usual.merging(["resultsBefore": "5", "resultsAfter": "2"]) { $1 }
            try await expectEqual(director.post(rules, around).status, .seeOther)
            let page = try await teacher.get(results + School.biology).body.replacing("\u{A0}", with: " ")
            #expect(page.contains("с 23 декабря по 30 декабря"))
            try await expectEqual(teacher.post(results, form).status, .unprocessableContent)
            try await expectEqual(director.post(results, form).status, .seeOther)
            try await expectEqual(director.post(rules, Self.usual.merging(["resultsBefore": "38"]) { $1 }).status, .seeOther)
            let again = form.merging(["was-cell-\(school.masha.text)": "5 олимпиада", "cell-\(school.masha.text)": "4 пересчёт"]) { $1 }
            try await expectEqual(teacher.post(results, again).status, .seeOther, "20 November is the first day")
        }
    }
}
