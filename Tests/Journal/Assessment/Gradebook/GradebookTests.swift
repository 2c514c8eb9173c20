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

/// What two teachers write at the same time, and what is sent twice.
@Suite("One lesson, several people", .serialized, .database(JournalService.migrations)) struct GradebookTests {
    private let school = School()

    private func marks() async throws -> [String] {
        try await school.database.rows("select value from mark where not ended order by value", as: String.self)
    }

    @Test("whoever saves over another's mark or topic sees both and decides; what only one of them touched is nobody's question")
    func twoAtOnce() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            // Both opened the page when nothing was written.
            func form(_ mark: String, topic: String, homework: String = "") -> [String: String] {
                [
                    "was-\(school.masha.text)": "", "cell-\(school.masha.text)": mark, "was-\(school.egor.text)": "",
                    "cell-\(school.egor.text)": "",
                    "was-topic": "", "topic": topic, "was-homework": "", "homework": homework, "was-work": "", "work": "",
                    "was-weight": "1", "weight": "1",
                ]
            }
            try await expectEqual(director.post(school.lesson, form("4", topic: "Листья", homework: "§ 13")).status, .seeOther)
            let asked = try await teacher.post(school.lesson, form("5", topic: "Корни"))
            expectEqual(asked.status, .conflict)
            for text in [
                "«4»", "«5»", "«Листья»", "«Корни»", "Белова", "name=\"take-topic\"", "name=\"take-cell-\(school.masha.text)\"",
                "value=\"§ 13\"",
            ] {
                #expect(asked.body.contains(text), "\(text)")
            }
            #expect(!asked.body.contains("take-homework") && !asked.body.contains("take-cell-\(school.egor.text)"))
            try await expectEqual(marks(), ["4"])
            // The page that asks says what stands there now; he keeps his mark and the other's topic.
            var decided = form("5", topic: "Корни", homework: "§ 13")
            decided["was-\(school.masha.text)"] = "4"
            decided["was-topic"] = "Листья"
            decided["was-homework"] = "§ 13"
            for (name, choice) in [("take-cell-\(school.masha.text)", ""), ("take-topic", "")] { decided[name] = choice }
            try await expectEqual(teacher.post(school.lesson, decided).status, .conflict, "no choice is no decision")
            decided["take-cell-\(school.masha.text)"] = "mine"
            decided["take-topic"] = "theirs"
            try await expectEqual(teacher.post(school.lesson, decided).status, .seeOther)
            try await expectEqual(marks(), ["5"])
            let lesson = try await school.database.rows("select topic || '/' || homework from lesson", as: String.self)
            expectEqual(lesson, ["Листья/§ 13"])
        }
    }

    @Test("two who save at the same moment come one after the other: one of them is asked") func sameMoment() async throws {
        try await school.story { [school] client in
            let people = [try await school.reader(school.biologist, client), try await school.reader(school.director, client)]
            for round in 2...5 {
                let before = try await school.database.rows("select value from mark where not ended", as: String.self).first ?? ""
                let statuses = try await withThrowingTaskGroup(of: HTTPResponse.Status.self) { group in
                    for (index, person) in people.enumerated() {
                        let mark = ["5", "4", "3", "2"].filter { $0 != before }[(round + index) % 3]
                        group.addTask {
                            try await person.post(school.lesson, ["was-\(school.masha.text)": before, "cell-\(school.masha.text)": mark])
                                .status
                        }
                    }
                    return try await group.reduce(into: []) { $0.append($1) }
                }
                expectEqual(Set(statuses), [.seeOther, .conflict], "\(statuses)")
            }
        }
    }

    @Test("a remark is corrected and taken back by its author, who finds the way back to the lesson") func correcting() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            let lesson = "2026-11-20/3"
            let page = try await teacher.get(school.remarks + "?lesson=" + lesson)
            expect(page.status == .ok && page.body.contains("/gradebook?subject=") && page.body.contains("day=2026-11-20"))
            let written = try await teacher.post(school.remarks, ["text": "Забыла форму", "for": "parents", "lesson": lesson])
            expectEqual(written.location?.contains("lesson=2026-11-20%2F3"), true)
            try await expect(teacher.get(written.location ?? "").body.contains("Записано."))
            let id = try await school.database.rows("select id from remark where subject = 'Биология'", as: UUID.self)[0]
            let own = school.remarks + "/" + id.text
            try await expect(teacher.get(school.remarks + "?correct=\(id.text)").body.contains("action=\"\(own)\""))
            for path in [own, own + "/withdrawal"] { try await expectEqual(classTeacher.post(path, ["text": "чужое"]).status, .notFound) }
            try await expectEqual(teacher.post(own, ["text": " "]).status, .unprocessableContent)
            try await expectEqual(teacher.post(own, ["text": "Забыла тетрадь"]).status, .seeOther)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let corrected = try await mother.get(school.diary).body
            #expect(corrected.contains("Забыла тетрадь") && !corrected.contains("Забыла форму"))
            try await expectEqual(teacher.post(own + "/withdrawal", [:]).status, .seeOther)
            try await expect(!mother.get(school.diary).body.contains("Забыла"))
            try await expectEqual(teacher.post(own, ["text": "снова"]).status, .notFound)
            let told = try await school.database.rows(
                "select convert_from(body, 'UTF8') from outbox where type = 'journal.remark.changed.v1' order by seq", as: String.self)
            expect(told.count == 3 && told.last?.contains("\"ended\":true") == true)
        }
    }

    @Test("the same words sent again stand once; other words of the same form are asked about, and never lost") func sentAgain()
        async throws
    {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let first = UUID.v7().text
            let second = UUID.v7().text
            func texts() async throws -> [String] {
                try await school.database.rows(
                    "select body from remark where not ended union all select body from comment where not ended order by 1", as: String.self
                )
            }
            for id in [first, first, second] {
                try await expectEqual(teacher.post(school.remarks, ["id": id, "text": "Шумела", "for": "parents"]).status, .seeOther)
            }
            try await expectEqual(texts(), ["Шумела"])
            let asked = try await teacher.post(school.remarks, ["id": first, "text": "Шумела и пела", "for": "parents"])
            expect(asked.status == .conflict && asked.body.contains("«Шумела»") && asked.body.contains("Шумела и пела</textarea>"))
            let written = try #require(try await school.database.rows("select id from remark", as: UUID.self).first).text
            #expect(asked.body.contains("name=\"corrects\" value=\"\(written)\"") && !asked.body.contains("name=\"id\" value=\"\(first)\""))
            let corrected = ["id": second, "text": "Шумела и пела", "for": "parents", "corrects": written]
            try await expectEqual(teacher.post(school.remarks, corrected).status, .seeOther)
            try await expectEqual(texts(), ["Шумела и пела"])
            // For other readers nothing is corrected: it would show the pupil what was for his parents, or hide what he had read.
            let forBoth = try await teacher.post(school.remarks, ["id": first, "text": "Хорошо пела", "for": "both"])
            expect(forBoth.status == .conflict && !forBoth.body.contains("name=\"corrects\""))
            try await expectEqual(
                teacher.post(school.remarks, ["id": second, "text": "Хорошо пела", "for": "both", "corrects": written]).status,
                .seeOther)
            try await expectEqual(texts(), ["Хорошо пела", "Шумела и пела"])
        }
    }

    @Test(
        "JR-15: whatever is written, sent again, corrected or taken back, no word for the parents reaches the pupil",
        arguments: Seeds.of(0..<6))
    func secrets(seed: Int) async throws {
        try await school.story { [school] client in
            var dice = SeededGenerator(seed: seed)
            let teacher = try await school.reader(school.biologist, client)
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            var forms = [UUID.v7().text]
            for step in 1...12 {
                let isSecret = Bool.random(using: &dice)
                let text = (isSecret ? "тайна" : "всем") + "-\(step)"
                var form = ["id": forms.randomElement(using: &dice) ?? "", "text": text, "for": isSecret ? "parents" : "both"]
                let known = try await school.database.rows(
                    "select id, true from remark union all select id, false from comment order by 1", as: UUID.self, Bool.self)
                let one = known.randomElement(using: &dice)
                switch Int.random(in: 0...4, using: &dice) {
                case 0:
                    if let one { form["corrects"] = one.0.text }
                    _ = try await teacher.post(school.remarks, form)
                case 1:
                    // Corrected words keep their readers.
                    if let one {
                        _ = try await teacher.post(school.remarks + "/" + one.0.text, ["text": (one.1 ? "тайна" : "всем") + "-\(step)"])
                    }
                case 2:
                    if let one { _ = try await teacher.post(school.remarks + "/" + one.0.text + "/withdrawal", [:]) }
                default:
                    forms.append(UUID.v7().text)
                    form["id"] = forms.last
                    _ = try await teacher.post(school.remarks, form)
                }
            }
            for path in [
                school.diary, school.diary + ".json", school.remarks, "/journal/kept", "/journal/children/\(school.masha.text)/kept",
            ] {
                try await expect(!pupil.get(path).body.contains("тайна"), "\(path)")
            }
            // JR-15, JR-16: each in a section of its own, for the parents; for the pupil the comments alone.
            let words = "/journal/children/\(school.masha.text)/results/words"
            let his = try await pupil.get(words)
            let hers = try await mother.get(words)
            expect(his.status == .ok && !his.body.contains("тайна") && !his.body.contains("амечания"))
            let comments = try await school.database.rows("select body from comment where not ended", as: String.self)
            #expect(comments.allSatisfy { his.body.contains($0) && hers.body.contains($0) })
            let secrets = try await school.database.rows("select body from remark where not ended", as: String.self)
            #expect(secrets.allSatisfy { hers.body.contains($0) })
            let read = try await mother.get(school.diary).body
            #expect(secrets.allSatisfy { $0.contains("тайна") && read.contains($0) })
            let told = try await school.database.rows(
                "select count(*) from outbox where type <> 'journal.remark.changed.v1' and convert_from(body, 'UTF8') like '%тайна%'",
                as: Int.self)
            expectEqual(told, [0])
        }
    }
}
