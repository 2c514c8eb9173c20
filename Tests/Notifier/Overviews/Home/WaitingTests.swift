import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// What stands above the first page of whoever works at a school: a line for each thing that waits for him.
@Suite("What waits at work", .database(NotifierService.migrations)) struct WaitingTests {
    private static let address = "/notifier/waiting"

    @Test("JR-18: a note of absence waits for the class teacher alone, until he has confirmed it, it is taken back or over")
    func notes() async throws {
        let school = TalkingSchool(seed: 31)
        let schoolClass = school.classes[0].id
        let id = UUID.v7()
        let today = school.today
        let teacher = try #require(school.people.first { one in one.roles.contains { $0.classID == schoolClass } })
        let others = [school.person(.classTeacher, of: 1), school.person(.director), school.mother(0), school.pupil(0)]
        try await school.story { browsers in
            func note(_ version: Int64, _ state: AbsenceNoteState, until day: Day, another: UUID? = nil) async throws {
                let note = AbsenceNoteChanged(
                    noteID: another ?? id, version: version, personID: school.pupil(0).id, schoolID: school.schools[0],
                    classID: schoolClass, from: today - 2, until: day, reason: .illness, state: state, at: Date(),
                    ended: state == .withdrawn)
                try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
            }
            func waits(for person: TalkingSchool.Person) async throws -> Bool {
                let page = try await browsers.of(person).get(Self.address)
                expect(page.status == .ok && !page.body.contains("<html"))
                return page.body.contains("записка об отсутствии ждёт")
                    && page.body.contains("/journal/classes/\(schoolClass.text)/today#notes")
            }
            try await expect(!waits(for: teacher))
            try await note(1, .sent, until: today)
            try await expect(waits(for: teacher))
            for other in others { try await expect(!waits(for: other), "\(other.roles.map(\.role))") }
            try await note(2, .confirmed, until: today)
            // What comes late changes nothing.
            try await note(1, .sent, until: today)
            try await expect(!waits(for: teacher))
            // The parents have written it anew.
            try await note(3, .sent, until: today + 1)
            try await expect(waits(for: teacher))
            try await note(4, .withdrawn, until: today + 1)
            try await note(1, .sent, until: today - 1, another: .v7())
            try await expect(!waits(for: teacher))

            // What was kept before it was known whether somebody has confirmed it is learned when it is said again.
            try await school.database.execute(
                "update absence_note set is_confirmed = null, ended = false, until_on = \(today) where id = \(id)")
            try await expect(!waits(for: teacher))
            try await note(4, .sent, until: today)
            try await expect(waits(for: teacher))
        }
    }

    @Test("AX-06: a library book of one's own that is due waits there until it is back") func books() async throws {
        let school = TalkingSchool(seed: 33)
        let reader = school.person(.director)
        let id = UUID.v7()
        try await school.story { browsers in
            func tell(_ version: Int64, _ reminder: LoanReminder, ended: Bool = false) async throws {
                let loan = LoanChanged(
                    loanID: id, version: version, personID: reader.id, schoolID: school.schools[0], title: "Республика ШКИД",
                    dueOn: school.today + 2, reminder: reminder, at: Date(), day: school.today, ended: ended)
                try await school.database.transaction { try NotifierHearings.tell(loans: [Received(loan)], in: $0) }
            }
            for (version, reminder) in [(Int64(2), LoanReminder.soon), (3, .overdue)] {
                try await tell(version, reminder)
                let page = try await browsers.of(reader).get(Self.address).body
                expect(page.components(separatedBy: "Республика ШКИД").count == 2 && page.contains("href=\"/access/my-books\""))
            }
            try await expect(!browsers.of(school.person(.director, of: 1)).get(Self.address).body.contains("ШКИД"))
            try await tell(4, .overdue, ended: true)
            try await expect(!browsers.of(reader).get(Self.address).body.contains("ШКИД"))
        }
    }

    @Test("MS-10, MS-12: the director finds a question to answer, a message and an announcement there, until each is done")
    func talk() async throws {
        let school = TalkingSchool(seed: 32)
        try await school.story { browsers in
            let director = try await browsers.of(school.person(.director))
            let mother = try await browsers.of(school.mother(0))
            let form = [("addressee", "school"), ("subject", "Холодно в раздевалке"), ("text", "Можно ли это исправить?")]
            let appeal = String(try await mother.post("/notifier/appeals", form).location.prefix { $0 != "?" })
            let waiting = try await director.get(Self.address).body
            #expect(waiting.contains("Обращение «Холодно в раздевалке» ждёт ответа") && waiting.contains("href=\"\(appeal)\""))
            try await expect(!browsers.of(school.person(.director, of: 1)).get(Self.address).body.contains("Холодно"))
            // The head's first page takes as many lines as it has room for, and folds the others.
            for (room, isFolded) in [(1, false), (0, true)] {
                let lines = try await director.get("/notifier/decisions/lines?shown=\(room)").body
                expect(lines.contains("href=\"\(appeal)\"") && lines.contains("<details") == isFolded && !lines.contains("<html"))
            }
            try await expect(director.get("/notifier/decisions").body.contains("Холодно в раздевалке"))
            try await expectEqual(mother.get("/notifier/decisions").status, .notFound)
            try await expectEqual(director.post(appeal, [("text", "Исправили.")]).status, .seeOther)
            try await expect(!director.get(Self.address).body.contains("Холодно"))

            let written = try await mother.post(
                "/notifier/messages",
                [("to", Recipient(Audience(.administration, school.schools[0]), school.person(.director).id).key), ("text", "Спасибо")])
            expectEqual(written.status, .seeOther)
            try await expect(director.get(Self.address).body.contains("пишет "))
            _ = try await director.get(String(written.location.prefix { $0 != "?" }))
            try await expect(!director.get(Self.address).body.contains("пишет "))

            let announced = try await browsers.of(school.person(.secretary)).post(
                "/notifier/announcements",
                [("headline", "Педсовет"), ("text", "В три часа."), ("until", (school.today + 1).iso), ("people", "staff")])
            expectEqual(announced.status, .seeOther)
            try await expect(director.get(Self.address).body.contains("Педсовет"))
            _ = try await director.get(String(announced.location.prefix { $0 != "?" }))
            try await expect(!director.get(Self.address).body.contains("Педсовет"))
        }
    }

    @Test("SC-02: a place that is asked for waits for those who decide at that school, until one has") func transfers() async throws {
        let school = TalkingSchool(seed: 33)
        let child = school.pupil(0)
        let transfer = UUID.v7()
        try await school.story { browsers in
            func step(_ state: TransferState, _ version: Int64) async throws {
                let event = TransferChanged(
                    transferID: transfer, version: version, personID: child.id, fromSchoolID: school.schools[0],
                    fromClassID: school.classes[0].id, toSchoolID: school.schools[1], toClassID: school.classes[2].id, state: state,
                    movedOn: state == .confirmed ? school.today : nil, at: Date())
                try await school.database.transaction { try WhenPupilMoves.react(to: [Received(event)], in: $0) }
            }
            func waits(for role: Role, of number: Int) async throws -> Bool {
                let page = try await browsers.of(school.person(role, of: number)).get(Self.address)
                return page.body.contains("/identity/transfers/\(transfer.text)")
            }
            try await step(.asked, 1)
            for role in [Role.secretary, .curator, .director, .deputyHead] { try await expect(waits(for: role, of: 1), "\(role)") }
            try await expect(!waits(for: .secretary, of: 0))
            try await expect(!waits(for: .nurse, of: 1))
            try await step(.confirmed, 2)
            try await expect(!waits(for: .secretary, of: 1))
        }
    }
}
