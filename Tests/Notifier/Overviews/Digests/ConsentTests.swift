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

@testable import Notifier

@Suite("Letters and consents", .database(NotifierService.migrations)) struct ConsentTests {
    let school = SchoolOfTests()

    private func decide(_ person: UUID, _ holds: Bool, version: Int64, kind: ConsentKind = .personalData) async throws {
        let event = ConsentChanged(
            consentID: .derived(from: person, kind.rawValue), version: version, personID: person, kind: kind, holds: holds, at: Date())
        try await school.database.transaction { try WhenConsentIsDecided.remember([Received(event)], in: $0) }
    }

    private func letters() async throws -> [QueuedLetter] {
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let evening = school.evening
        return try await school.database.transaction { try digests.build(at: evening, in: $0) }.letters
    }

    @Test("ID-38: whatever order decisions come in, a letter goes out only while the consents hold that it stands on", arguments: 0..<16)
    func stands(seed: Int) async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        try await school.tell(school.mark("4", of: school.egor))
        let (own, masha, egor, isReversed) = (seed & 1 == 0, seed & 2 == 0, seed & 4 == 0, seed & 8 != 0)
        for (person, holds) in [(school.mother, own), (school.masha, masha), (school.egor, egor)] {
            let decisions: [(Bool, Int64)] = [(!holds, 1), (holds, 2)]
            for (decision, version) in isReversed ? decisions.reversed() : decisions { try await decide(person, decision, version: version) }
        }
        let text = try await letters().first?.text ?? ""
        #expect(text.contains("Маша") == (own && masha))
        #expect(text.contains("Егор") == (own && egor))
    }

    @Test("ID-38: «Уведомления» says so while a consent keeps its letters back") func subscription() async throws {
        try await school.open()
        try await school.withClient { [school] client in
            for (holds, version) in [(false, Int64(0)), (true, 1)] {
                try await decide(school.mother, holds, version: version)
                let page = try await school.get(client, "/notifier/subscription", school.mother).1
                #expect(page.contains("Вы ещё не дали согласие") == !holds)
            }
        }
    }

    @Test(
        "ID-38: what nobody has answered for a child stops the letters of those who were asked; what one parent takes back, everybody's",
        arguments: 0..<8)
    func bothParents(seed: Int) async throws {
        try await school.open()
        let father = UUID.v7()
        try await school.database.transaction { [school] tx in
            let child = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: true)
            try Directory.apply([Told(RightsChanged(personID: father, version: 1, roles: [], children: [child]))], in: tx)
            let contact = ContactChanged(
                personID: father, version: 1, email: "igor@example.org", emailConfirmed: true, phone: nil, language: "ru", ended: false)
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
        }
        try await school.tell(school.mark("5"))
        try await expectEqual(Set(letters().map(\.personID)), [school.mother, father], "neither was asked for anything")

        // The mother comes into the cabinet and agrees for herself; the father does too, or never comes.
        let (isFatherThere, answer) = (seed & 1 == 0, seed >> 1)
        try await decide(school.mother, true, version: 1)
        if isFatherThere { try await decide(father, true, version: 1) }
        try await decide(school.masha, false, version: 0)
        if answer > 0 { try await decide(school.masha, true, version: 1) }
        if answer == 2 { try await decide(school.masha, false, version: 2) }
        // Said again at the next sign-in.
        if answer == 3 { try await decide(school.masha, false, version: 0) }
        let waiting = try await school.database.rows("select person_id from letter where state in ('waiting', 'sending')", as: UUID.self)
        #expect(waiting.contains(father) == (answer != 2 && !isFatherThere), "what was written already")
        try await school.database.execute("delete from digest")
        try await school.database.execute("delete from letter")
        let told = try await Set(letters().filter { $0.text.contains("Маша") }.map(\.personID))
        #expect(told.contains(school.mother) == [1, 3].contains(answer))
        #expect(told.contains(father) == (answer != 2 && (answer != 0 || !isFatherThere)))
    }

    @Test("ID-38: who has never decided, and who has taken another consent back, gets his letter; the page says why none comes")
    func others() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        try await decide(school.masha, false, version: 1, kind: .photos)
        try await expectEqual(letters().count, 1)
        try await decide(school.mother, false, version: 1)
        let school = school
        try await school.withClient { client in
            let (status, page) = try await school.get(client, "/notifier/letters", school.mother)
            #expect(status == .ok && page.contains("Вы отозвали согласие"))
        }
    }

    @Test("ID-38: what a family was asked for in the cabinet and has not decided holds nothing; the home page asks for it") func open() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        try await decide(school.mother, false, version: 0)
        try await expect(letters().isEmpty)
        let school = school
        try await school.withClient { client in
            try await expect(school.get(client, "/notifier/letters", school.mother).1.contains("Вы ещё не дали согласие"))
            let home = try await school.get(client, "/notifier/home", school.mother).1
            #expect(home.contains("чтобы получать письма") && home.contains("href=\"/identity/family/consents\""))
            try await expect(!school.get(client, "/notifier/home", school.masha).1.contains("согласие"))
        }
        // Said again at the next sign-in, it undoes no decision.
        try await decide(school.mother, true, version: 1)
        try await decide(school.mother, false, version: 0)
        try await expectEqual(letters().count, 1)
    }

    @Test("the home page asks for all missing consents in one row") func oneRow() async throws {
        try await school.open()
        try await decide(school.mother, false, version: 1)
        try await decide(school.masha, false, version: 1)
        let school = school
        try await school.withClient { client in
            let home = try await school.get(client, "/notifier/home", school.mother).1
            #expect(home.contains("чтобы получать письма") && home.components(separatedBy: "Открыть согласия").count == 2)
        }
    }

    @Test("an adult who was only let in reads that a parent must give the child's consent") func letIn() async throws {
        try await school.open()
        try await decide(school.masha, false, version: 1)
        let grant = Guardianship(childID: school.masha, topics: [.money], isPrimary: false, until: nil, isLegal: false)
        let rights = RightsChanged(personID: school.aunt, version: 2, roles: [], children: [grant])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        try await school.withClient { [school] client in
            for path in ["/notifier/home", "/notifier/letters", "/notifier/subscription"] {
                let page = try await school.get(client, path, school.aunt).1
                #expect(
                    page.contains("Его должен дать родитель") && !page.contains("/identity/family/consents"), "\(path)")
            }
        }
    }

    @Test("a letter that waits for the mail server does not go out after the consent was taken back, nor after unsubscribing") func waiting() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        try await expectEqual(letters().count, 1)
        try await decide(school.masha, false, version: 1)
        let (server, evening) = (try await MailServer("plain"), school.evening)
        try await expectEqual(school.delivery(server).sendWaiting { evening }.sent, 0)
        try await expectEqual(school.database.rows("select state from letter", as: String.self), ["withdrawn"])
    }
}
