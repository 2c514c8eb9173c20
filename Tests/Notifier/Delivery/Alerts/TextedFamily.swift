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

/// A mother who wants her child's passages as texts, and the gateway that records what it is asked to send.
struct TextedFamily: Sendable {
    struct Text: Decodable, Sendable {
        let id, phone, kind, text: String
        let status: Int

        var code: String? { kind == "code" ? text.firstMatch(of: /[0-9]{6}/).map { String($0.output) } : nil }
    }

    let school: TalkingSchool
    let browsers: Browsers
    let browser: Browser
    let parts: Parts
    private let gateway: ServingProgram
    private let sender: SendPings

    var mother: UUID { school.mother(0).id }
    var child: UUID { school.pupil(0).id }
    var database: Database { school.database }

    static func story(_ tell: @escaping @Sendable (TextedFamily) async throws -> Void) async throws {
        let secret: String = "whsec_\(Data("a secret of thirty-two characters".utf8).base64EncodedString())"
        let script: String = Repository.file("Tests/Notifier/sms_gateway.py").path
        let gateway: ServingProgram = try await ServingProgram(try TestServers.python, [script, secret, "never-busy"])
        let settings: [String: String] = ["gateway.url": gateway.address + "/send", "gateway.secret": secret, "push.hosts": ""]
        let school: TalkingSchool = TalkingSchool(seed: 12)
        try await school.story(settings) { browsers in
            let parts: Parts = try await school.parts(settings)
            let family: TextedFamily = TextedFamily(
                school: school, browsers: browsers, browser: try await browsers.of(school.mother(0)), parts: parts, gateway: gateway,
                sender: SendPings(parts))
            let ticks: [(String, String)] = [("on", SubscriptionPage.value(family.child, .passages, .gateway))]
            try await expectEqual(family.browser.post("/notifier/subscription", ticks + [("from", "0"), ("until", "0")]).status, .seeOther)
            try await tell(family)
        }
    }

    /// Stores a number as Identity reports it; the mother's, unless another person is named.
    func enter(_ phone: String?, of person: UUID? = nil) async throws {
        let person: UUID = person ?? mother
        try await database.transaction { tx in
            let version: Int64 = try tx.first("select version from contact where person_id = \(person)", as: Int64.self) ?? 0
            let contact: ContactChanged = ContactChanged(
                personID: person, version: version + 1, emailConfirmed: false, phone: phone, language: "ru")
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
        }
    }

    /// Records the mother's application with this number, or ends it.
    func sign(for phone: String?) async throws {
        try await database.transaction { tx in
            guard let phone else { return try InformationApplication.end(of: mother, at: [school.schools[0]], in: tx) }
            try InformationApplication(
                personID: mother, schoolID: school.schools[0], email: "a@example.org", phone: phone, day: school.today
            )
            .record(by: school.person(.secretary).id, in: tx)
        }
    }

    /// Lets the child enter school, and queues the text about it without sending it.
    func childComes() async throws {
        let now: Date = Date()
        let passage: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: child, schoolID: school.schools[0], deviceID: .v7(), place: "вход", direction: .entered,
            occurredAt: now, receivedAt: now, day: SchoolZone.moscow.day(of: now), repaired: false)
        try await database.transaction { tx in
            try NotifierHearings.tell([Received(passage)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            _ = try sender.composing.compose(at: Date(), in: tx)
        }
    }

    /// Sends what is queued, and returns what the gateway got by it.
    func send() async throws -> [Text] {
        let before: Int = gateway.lines.count
        _ = try await sender.round(at: Date())
        await sender.finish()
        return try gateway.lines.dropFirst(before).map { try JSONDecoder().decode(Text.self, from: Data($0.utf8)) }
    }

    /// Returns the numbers that learn of the child's next passage.
    func numbersTold() async throws -> [String] {
        try await childComes()
        return try await send().map(\.phone)
    }

    /// Asks for a code, and returns it as the telephone shows it.
    func code() async throws -> String {
        try await expectEqual(browser.post("/notifier/subscription/code").status, .seeOther)
        let texts: [Text] = try await send()
        expectEqual(texts.map(\.kind), ["code"])
        return try #require(texts.first?.code)
    }

    /// Enters a code, and returns whether the page accepts it.
    func accepts(_ code: String) async throws -> Bool {
        let status: Int = try await browser.post("/notifier/subscription/number", [("code", code)]).status.code
        #expect([303, 422].contains(status))
        return status == 303
    }

    /// Makes all codes older.
    func wait(_ seconds: Int) async throws {
        let span: SQL = "\(seconds)::bigint * interval '1 second'"
        try await database.execute("update phone_code set asked_at = asked_at - \(span), expires_at = expires_at - \(span)")
    }

    /// Returns whether the start page at this address asks for a confirmation.
    func asks(_ reader: Browser, at path: String) async throws -> Bool { try await reader.get(path).body.contains("Подтвердите номер") }

    /// Marks a profile's number as confirmed, for tests of other things.
    static func confirm(_ person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into confirmed_phone (person_id, phone, confirmed_at)
            select person_id, phone, now() from contact where person_id = \(person) on conflict (person_id) do nothing
            """)
    }
}
