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

@Suite("Control works of groups", .serialized, .database(JournalService.migrations)) struct GroupControlWorkTests {
    /// The groups that have one on a day, as the others are told at once.
    private func told(_ school: School, _ day: String) async throws -> [UUID?] {
        try await school.database.rows(
            "select lessons from class_day where class_id = \(school.schoolClass) and day = \(day)::date", as: JSON<[LessonSlot]>.self
        ).flatMap(\.value).filter { $0.work != nil }.map(\.groupID)
    }

    @Test("JR-12: who teaches a part of a class plans for his pupils; the others do not read of it") func plan() async throws {
        let divided = DividedClass()
        let school = divided.school
        try await divided.open()
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        try await school.serve { client in
            let teacher = try await school.reader(divided.ivanova, client)
            let director = try await school.reader(school.director, client)
            let works = "/journal/groups/\(first.text)/control-works"
            let page = try await teacher.get(works)
            expect(page.status == .ok && page.body.contains("1 группа") && !page.body.contains("[["))
            let form = ["subject": DividedClass.english, "lesson": "2026-11-24/3", "title": "Тест «Глаголы»"]
            for _ in 1...2 { try await expectEqual(teacher.post(works, form).status, .seeOther) }
            try await expectEqual(school.database.rows("select group_id from control_work", as: UUID.self), [first])
            try await expectEqual(teacher.post("/journal/groups/\(second.text)/control-works", form).status, .notFound)

            try await expectEqual(told(school, "2026-11-24"), [first])

            for (pupil, isHis) in [(school.egor, true), (school.masha, false)] {
                let own = try await school.reader(pupil, client, isPupil: true).get("/journal/children/\(pupil.text)/results/control-works")
                expect(own.status == .ok && own.body.contains("Глаголы") == isHis)
            }
            let other = try await director.get("/journal/groups/\(second.text)/control-works")
            expect(other.status == .ok && !other.body.contains("Глаголы"))
            let whole = try await director.get("/journal/classes/\(school.schoolClass.text)/control-works")
            #expect(whole.body.contains("Глаголы") && whole.body.contains("1 группа"))
            // In the lesson it is what the marks are for; the other group's has nothing of it.
            let lesson = "/gradebook?subject=\(DividedClass.english.percentEncoded)&day=2026-11-24"
            try await expect(teacher.get("/journal/groups/\(first.text)\(lesson)").body.contains("value=\"Тест «Глаголы»\""))
            try await expect(!director.get("/journal/groups/\(second.text)\(lesson)").body.contains("Глаголы"))

            let withdrawal = try #require(try await teacher.get(works).body.firstMatch(of: /action="([^"]+withdrawal)"/)?.output.1)
            try await expectEqual(teacher.post(String(withdrawal)).status, .seeOther)
            try await expect(told(school, "2026-11-24").isEmpty)
            try await expect(!director.get("/journal/classes/\(school.schoolClass.text)/control-works").body.contains("Глаголы"))
        }
    }
}
