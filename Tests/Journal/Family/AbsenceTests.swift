import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

private func day(_ text: String) -> Day { Day(text)! }

/// A mother's note on its way to the class teacher and into the register.
@Suite("Notes of absence", .serialized, .database(JournalService.migrations)) struct AbsenceTests {
    private let school = School()
    private var page: String { "/journal/children/\(school.masha.text)/absence" }
    private var today: String { "/journal/classes/\(school.schoolClass.text)/today" }

    private func told() async throws -> [AbsenceNoteChanged] {
        try await school.database.rows(
            "select convert_from(body, 'UTF8') from outbox where type = 'journal.absence-note.changed.v1' order by seq", as: String.self
        ).map { body in
            struct Said: Decodable { let data: AbsenceNoteChanged }
            return try EventCoding.decoder.decode(Said.self, from: Data(body.utf8)).data
        }
    }

    private func register() async throws -> [String] {
        try await school.database.rows(
            "select state || coalesce(' ' || reason, '') from attendance join lesson on lesson.id = lesson_id order by day, number",
            as: String.self)
    }

    @Test(
        "JR-17, JR-18: a mother says it with one press, the class teacher agrees with one, she sees it; a pupil and strangers find nothing")
    func story() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let opened = try await mother.visit("/journal/absence")
            expect(
                opened.status == .ok && opened.body.contains("value=\"illness\" checked") && opened.body.contains("value=\"2026-11-20\""))
            for wrong in ["[[", "{{", " style="] { #expect(!opened.body.contains(wrong)) }
            for _ in 1...2 {
                try await expectEqual(
                    mother.post(page, ["reason": "illness", "from": "2026-11-20", "until": "", "words": "кашель-7"]).status,
                    .seeOther)
            }
            try await expect(mother.get(page).body.contains("отправлена"))

            let teacher = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.get("/journal/my-class").location, today)
            let seen = try await teacher.get(today)
            for text in ["Белова Маша", "болеет, сегодня", "кашель-7", "Подтвердить"] { #expect(seen.body.contains(text), "\(text)") }
            for wrong in ["[[", "{{", " style="] { #expect(!seen.body.contains(wrong)) }
            for (role, readsNotes) in [(Role.socialPedagogue, true), (.psychologist, false)] {
                let rights = RightsChanged(
                    personID: .v7(), version: 1, roles: [RoleHeld(schoolID: school.school, role: role, classID: nil)], children: [])
                try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
                let specialist = try await school.reader(rights.personID, client)
                let day = try await specialist.visit("/journal/my-class")
                expect(day.status == .ok && day.body.contains("Белова Маша") && !day.body.contains("/achievements"))
                #expect(!day.body.contains(#"href="""#))
                for text in ["болеет", "кашель-7", "/missed"] { expectEqual(day.body.contains(text), readsNotes, "\(role): \(text)") }
                try await expectEqual(specialist.get(today.replacing("/today", with: "/missed")).status, readsNotes ? .ok : .notFound)
            }
            let button = try #require(seen.body.firstMatch(of: /action="([^"]+\/confirmation)"/)?.output.1)
            for _ in 1...2 { try await expectEqual(teacher.post(String(button)).status, .seeOther) }
            let answered = try await mother.get(page).body
            #expect(answered.contains("подтверждена") && answered.contains("И.\u{a0}П.\u{a0}Громова"))
            let told = try await told()
            expect(
                told.map(\.state) == [.sent, .confirmed] && told.map(\.version) == [1, 2] && told.allSatisfy { $0.personID == school.masha }
            )
            try await expectEqual(
                school.database.rows(
                    "select count(*) from outbox where convert_from(body, 'UTF8') like '%кашель-7%'", as: Int.self), [0])

            for (person, isPupil) in [
                (school.masha, true), (school.otherMother, false), (school.stranger, false), (school.biologist, false),
            ] {
                let other = try await school.reader(person, client, isPupil: isPupil)
                try await expectEqual(other.get(page).status, .notFound)
                try await expectEqual(other.post(page, ["reason": "illness", "from": "2026-11-20"]).status, .notFound)
                try await expectEqual(other.post(String(button)).status, .notFound)
            }
        }
    }

    @Test("a note is corrected and taken back; once its first day is over only its last day changes, and nothing that was typed is lost")
    func correcting() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            for (form, words) in [
                (["from": ""], "Укажите день"), (["from": "2026-11-25", "until": "2026-11-24"], "Последний день"),
                (["from": "2026-11-21"], "уроков нет"), (["from": "2026-11-25", "first": "3", "last": "2"], "пропущенный урок"),
                (["from": "2026-11-25", "until": "2026-11-27", "first": "3"], "Часть дня"),
            ] as [([String: String], String)] {
                let refused = try await mother.post(page, form.merging(["reason": "family", "words": "к бабушке"]) { $1 })
                expect(refused.status == .unprocessableContent && refused.body.contains(words), "\(form)")
                #expect(refused.body.contains("value=\"family\" checked") && refused.body.contains("value=\"к бабушке\""), "\(form)")
            }
            try await expect(told().isEmpty)

            try await expectEqual(mother.post(page, ["reason": "doctor", "from": "2026-11-25", "last": "2"]).status, .seeOther)
            let id = try #require(try await told().first?.noteID)
            let own = "\(page)/\(id.text)"
            try await expect(mother.get("\(page)?correct=\(id.text)").body.contains("action=\"\(own)\""))
            try await expectEqual(
                mother.post(own, ["note": id.text, "reason": "doctor", "from": "2026-11-25", "until": "2026-11-27"]).status,
                .seeOther)
            try await expectEqual(told().last?.until, day("2026-11-27"))
            for _ in 1...2 { try await expectEqual(mother.post("\(own)/withdrawal").location?.hasSuffix("done=withdrawn"), true) }
            let withdrawn = try await told()
            expect(withdrawn.map(\.ended) == [false, false, true] && withdrawn.last?.state == .withdrawn)
            let steps: [AdultChangedAbsenceNote] = try await school.outgoing(AdultChangedAbsenceNote.self)
            expect(steps.map(\.step) == [.sent, .corrected, .withdrawn] && steps.allSatisfy { $0.changedBy == school.mother })
            try await expectEqual(mother.post(own, ["from": "2026-11-25"]).status, .notFound)

            // Sent on Wednesday, its first day.
            try await expectEqual(mother.post(page, ["reason": "illness", "from": "2026-11-18", "until": "2026-11-27"]).status, .seeOther)
            try await school.database.execute("update absence_note set sent_at = sent_at - interval '2 days'")
            let running = try #require(try await told().last)
            let path = "\(page)/\(running.noteID.text)"
            try await expectEqual(mother.post("\(path)/withdrawal").location?.hasSuffix("done=begun"), true)
            try await expectEqual(mother.post(path, ["note": running.noteID.text, "until": "2026-11-18"]).status, .unprocessableContent)
            try await expectEqual(
                mother.post(path, ["note": running.noteID.text, "reason": "family", "until": "2026-11-25"]).status, .seeOther)
            let shorter = try #require(try await told().last)
            expect(shorter.until == day("2026-11-25") && shorter.reason == .illness && !shorter.ended)
        }
    }

    @Test("AB-2: the gradebook shows the note and its reason stands there to be saved; who was simply absent gets it when it is confirmed")
    func reasons() async throws {
        try await school.story { [school] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let biologist = try await school.reader(school.biologist, client)
            let teacher = try await school.reader(school.classTeacher, client)
            // She was missed on Wednesday before anybody said why.
            let wednesday = school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2")
            try await expectEqual(biologist.post(wednesday, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expectEqual(mother.post(page, ["reason": "illness", "from": "2026-11-18", "until": "2026-11-20"]).status, .seeOther)
            try await expectEqual(register(), ["absent"])
            let book = try await biologist.get(school.gradebook + School.biology + "&day=2026-11-20&number=3").body
            #expect(book.contains("value=\"б\"") && book.contains("болеет"))
            let note = try #require(try await told().first)
            try await expectEqual(
                teacher.post("/journal/classes/\(school.schoolClass.text)/absence-notes/\(note.noteID.text)/confirmation").status,
                .seeOther)
            try await expectEqual(register(), ["excused illness"])
            try await expectEqual(biologist.post(school.lesson, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expectEqual(register(), ["excused illness", "excused illness"])
            try await expect(mother.get(school.diary).body.contains("<span aria-hidden=\"true\">б</span>"))
            // Written down once, the lesson is as its teacher left it.
            try await expectEqual(biologist.post(school.lesson, ["cell-\(school.masha.text)": ""]).status, .seeOther)
            try await expect(!biologist.get(school.gradebook + School.biology + "&day=2026-11-20&number=3").body.contains("value=\"б\""))
        }
    }

    @Test("AB-1: the class teacher gives one reason for several days; it is counted, and the family hears of the days to come")
    func range() async throws {
        try await school.story { [school] client in
            let biologist = try await school.reader(school.biologist, client)
            let teacher = try await school.reader(school.classTeacher, client)
            for lesson in [school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2"), school.lesson] {
                try await expectEqual(biologist.post(lesson, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            }
            let address = "/journal/classes/\(school.schoolClass.text)"
            let form = ["pupil": school.masha.text, "reason": "notValid", "from": "2026-11-16", "until": "2026-11-22"]
            try await expectEqual(teacher.post("\(address)/reasons", form.merging(["pupil": ""]) { $1 }).status, .unprocessableContent)
            try await expectEqual(biologist.post("\(address)/reasons", form).status, .notFound)
            try await expectEqual(teacher.post("\(address)/reasons", form).location?.hasSuffix("done=reason"), true)
            try await expectEqual(teacher.post("\(address)/reasons", form).location?.hasSuffix("done=nothing"), true)
            try await expectEqual(register(), ["absent notValid", "absent notValid"])
            try await expect(told().isEmpty)
            try await expectEqual(teacher.post("\(address)/reasons", form.merging(["reason": "illness"]) { $1 }).status, .seeOther)
            try await expectEqual(register(), ["excused illness", "excused illness"])
            try await expectEqual(told().map(\.state), [.confirmed])
            let missed = try await teacher.get("\(address)/missed")
            expect(missed.status == .ok && missed.body.contains("Белова Маша") && !missed.body.contains("Агапов Егор"))
            for wrong in ["[[", "{{", " style="] { #expect(!missed.body.contains(wrong)) }
            try await expectEqual(school.reader(school.director, client).get("/journal/my-class").status, .seeOther)
        }
    }

    @Test("the gate tells the class teacher who is here before any lesson is written down; a passage told twice is one") func gate()
        async throws
    {
        try await school.story { [school] client in
            try await school.tellCard(of: school.masha)
            let passage = PassageRecorded(
                passageID: .v7(), personID: school.egor, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: .entered,
                occurredAt: School.noon.addingTimeInterval(-3600 * 4), receivedAt: School.noon, day: day("2026-11-20"), repaired: false)
            for _ in 1...2 { try await school.database.transaction { tx in try WhenSomebodyPasses.remember([passage, passage], in: tx) } }
            try await expectEqual(school.database.rows("select count(*) from gate_passage", as: Int.self), [1])
            let page = try await school.reader(school.classTeacher, client).get(today).body
            let missing = try #require(page.range(of: "id=\"troubles\""))
            let here = try #require(page.range(of: "id=\"here\""))
            #expect(page[missing.upperBound..<here.lowerBound].contains("Белова Маша") && page[here.upperBound...].contains("Агапов Егор"))
            // The guard turns it round and then takes it back; the events come in the wrong order, and the first one again.
            for version: Int64 in [2, 1] {
                let change = PassageChanged(
                    passageID: passage.passageID, version: version, personID: school.egor, schoolID: school.school, place: "Вход",
                    direction: .left, occurredAt: passage.occurredAt, day: passage.day, ended: version == 2)
                try await school.database.transaction { tx in
                    try WhenSomebodyPasses.follow([Received(change), Received(change)], in: tx)
                    try WhenSomebodyPasses.remember([passage], in: tx)
                }
            }
            let kept = try await school.database.rows("select ended and not is_entering from gate_passage", as: Bool.self)
            let after = try await school.reader(school.classTeacher, client).get(today).body
            expect(kept == [true] && !after.contains("id=\"here\""))
        }
    }

    @Test("BY-08: one press sets it right; the parents hear of what has stayed for an hour, and that it is right again") func anHour()
        async throws
    {
        try await school.story { [school] client in
            let biologist = try await school.reader(school.biologist, client)
            let teacher = try await school.reader(school.classTeacher, client)
            func told() async throws -> [String] {
                try await school.database.rows(
                    """
                    select concat_ws(' ', data ->> 'kind', data ->> 'version', data ->> 'ended') from (
                        select seq, convert_from(body, 'UTF8')::jsonb -> 'data' as data from outbox
                        where type = 'journal.discrepancy.changed.v1') said order by seq
                    """, as: String.self)
            }
            let entered = PassageRecorded(
                passageID: .v7(), personID: school.masha, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: .entered,
                occurredAt: School.noon.addingTimeInterval(-3600 * 4), receivedAt: School.noon, day: day("2026-11-20"), repaired: false)
            try await school.database.transaction { tx in try WhenSomebodyPasses.remember([entered], in: tx) }
            try await expectEqual(
                biologist.post(school.lesson, ["cell-\(school.masha.text)": "н", "cell-\(school.egor.text)": "н"]).status,
                .seeOther)
            let round = DiscrepancyRound(context: JobContext(school.database, school.outbox))
            try await expectEqual(round.round(at: School.noon), 0)
            try await expectEqual(round.round(at: School.noon.addingTimeInterval(1800)), 0)
            let page = try await teacher.get(today).body
            #expect(page.contains("в школе с 8:47, но отмечено отсутствие: урок 3") && page.contains("входа в школу не было, записки"))
            expect(page.contains("<p class=\"big class-here\">1 <small>"))
            expect(page.contains("отсутствует 1 ученик, причина неизвестна: 1<"))
            let head = try await school.reader(school.director, client)
            let absent: String = try await head.plainPage("/journal/schools/\(school.school.text)/absent")
            #expect(absent.contains("В школе 1 из 2") && absent.contains(/Нужно уточнить:<\/span> <a [^>]+>Белова Маша</))
            // Egor's is set right in time: nobody hears of it.
            let pupils = "/journal/classes/\(school.schoolClass.text)/pupils"
            try await expectEqual(biologist.post("\(pupils)/\(school.egor.text)/settlement").status, .notFound)
            let ill: [String: String] = ["pupil": school.egor.text, "reason": "illness", "from": "2026-11-20"]
            for _ in 1...2 { try await expectEqual(teacher.post(today.replacing("/today", with: "/reasons"), ill).status, .seeOther) }
            try await expectEqual(round.round(at: School.noon.addingTimeInterval(3600)), 1)
            try await expectEqual(round.round(at: School.noon.addingTimeInterval(3900)), 0)
            try await expectEqual(told(), ["markedAbsent 1 false"])
            try await expectEqual(teacher.post("\(pupils)/\(school.masha.text)/settlement").status, .seeOther)
            try await expectEqual(told(), ["markedAbsent 1 false", "markedAbsent 2 true"])
            try await expectEqual(Set(register()), ["present", "excused illness"])
            try await expect(!teacher.get(today).body.contains("Нужно уточнить"))
        }
    }
}
