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

/// What the secretary does for families: records who asked to be informed, and finds out why somebody got no letter.
@Suite("The school's office", .database(NotifierService.migrations)) struct SchoolOfficeTests {
    @Test("AX-07: by an application with a telephone and an address a family is told of entry and exit; what is wrong is said, and kept")
    func application() async throws {
        let school = TalkingSchool(seed: 11)
        let mother = school.mother(0)
        let child = school.pupil(0)
        try await school.story { browsers in
            let office = try await browsers.of(school.person(.secretary))
            let other = try await browsers.of(school.person(.secretary, of: 1))
            let address = "/notifier/applications/\(mother.id.text)"
            let surname = child.name.surname.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
            try await expect(office.get("/notifier/applications?words=\(surname)").body.contains(address))
            try await expect(office.get(address).body.contains("value=\"passages email\" checked"))
            try await expectEqual(other.get(address).status, .notFound)
            try await expectEqual(browsers.of(mother).get(address).status, .notFound)

            let on = [("on", "passages email"), ("day", school.today.iso)]
            let wrong = try await office.post(address, [("phone", "дома нет"), ("email", "mama@example.org")] + on)
            expect(
                wrong.status == .unprocessableContent && wrong.body.contains("+7 916 123-45-67") && wrong.body.contains("mama@example.org"))
            try await expectEqual(other.post(address, [("phone", "89161234567"), ("email", "x@example.org")] + on).status, .notFound)
            let recorded = try await office.post(address, [("phone", "8 (916) 123-45-67"), ("email", "mama@example.org")] + on)
            expectEqual(recorded.location, "/notifier/applications?done=1")
            let list = try await office.get("/notifier/applications").body
            expect(list.contains("+7 916 123-45-67") && list.contains("mama@example.org") && list.contains(mother.name.full))
            try await expect(!other.get("/notifier/applications").body.contains("mama@example.org"))

            func reader() async throws -> String? {
                try await school.database.read { try ContactAddress.emails(of: [mother.id], in: $0)[mother.id]?.of(school.schools[0]) }
            }
            let choices = try await school.database.read { try AlertChoices(of: [mother.id], in: $0) }
            #expect(choices.isOn(.passages, by: .email, for: mother.id, about: child.id))
            try await expectEqual(reader(), "mama@example.org")
            // What she confirms herself goes before it, and what she has only typed does not.
            for (version, isConfirmed) in [(Int64(1), false), (2, true)] {
                let contact = ContactChanged(
                    personID: mother.id, version: version, email: "own@example.org", emailConfirmed: isConfirmed, language: "ru")
                try await school.database.transaction { try NotifierHearings.remember(contacts: [Received(contact)], in: $0) }
                try await expectEqual(reader(), isConfirmed ? "own@example.org" : "mama@example.org")
            }
            try await expectEqual(office.post(address + "/end").location, "/notifier/applications?done=end")
            try await expect(!office.get("/notifier/applications").body.contains("mama@example.org"))
        }
    }

    @Test("the secretary sees what became of a family's letters, never what was in them, and only of her own school") func fates()
        async throws
    {
        let school = TalkingSchool(seed: 12)
        let mother = school.mother(0)
        try await school.story { browsers in
            let office = try await browsers.of(school.person(.secretary))
            let other = try await browsers.of(school.person(.secretary, of: 1))
            let letter = QueuedLetter(
                id: .v7(), personID: mother.id, kind: .digest, email: "mama@example.org", subject: "Секретная тема", text: "Секрет",
                html: "Секрет", name: "digest.1")
            try await school.database.transaction { tx in
                let contact = ContactChanged(personID: mother.id, version: 1, email: letter.email, emailConfirmed: true, language: "ru")
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
                try LetterQueue.add([letter], at: Date(), by: UUID(), in: tx)
            }
            try await expect(office.get("/notifier/fates").body.contains("Все письма дошли"))
            try await expect(office.get("/notifier/fates?all=1").body.contains("отправляется"))
            try await school.database.transaction { tx in
                let refused = TriedLetter(letter: letter, outcome: .refused("550 5.1.1 no such user here"))
                _ = try LetterQueue.settle([refused], at: Date(), in: tx)
                try ReturnedAddresses.note([refused.returned].compactMap(\.self), at: Date(), in: tx)
            }
            let page = try await office.get("/notifier/fates").body
            expect(page.contains(mother.name.full) && page.contains("no such user here") && page.contains("не принято"))
            expect(!page.contains("Секрет") && page.ranges(of: "такого ящика нет").count == 2)
            let again = "/notifier/fates/\(mother.id.text)/again"
            #expect(page.contains(again))
            try await expect(!other.get("/notifier/fates?all=1").body.contains("mama@example.org"))
            try await expectEqual(other.post(again).status, .notFound)
            try await expectEqual(browsers.of(mother).get("/notifier/fates").status, .notFound)
            try await expectEqual(office.post(again).location, "/notifier/fates?done=1")
            try await expect(!office.get("/notifier/fates").body.contains(again))
            let causes: [(change: SQL, isOfSchool: Bool)] = [
                ("state = 'returned', diagnosis = 'troubledMailbox'", false), ("diagnosis = 'spam'", true), ("state = 'waiting'", false),
                ("waits_for_operator = true", true),
            ]
            for (change, isOfSchool) in causes {
                try await school.database.execute("update letter set \(change)")
                try await expectEqual(office.get("/notifier/fates").body.contains("Дело в почте школы"), isOfSchool)
            }
        }
    }
}
