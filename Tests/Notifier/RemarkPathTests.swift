import Crypto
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

/// JR-15, D-10 on the ways by which words travel to people: copies of messages, letters, telephones and the search.
@Suite("No remark travels to a pupil", .database(NotifierService.migrations)) struct RemarkPathTests {
    /// Stands in every word for the parents, and in no other.
    private static let secret = "тайное"
    private let noon = SchoolZone.moscow.date(SchoolZone.moscow.day(of: Date()) - 1, TimeOfDay(hour: 12, minute: 0) ?? .midnight)

    /// Everybody has a mailbox and a browser that rings, and wants to be told of everything by every way; pupils of themselves too.
    private func reach(_ school: TalkingSchool) async throws {
        let key = P256.KeyAgreement.PrivateKey().publicKey.x963Representation
        try await school.database.transaction { tx in
            try NotifierHearings.remember(
                contacts: school.people.enumerated().map { index, person in
                    Received(
                        ContactChanged(
                            personID: person.id, version: 1, email: "p\(index)@example.org", emailConfirmed: true, phone: nil,
                            language: "ru", ended: false))
                }, in: tx)
            for (index, person) in school.people.enumerated() {
                try tx.execute(
                    """
                    insert into push_device (id, person_id, session_id, address, public_key, secret, name, added_at)
                    values (\(UUID.v7()), \(person.id), \(UUID.v7()), \("https://push.invalid/\(index)"), \(key),
                        \(Data(repeating: 7, count: 16)), 'x', now())
                    """)
                var wishes: [(child: UUID, kind: AlertKind, channel: AlertChannel, isOn: Bool)] = []
                for child in [person.id] + person.children.map(\.id) {
                    for kind in AlertKind.allCases where kind != .code {
                        wishes += [(child, kind, .email, true), (child, kind, .push, true)]
                    }
                }
                try AlertChoices.choose(wishes, for: person.id, in: tx)
            }
        }
    }

    /// Teachers write remarks and comments, and some of them are corrected.
    private func remarks(of school: TalkingSchool, _ dice: inout SeededGenerator) async throws {
        let pupils = school.people.filter(\.isPupil)
        var notices: [Notice] = []
        for number in 0..<12 {
            guard let child = pupils.randomElement(using: &dice)?.id else { return }
            let id = dice.uuid()
            let isSecret = dice.chance(60)
            let day = SchoolZone.moscow.day(of: noon)
            for version in 1...(dice.chance(30) ? 2 : 1) {
                notices.append(
                    isSecret
                        ? WhenSomethingHappens.notice(
                            of: RemarkChanged(
                                remarkID: id, version: Int64(version), personID: child, day: day, subject: "Алгебра",
                                text: "\(Self.secret) \(number)", by: "А. М. Ветрова", at: noon, ended: false), version: Int64(version))
                        : WhenSomethingHappens.notice(
                            of: CommentChanged(
                                commentID: id, version: Int64(version), personID: child, day: day, subject: "Алгебра",
                                text: "открытое \(number)", by: "А. М. Ветрова", at: noon, ended: false), version: Int64(version)))
            }
        }
        let all = notices
        try await school.database.transaction { tx in
            for notice in all {
                try Notice.tell([notice], in: tx)
                try PlanAlerts.plan([notice], at: noon, in: tx)
            }
        }
    }

    @Test("JR-15: not by a copy of a message, a letter, a telephone or a search, whatever he has switched on", arguments: Seeds.of(0..<4))
    func paths(seed: Int) async throws {
        let school = TalkingSchool(seed: 500 + seed)
        let secret = Self.secret
        try await school.story { browsers in
            var dice = SeededGenerator(seed: seed)
            try await reach(school)
            try await remarks(of: school, &dice)

            // What a class teacher writes to parents, to all of a class or to one, and to pupils.
            for number in 0..<8 {
                guard let place = school.classes.randomElement(using: &dice),
                    let teacher = school.people.first(where: { one in one.roles.contains { $0.classID == place.id } })
                else { return }
                let isSecret = number == 0 || dice.chance(60)
                let audience = Audience(isSecret ? .guardians : .pupils, place.id)
                let members = try await school.database.read { try audience.members(on: school.today, in: $0).map(\.personID) }
                let one = dice.chance(50) ? members.randomElement(using: &dice) : nil
                let word = isSecret ? secret : "открытое"
                let sent = try await browsers.of(teacher).post(
                    "/notifier/messages",
                    [("to", Recipient(audience, one).key), ("subject", "\(word) \(number)"), ("text", "Вот \(word) x\(number)")])
                expectEqual(sent.status, .seeOther, "seed \(seed), message \(number)")
            }
            let parts = try await school.parts()
            let sender = SendAlerts(
                context: JobContext(school.database, Outbox(service: "test"), logger: parts.logger), pages: parts.pages,
                publicAddress: "https://school.test")
            _ = try await sender.send(at: noon.addingTimeInterval(300))
            let catalogue = parts.pages.catalogue
            let later = noon.addingTimeInterval(300)
            try await expect(school.database.transaction { try ComposePings(catalogue: catalogue).compose(at: later, in: $0) } > 0)

            let pupils = Set(school.people.filter(\.isPupil).map(\.id))
            let letters = try await school.database.rows(
                "select person_id, kind, subject || body_text || body_html from letter", as: UUID.self, String.self, String.self)
            let told = letters.filter { $0.2.contains(secret) }
            expectEqual(Set(told.map { $0.1 }), ["message", "alert"], "seed \(seed): parents get both")
            #expect(told.allSatisfy { !pupils.contains($0.0) }, "seed \(seed)")
            let pings = try await school.database.rows("select person_id, title || body || path from ping", as: UUID.self, String.self)
            // Whoever holds a telephone reads what it shows: there it stands for nobody.
            #expect(!pings.isEmpty && pings.allSatisfy { !$0.1.contains(secret) }, "seed \(seed)")
            try await expect(school.database.rows("select person_id from alert", as: UUID.self).allSatisfy { !pupils.contains($0) })

            var found = 0
            for person in school.people where person.isPupil || !person.children.isEmpty {
                let browser = try await browsers.of(person)
                for words in [secret, "тайн", "вот", "Классная", "Львовна", "x0"] {
                    for box in ["received", "sent"] {
                        let encoded = words.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
                        let page = try await browser.get("/notifier/messages?box=\(box)&words=\(encoded)", accept: "application/json")
                        // The page repeats what was looked for.
                        let all = try JSONSerialization.jsonObject(with: Data(page.body.utf8)) as? [String: Any]
                        let rows = try JSONSerialization.data(withJSONObject: all?["rows"] ?? [String]())
                        let isThere = String(decoding: rows, as: UTF8.self).contains(secret)
                        if person.isPupil { #expect(!isThere, "seed \(seed): a pupil looks for \(words)") } else if isThere { found += 1 }
                    }
                }
            }
            #expect(found > 0, "seed \(seed): parents find it")
        }
    }
}
