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

/// Homework with files, and homework for some. Today is Friday, 20 November 2026; the next biology is on Wednesday.
@Suite("Homework with files", .serialized, .database(JournalService.migrations)) struct ExtraHomeworkTests {
    private let school = School()
    private var tasks: String { school.lesson + "/homework" }

    @Test("JR-01: a worksheet for one pupil is in his diary with its file, and in no other") func forSome() async throws {
        try await school.story { [school, tasks] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            let classmate = try await school.reader(school.egor, client, isPupil: true)
            let others = "/journal/children/\(school.egor.text)/diary"
            try await expectEqual(teacher.get(tasks).status, .ok)
            let form = ["once": "1", "text": "Рабочий лист", "pupil": school.masha.text]
            let sheet = Data("Лист о клетке".utf8)
            for _ in 1...2 { try await expectEqual(teacher.post(tasks, form, file: "files", named: "лист.txt", sheet).status, .seeOther) }
            try await expectEqual(school.database.rows("select count(*) from attached_file", as: Int.self), [1], "it is given once")
            try await expect(teacher.get(school.gradebook + School.biology).body.contains("отдельным ученикам (1)"))
            let page = try await mother.get(school.diary).body
            expect(page.contains("Рабочий лист") && page.contains("лист.txt") && page.contains("индивидуальное задание"))
            let file = String(try #require(page.firstMatch(of: /href="([^"]+\/extra-homework\/[^"]+\/files\/[^"]+)"/)?.output.1))
            for reader in [mother, pupil] { try await expectEqual(reader.bytes(file), sheet) }
            let export = try await pupil.get("/journal/kept").body.replacing("\\/", with: "/")
            #expect(export.contains("Рабочий лист") && export.contains("\"\(file)\""))
            try await expect(!classmate.get("/journal/kept").body.contains("Рабочий лист"))
            try await expect(!classmate.get(others).body.contains("Рабочий лист"))
            try await expectEqual(classmate.get(file).status, .notFound)
            try await expectEqual(classmate.get(file.replacing(school.masha.text, with: school.egor.text)).status, .notFound)
            try await expectEqual(school.reader(school.otherMother, client).get(file).status, .notFound)

            let withdrawal = try #require(try await teacher.get(tasks).body.firstMatch(of: /action="([^"]+withdrawal)"/)?.output.1)
            for _ in 1...2 { try await expectEqual(teacher.post(String(withdrawal)).status, .seeOther) }
            try await expect(!mother.get(school.diary).body.contains("Рабочий лист"))
            try await expectEqual(school.database.rows("select count(*) from attached_file", as: Int.self), [0])
            // Others are told once of each, for whom it is and for which day: the Wednesday's lesson.
            let told = try await school.database.rows(
                "select convert_from(body, 'UTF8') from outbox where type = 'journal.homework.changed.v1' order by seq", as: String.self)
            expect(told.count == 2 && told.allSatisfy { $0.contains(school.masha.text) && $0.contains("2026-11-25") })
            expectEqual(told.first?.contains("\"name\":\"лист.txt\""), true)
            expectEqual(told.map { $0.contains("\"ended\":true") }, [false, true])
        }
    }

    @Test("for everybody and for a named day it stands on that day; what is wrong is said beside its field") func forAll() async throws {
        try await school.story { [school, tasks] client in
            let teacher = try await school.reader(school.biologist, client)
            for (form, field) in [(["text": " "], "text"), (["text": "Доклад", "due": "2026-11-20"], "due")] {
                let wrong = try await teacher.post(tasks, form)
                expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"\(field)-wrong\""), "\(field)")
            }
            try await expectEqual(teacher.post(tasks, ["text": "Доклад", "due": "2026-11-27"]).status, .seeOther)
            for pupil in [school.masha, school.egor] {
                let reader = try await school.reader(pupil, client, isPupil: true)
                let diary = "/journal/children/\(pupil.text)/diary"
                try await expect(reader.get(diary + "?week=2026-11-23").body.contains("Доклад"))
                try await expect(!reader.get(diary + "?week=2026-11-16").body.contains("Доклад"))
            }
            try await expectEqual(school.reader(school.stranger, client).get(tasks).status, .notFound)
            try await expectEqual(school.reader(school.mother, client, kids: [school.masha]).get(tasks).status, .notFound)
        }
    }
}
