import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("Which letters are due", .database(NotifierService.migrations)) struct DueLetterTests {
    private let school = SchoolOfTests()

    /// The kinds of the letters that were due, with or without news, and the statements of the search.
    private func due(days: Int = 0, _ hour: Int) async throws -> (kinds: [String], statements: Int) {
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let now = school.at(hour) + Double(days) * 86_400
        let log = StatementLog()
        let known = try await school.database.rows("select id from digest", as: UUID.self)
        _ = try await log.noting { try await school.database.transaction { try digests.build(at: now, in: $0).looked } }
        let kinds = try await school.database.rows("select rhythm from digest where id <> all(\(known)) order by 1", as: String.self)
        return (kinds, log.statements.count)
    }

    private func choose(_ rhythm: Rhythm, hour: Int) async throws {
        let keys = await JWTKeyCollection().add(ecdsa: school.key, kid: JWKIdentifier(string: school.keyID.text))
        let token = SessionToken(
            person: school.mother, session: .v7(), rights: 1, name: "Ольга", kids: [.init(id: school.masha, name: "Маша", accent: "sea")])
        let cookie = try await keys.sign(token, kid: JWKIdentifier(string: school.keyID.text))
        try await school.withClient { client in
            let mother = Browser(client: client, token: cookie)
            let saved = try await mother.post("/notifier/letters", [("rhythm", rhythm.rawValue), ("hour", "\(hour)"), ("weekday", "5")])
            expectEqual(saved.status, .seeOther)
            try await expect(mother.get("/notifier/letters").body.contains("value=\"\(rhythm.rawValue)\" selected"))
        }
    }

    @Test("NT-01: a parent may have both letters; whatever makes one due is seen at once, and a look ahead loses none") func search()
        async throws
    {
        try await school.open()
        try await expectEqual(due(17).kinds, [])
        try await expect(due(18) == ([], 2))
        try await choose(.both, hour: 18)
        try await expectEqual(due(18).kinds, ["daily", "weekly"])
        try await expect(due(23) == ([], 2))
        // The version before reads this row as the daily letter.
        try await expectEqual(school.database.rows("select rhythm from letter_choice", as: String.self), ["daily"])

        // `send-digests --now` with the next Friday, and then the days between.
        try await expectEqual(due(days: 7, 18).kinds, ["daily", "weekly"])
        try await expectEqual(due(days: 1, 17).kinds, [])
        try await expectEqual(due(days: 1, 18).kinds, ["daily"])

        // An address that is confirmed, and a child that comes, after the hour has struck.
        let father = UUID.v7()
        let child = Guardianship(childID: school.masha, topics: [.diary], isPrimary: false, until: nil)
        let stranger = UUID.v7()
        func contact(_ person: UUID, isConfirmed: Bool) async throws {
            let contact = ContactChanged(
                personID: person, version: isConfirmed ? 2 : 1, email: "a@example.org", emailConfirmed: isConfirmed, language: "ru")
            try await school.database.transaction { try NotifierHearings.remember(contacts: [Received(contact)], in: $0) }
        }
        try await contact(school.aunt, isConfirmed: false)
        try await contact(father, isConfirmed: true)
        try await expectEqual(due(days: 1, 20).kinds, [])
        try await contact(school.aunt, isConfirmed: true)
        try await expectEqual(due(days: 1, 20).kinds, ["daily"])
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: father, version: 1, roles: [], children: [child]))], in: tx)
            // More than once, and also for somebody without a contact.
            try Directory.apply([Told(RightsChanged(personID: stranger, version: 1, roles: [], children: [child]))], in: tx)
            for _ in 1...2 { try DueLetters.lookAgain(at: [father, stranger], in: tx) }
            try DueLetters.sweep(in: tx)
        }
        try await expectEqual(due(days: 1, 20).kinds, ["daily"])
        try await expectEqual(due(days: 1, 21).kinds, [])
        try await expectEqual(school.database.rows("select count(*) from digest_due", as: Int.self), [3])
    }

    @Test("a daily letter takes back no weekly one that waits for the mail server") func waiting() async throws {
        try await school.open()
        try await choose(.both, hour: 18)
        try await school.tell(school.mark("5"))
        try await school.database.execute("update notice set changed_at = happened_at")
        try await expectEqual(due(18).kinds, ["daily", "weekly"])
        try await expectEqual(due(days: 1, 18).kinds, ["daily"])
        let states = try await school.database.rows("select rhythm || ' ' || state from digest order by day, rhythm", as: String.self)
        expectEqual(states, ["daily refused", "weekly queued", "daily queued"])
    }
}
