import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal

/// Notes that arrive late and more than once, and what hangs on them.
@Suite("Notes that come late", .serialized, .database(JournalService.migrations)) struct LateNoteTests {
    private let school = School()
    private var page: String { "/journal/children/\(school.masha.text)/absence" }

    private func notes() async throws -> [String] {
        try await school.database.rows(
            "select from_on || case when ended then ' ended' else '' end from absence_note order by from_on", as: String.self)
    }

    @Test("BY-17: what a telephone sends until it has an answer makes one note, also where it was taken back meanwhile")
    func once() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let form = ["once": "of-a-telephone", "reason": "illness", "from": "2026-11-25", "until": ""]
            for _ in 1...2 { try await expectEqual(mother.post(page, form).status, .seeOther) }
            for changed in [["reason": "doctor"], ["reason": "doctor", "once": "of-another-page"]] {
                try await expectEqual(mother.post(page, form.merging(changed) { $1 }).location?.hasSuffix("done=different"), true)
            }
            try await expectEqual(notes(), ["2026-11-25"])
            let id = try #require(try await school.database.rows("select id from absence_note", as: UUID.self).first)
            try await expectEqual(mother.post("\(page)/\(id.text)/withdrawal").status, .seeOther)
            // What a browser was told of the first one has been forgotten long ago.
            try await school.database.execute("delete from web_sent_form")
            try await expectEqual(mother.post(page, form).location?.hasSuffix("done=known"), true)
            try await expectEqual(notes(), ["2026-11-25 ended"])
            // Another day under the same number is another note.
            try await expectEqual(mother.post(page, form.merging(["from": "2026-11-27"]) { $1 }).location?.hasSuffix("done=sent"), true)
            try await expectEqual(notes(), ["2026-11-25 ended", "2026-11-27"])
        }
    }

    @Test("JR-17: a certificate comes with the note or after it, the class teacher has it, others find nothing, and it goes with the note")
    func certificates() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let sent = try await mother.post(
                page, ["reason": "illness", "from": "2026-11-20", "until": ""], file: "files", named: "Справка.pdf", Data("одна".utf8))
            expectEqual(sent.status, .seeOther)
            let id = try #require(try await school.database.rows("select id from absence_note", as: UUID.self).first)
            let files = "\(page)/\(id.text)/files"
            let added = try await mother.post(files, [:], file: "files", named: "Ещё.jpg", Data("две".utf8))
            expectEqual(added.location?.hasSuffix("done=attached"), true)
            let refused = try await mother.post(files)
            expect(refused.status == .unprocessableContent && refused.body.contains("Выберите файл"))
            #expect(refused.body.contains("value=\"2026-11-20\""), "the form of a new note is as it was")

            let teacher = try await school.reader(school.classTeacher, client)
            let today = try await teacher.get("/journal/classes/\(school.schoolClass.text)/today").body
            let links = today.matches(of: /href="([^"]+\/files\/[^"]+)"/).map { String($0.output.1) }
            expect(links.count == 2 && today.contains("Справка.pdf") && today.contains("Ещё.jpg"))
            try await expect([teacher.bytes(links[0]), teacher.bytes(links[1])].contains(Data("одна".utf8)))
            try await expect(mother.get(page).body.contains(links[1]))
            for (person, isPupil) in [(school.masha, true), (school.otherMother, false), (school.biologist, false)] {
                let other = try await school.reader(person, client, isPupil: isPupil)
                try await expectEqual(other.get(links[0]).status, .notFound)
                try await expectEqual(other.post(files, [:], file: "files", named: "x", Data("x".utf8)).status, .notFound)
            }
            try await school.database.execute("delete from absence_note")
            try await expectEqual(school.database.rows("select count(*) from attached_content", as: Int.self), [0])
        }
    }

    @Test("AB-7: whom the class teacher releases has «осв» by himself, in the gradebook and in the diary, until he takes part again")
    func releases() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.classTeacher, client)
            let address = "/journal/classes/\(school.schoolClass.text)/releases"
            let form = ["pupil": school.masha.text, "subject": "Биология", "from": "2026-11-16", "until": "2026-12-20"]
            try await expect(teacher.get(address).body.contains("Освобождённых нет"))
            for wrong in [["pupil": ""], ["subject": ""], ["until": ""], ["until": "2026-11-01"]] {
                try await expectEqual(teacher.post(address, form.merging(wrong) { $1 }).status, .unprocessableContent, "\(wrong)")
            }
            try await expectEqual(teacher.post(address, form.merging(["subject": "Танцы"]) { $1 }).status, .notFound)
            let biologist = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.post(address, form.merging(["subject": "История"]) { $1 }).status, .notFound)
            try await expectEqual(teacher.post(address, form.merging(["from": "2026-11-17"]) { $1 }).status, .seeOther)
            for _ in 1...2 { try await expectEqual(teacher.post(address, form).status, .seeOther) }
            let firstDays = try await TestDatabase.current.database.rows("select from_on::text from lesson_release", as: String.self)
            expectEqual(firstDays, ["2026-11-16"], "the same last day corrects the first one")
            for last in ["2026-12-25", "2026-12-10", "2026-12-20"] {
                try await expectEqual(teacher.post(address, form.merging(["until": last]) { $1 }).status, .seeOther)
                let stored = try await TestDatabase.current.database.rows("select until_on::text from lesson_release", as: String.self)
                expectEqual(stored, [last], "the same first day corrects the last one")
            }
            try await expectEqual(teacher.post(address, form.merging(["from": "2026-11-18"]) { $1 }).status, .unprocessableContent)
            let shown = try await teacher.get(address).body
            expect(shown.contains("Белова Маша") && shown.components(separatedBy: "/end\"").count == 2)
            for wrong in ["[[", "{{", " style="] { #expect(!shown.contains(wrong)) }

            let friday = school.gradebook + School.biology + "&day=2026-11-20&number=3"
            let book = try await biologist.get(friday).body
            #expect(book.contains("placeholder=\"осв\"") && book.contains("освобождение до 20"))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(mother.get(school.diary).body.contains("<span aria-hidden=\"true\">осв</span>"))

            let button = try #require(shown.firstMatch(of: /action="([^"]+\/end)"/)?.output.1)
            for _ in 1...2 { try await expectEqual(teacher.post(String(button)).status, .seeOther) }
            try await expect(teacher.get(address).body.contains("Освобождённых нет"))
            try await expect(!biologist.get(friday).body.contains("placeholder=\"осв\""))
        }
    }
}
