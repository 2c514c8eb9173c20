import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier
@testable import Web

@Suite("Parents who share an address", .database(NotifierService.migrations)) struct SharedAddressTests {
    let school = SchoolOfTests()
    let father: UUID = .v7()

    private func open(fathers topics: [Topic] = Topic.allCases, at address: String = "Olga@example.org") async throws {
        try await school.open()
        let children: [Guardianship] = [school.masha, school.egor].map {
            Guardianship(childID: $0, topics: topics, isPrimary: true, until: nil)
        }
        let rights = RightsChanged(personID: father, version: 1, roles: [], children: children)
        let contact = ContactChanged(
            personID: father, version: 1, email: address, emailConfirmed: true, phone: nil, language: "ru", ended: false
        )
        try await school.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
        }
    }

    /// Builds the evening's letters one reader at a time, as two copies of the service would.
    private func letters() async throws -> [QueuedLetter] {
        let digests = Digests(
            pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let evening: Date = school.evening
        var letters: [QueuedLetter] = []
        for _ in 1...3 {
            letters += try await school.database.transaction { try digests.build(at: evening, limit: 1, in: $0) }
                .letters
        }
        return letters
    }

    @Test("NT-01: one evening letter serves both, each can read his own, and both go on from where it ends")
    func once() async throws {
        try await open()
        try await school.tell(school.mark("5"))
        try await expectEqual(letters().count, 1)
        let digests: [(UUID, Date)] = try await school.database.rows(
            "select person_id, until from digest where content is not null", as: UUID.self, Date.self)
        expect(Set(digests.map(\.0)) == [school.mother, father] && Set(digests.map(\.1)).count == 1)
    }

    @Test("NT-01: other rights, or another address, are another letter", arguments: [true, false])
    func apart(isByRights: Bool) async throws {
        try await isByRights ? open(fathers: [.diary]) : open(at: "mikhail@example.org")
        try await school.tell(school.mark("5"))
        try await expectEqual(Set(letters().map(\.personID)), [school.mother, father])
    }

    @Test("BY-13: an alert comes once, and says how long the money lasts") func alert() async throws {
        try await open()
        let now: Date = school.at(12)
        func notice(_ facts: Notice.Facts, daysAgo: Int, _ topic: Topic) -> Notice {
            Notice(
                id: .v7(), childID: school.masha, schoolID: school.school, day: school.day - daysAgo, at: now,
                audience: .guardians, topic: topic, facts: facts, version: 1)
        }
        let bill = Notice.Bill(tillName: "", items: [], amount: Money(roubles: 100))
        let lunch: Notice = notice(.purchase(bill, kind: .collective, meal: "lunch"), daysAgo: 1, .meals)
        let low: Notice = notice(
            .lowBalance(available: Money(roubles: 412), threshold: Money(roubles: 500)), daysAgo: 0, .money)
        try await school.database.transaction { tx in
            try Notice.tell([lunch, low], in: tx)
            try PlanAlerts.plan([low], at: now, in: tx)
        }
        let sender = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages,
            publicAddress: "https://school.test")
        let sent: (people: Int, letters: Int) = try await sender.send(at: now + 90)
        expect(sent.people == 2 && sent.letters == 1)
        let texts: [String] = try await school.database.rows("select body_text from letter", as: String.self)
        expectEqual(texts.map { $0.contains(/хватит на 4\sучебных дня/) }, [true])
    }

    @Test("NT-04: an announcement is copied once") func announcement() async throws {
        try await open()
        let copies = SendCopies(pages: try await school.parts.pages, publicAddress: "https://school.test")
        let said = SendCopies.Said(
            id: .v7(), kind: .announcement, title: "Собрание", text: "В среду", from: "Школа", school: school.school)
        let parents: [UUID] = [school.mother, father]
        try await school.database.transaction { try copies.send(said, to: parents, at: Date(), in: $0) }
        try await expectEqual(school.letterStates(), ["waiting": 1])
    }
}
