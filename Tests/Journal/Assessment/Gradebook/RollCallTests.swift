import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal

/// Today is Friday, 20 November 2026, 12:47; biology is on Wednesdays and Fridays.
@Suite("Everybody was there", .serialized, .database(JournalService.migrations)) struct RollCallTests {
    private let school = School()

    @Test("JR-21: one press ends the question who was absent, and changes nothing that is written") func onePress() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let roll = "\(school.lesson)/roll"
            let book = school.gradebook + School.biology + "&day=2026-11-20&number=3"
            try await expect(teacher.get("/journal/gradebook").body.contains("action=\"\(roll)\""))
            try await expect(teacher.get(book).body.contains("Все были"))
            try await expectEqual(school.reader(school.stranger, client).post(roll).status, .notFound)
            try await expectEqual(teacher.post(roll.replacing("2026-11-20", with: "2026-11-27")).status, .conflict)
            try await expectEqual(teacher.post(roll.replacing("/3/", with: "/4/")).status, .notFound, "history is not hers")
            try await expectEqual(school.database.rows("select count(*) from lesson", as: Int.self), [0])

            let answer: String = try #require(try await teacher.post(roll).location)
            try await expectEqual(teacher.post(roll).location, answer)
            let day = try await teacher.get(answer).body
            expect(day.contains("на уроке были все") && day.contains("осталось записать: тему, домашнее задание<") && !day.contains(roll))
            try await expect(!teacher.get(book).body.contains("Все были"))
            try await expectEqual(school.database.rows("select count(*) from attendance", as: Int.self), [0])

            // Pressed on an old page, it leads to the absence that was marked meanwhile.
            try await expectEqual(teacher.post(school.lesson, ["topic": "Листья", "cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expectEqual(teacher.post(roll).location?.contains("/gradebook?subject="), true)
            try await expectEqual(
                school.database.rows("select topic || ' ' || state from lesson, attendance", as: String.self), ["Листья absent"]
            )
        }
    }

    @Test("the teacher's day offers the press only while the lesson's period is open") func closed() async throws {
        let closing = "/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7"
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            try await expect(teacher.get("/journal/gradebook").body.contains("Все были"))
            try await expectEqual(school.reader(school.director, client).post(closing).status, .seeOther)
            let day = try await teacher.get("/journal/gradebook").body
            #expect(day.contains("Биология") && !day.contains("Все были"))
        }
    }
}
