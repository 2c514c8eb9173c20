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

@Suite("Dividing the lessons of a divided class", .serialized, .database(JournalService.migrations)) struct DivideLessonsTests {
    @Test("LS-3: the page offers to divide the lessons; from that day each group has its own, and nothing before it changes")
    func divide() async throws {
        let school = School()
        try await school.story { client in
            let director = try await school.reader(school.director, client)
            let biologist = try await school.reader(school.biologist, client)
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let root = "/journal/classes/\(school.schoolClass.text)"
            try await expectEqual(biologist.post(school.lesson, ["homework": "§ 13", "cell-\(school.masha.text)": "5"]).status, .seeOther)
            let division = ["subject": "Биология", "count": "2", "deal": "bySurname", "from": "2026-09-01"]
            try await expectEqual(director.post("\(root)/divisions", division).status, .seeOther)
            let before = try await masha.get("\(school.diary).json?week=2026-11-16").body
            let offer = try await director.get("\(root)/groups")
            Palace.isWhole(offer)
            for text in ["\(root)/divided-lessons", "среда, урок 2; пятница, урок 3", "value=\"2026-11-21\""] {
                #expect(offer.body.replacing("\u{A0}", with: " ").contains(text), "\(text)")
            }

            let groups = try await school.database.rows("select id from study_group where kind = 'subgroup' order by title", as: UUID.self)
            let first = try #require(groups.first).text
            let second = try #require(groups.last).text
            let form = [
                "subject": "Биология", "from": "2026-11-23", "teacher-\(first)": school.biologist.text,
                "teacher-\(second)": school.stranger.text, "room-\(second)": "31",
            ]
            func send(_ changes: [String: String]) async throws -> Browser.Seen {
                try await director.post("\(root)/divided-lessons", form.merging(changes) { $1 })
            }
            for wrong in [["from": "2026-11-10"], ["from": "2026-11-20"], ["teacher-\(second)": school.mother.text]] {
                try await expectEqual(send(wrong).status, .unprocessableContent, "\(wrong)")
            }
            let clash = try await send(["teacher-\(second)": school.biologist.text])
            expect(clash.status == .unprocessableContent && clash.body.contains("name=\"anyway\"") && clash.body.contains("value=\"31\""))
            try await expect(biologist.post("\(root)/divided-lessons", form).status != .seeOther)
            for _ in 1...2 { try await expectEqual(send([:]).status, .seeOther) }

            try await expect(!director.get("\(root)/groups").body.contains("divided-lessons"))
            try await expectEqual(
                ShownTimetable.read(director, "?week=2026-11-23").lessons(on: "25"),
                [
                    "2 Биология 1 группа · А. П. Ветрова · 12", "2 Биология 2 группа · И. П. Чужих · 31",
                ])
            try await expectEqual(
                ShownTimetable.read(masha, "?week=2026-11-23").lessons(on: "25"), ["2 Биология 2 группа · И. П. Чужих · 31"])
            try await expectEqual(masha.get("\(school.diary).json?week=2026-11-16").body, before)
            try await expect(masha.get("\(school.diary)?week=2026-11-23").body.contains("§ 13"), "the class's last homework is still due")
        }

        let wednesday = try Palace.noon("2026-11-25")
        try await school.database.transaction { try FollowTimetable(school: school.school).run(at: wednesday, in: $0) }
        try await school.serve(at: wednesday) { client in
            let second = try #require(
                try await school.database.rows("select id from study_group where title = '2 группа'", as: UUID.self).first)
            let gradebook = try await school.reader(school.stranger, client).get("/journal/groups/\(second.text)/gradebook")
            expect(gradebook.status == .ok && gradebook.body.contains("Белова") && !gradebook.body.contains("Агапов"))
            let late = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.egor.text)": "4"])
            expectEqual(late.status, .seeOther, "the class's teacher can finish its earlier lessons")
        }
    }
}
