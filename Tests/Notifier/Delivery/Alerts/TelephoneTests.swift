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

@testable import Notifier
@testable import Web

extension PushServer {
    /// Somebody presses the button in one of the browsers.
    func switchOn(_ number: Int, by browser: Browser) async throws {
        let one = subscriptions[number]
        let done = try await browser.post("/notifier/devices", [("address", one.address), ("key", one.key), ("secret", one.secret)])
        expectEqual(done.status, .seeOther)
    }
}

@Suite("Telephones", .database(NotifierService.migrations)) struct TelephoneTests {
    /// A family whose mother is disturbed at any hour, and what she has chosen.
    private func choose(_ on: [(AlertKind, AlertChannel)], about child: UUID, by browser: Browser) async throws {
        let boxes = on.map { ("on", SubscriptionPage.value(child, $0.0, $0.1)) }
        try await expectEqual(browser.post("/notifier/subscription", boxes + [("from", "0"), ("until", "0")]).status, .seeOther)
    }

    private func comesIn(_ child: TalkingSchool.Person, of school: TalkingSchool, at moment: Date = Date()) async throws {
        let passage = PassageRecorded(
            passageID: .v7(), personID: child.id, schoolID: school.schools[0], deviceID: .v7(), place: "главный вход", direction: .entered,
            occurredAt: moment, receivedAt: moment, day: SchoolZone.moscow.day(of: moment), repaired: false)
        try await school.database.transaction { tx in
            try NotifierHearings.tell([Received(passage)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        }
    }

    @Test("AX-08: a passage that is turned round is told again, once; one that is taken back leaves the day, whatever comes later")
    func correctedPassage() async throws {
        let school = TalkingSchool(seed: 8)
        let child = school.pupil(0)
        let id = UUID.v7()
        let moment = Date()
        let day = SchoolZone.moscow.day(of: moment)
        try await school.story { browsers in
            try await choose([(.passages, .email)], about: child.id, by: try await browsers.of(school.mother(0)))
            /// - Returns: the kinds of the day's notices, and how many alerts wait; these are told then.
            func tell(_ version: Int64, _ direction: PassageDirection, ended: Bool = false) async throws -> ([Notice.Kind], Int) {
                let change = PassageChanged(
                    passageID: id, version: version, personID: child.id, schoolID: school.schools[0], place: "вход", direction: direction,
                    occurredAt: moment, day: day, ended: ended)
                return try await school.database.transaction { tx in
                    try WhenPassageChanges.react(to: [Received(change)], in: tx)
                    let waiting = try tx.execute("update alert set state = 'told', ended_at = now() where state = 'waiting'")
                    return (try Notice.of([child.id], on: day, in: tx).map(\.kind), waiting)
                }
            }
            try await expect(tell(1, .entered) == ([.entered], 1))
            try await expect(tell(2, .entered) == ([.entered], 0))
            try await expect(tell(3, .left) == ([.left], 1))
            try await expect(tell(2, .entered) == ([.left], 0))
            try await expect(tell(4, .left, ended: true) == ([], 0))
            let recorded = PassageRecorded(
                passageID: id, personID: child.id, schoolID: school.schools[0], deviceID: .v7(), place: "вход", direction: .entered,
                occurredAt: moment, receivedAt: moment, day: day, repaired: false)
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(recorded)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            }
            try await expect(tell(3, .left) == ([], 0))
        }
    }

    @Test(
        "BY-13, AX-08: «пришла в школу» goes to the telephone without waiting for a timer, and nobody on the way can read it",
        .timeLimit(.minutes(8)))
    func arrival() async throws {
        let service = try await PushServer()
        let school = TalkingSchool(seed: 8)
        let mother = school.mother(0)
        let child = school.pupil(0)
        try await school.story(service.settings) { browsers in
            let sender = SendPings(try await school.parts(service.settings))
            _ = try await sender.round(at: Date())
            let browser = try await browsers.of(mother)
            try await expect(browser.get("/notifier/subscription").body.contains("data-push=\""))
            try await choose([(.passages, .push)], about: child.id, by: browser)
            try await service.switchOn(0, by: browser)
            let running = Task { try await sender.run() }
            defer { running.cancel() }
            try await eventually("she sees that it works") { try service.told.count == 1 }
            try await comesIn(child, of: school)
            try await eventually("the running sender tells her") { try service.told.count == 2 }
            running.cancel()
            try? await running.value
            await sender.finish()

            // This takes the signal that the previous ping has left.
            await SendPings.asked.wait(upTo: .zero)
            try await comesIn(child, of: school)
            await expect(SendPings.asked.wait(upTo: .seconds(90)), "the sender is woken")
            try await expectEqual(sender.round(at: Date()), 1, "the alert is due at once")
            await sender.finish()
            try await eventually("she is told") { try service.told.count == 3 }

            // Only the signal can end this rest within the test's time limit.
            SendPings.asked.fire()
            await sender.rest(.seconds(86_400))

            let last = try #require(try service.told.last)
            #expect(last.isSigned)
            expectEqual(last.claims.aud, service.origin)
            expectEqual(last.claims.sub, "https://school.test")
            let life = last.claims.exp - Int(last.at)
            #expect(life > 0 && life <= 86_400)
            #expect(last.ttl > 0 && last.ttl <= 3600)
            expectEqual(last.urgency, "high")
            expectEqual(last.content.title, "Маша")
            #expect(last.content.text.hasPrefix("Вошла в школу (главный вход), "))
            expectEqual(last.content.path, "/notifier/children/\(child.id.text)/day")
            try await expectEqual(browser.get(last.content.path).status, .ok)
        }
    }

    @Test("a browser that is gone is forgotten, a busy push service asked again, a redirect not followed") func outcomes() async throws {
        let service = try await PushServer()
        let school = TalkingSchool(seed: 9)
        try await school.story(service.settings) { browsers in
            let sender = SendPings(try await school.parts(service.settings))
            let browser = try await browsers.of(school.mother(0))
            for number in 1...4 { try await service.switchOn(number, by: browser) }
            try await expectEqual(sender.round(at: Date()), 4)
            await sender.finish()
            try expectEqual(service.told.map(\.path).sorted(), ["/busy/3", "/gone/2", "/moved/4", "/taken/1"])
            func ways() async throws -> [String] {
                let rows = try await school.database.rows(
                    "select substring(address from '/([a-z]+)/[0-9]$') || ' ' || state from ping join push_device d on d.id = device_id",
                    as: String.self)
                return rows.sorted()
            }
            try await expectEqual(ways(), ["busy waiting", "moved refused", "taken sent"])
            try await expectEqual(sender.round(at: Date().addingTimeInterval(5)), 1)
            await sender.finish()
            try await expectEqual(ways(), ["busy sent", "moved refused", "taken sent"])
            let busy = try service.told.filter { $0.path == "/busy/3" }
            expectEqual(busy.count, 2)
            expectEqual(Set(busy.map(\.content.id)).count, 1)
            #expect(busy.allSatisfy { $0.topic == nil })
            try expect(service.told.allSatisfy { $0.path != "/taken/0" })
        }
    }

    @Test("whoever signs out somewhere, or switches it off, is told nothing there any more") func ended() async throws {
        let service = try await PushServer()
        let school = TalkingSchool(seed: 10)
        let mother = school.mother(0)
        let child = school.pupil(0)
        try await school.story(service.settings) { browsers in
            let sender = SendPings(try await school.parts(service.settings))
            let browser = try await browsers.of(mother)
            try await choose([(.passages, .push)], about: child.id, by: browser)
            try await service.switchOn(0, by: browser)
            try await service.switchOn(1, by: browser)
            _ = try await sender.round(at: Date())
            await sender.finish()
            let page = try await browser.get("/notifier/subscription").body
            let ways = page.matches(of: /\/notifier\/devices\/[0-9a-f-]+\/end/).map { String($0.output) }
            expectEqual(ways.count, 2)
            // Nobody else can end it.
            try await expectEqual(browsers.of(school.mother(1)).post(ways[0]).status, .notFound)
            try await expectEqual(browser.post(ways[0]).status, .seeOther)
            let sessions = try await school.database.rows("select session_id from push_device", as: UUID.self)
            try await school.database.transaction { tx in
                try Directory.apply(ended: sessions.map { SessionEnded(sessionID: $0, personID: mother.id, at: Date()) }, in: tx)
            }
            try await comesIn(child, of: school)
            try await expectEqual(sender.round(at: Date()), 0)
            try expectEqual(service.told.count, 2)
        }
    }

    @Test(
        "JR-15: of what teachers write to parents nothing reaches a pupil's telephone, and no telephone shows it",
        arguments: Seeds.of(0..<4))
    func remarks(seed: Int) async throws {
        let service = try await PushServer()
        let school = TalkingSchool(seed: 11 + seed)
        let mother = school.mother(0)
        let child = school.pupil(0)
        try await school.story(service.settings) { browsers in
            let sender = SendPings(try await school.parts(service.settings))
            let browser = try await browsers.of(mother)
            try await choose(AlertKind.ofChildren.map { ($0, .push) }, about: child.id, by: browser)
            try await service.switchOn(0, by: try await browsers.of(child))
            try await service.switchOn(1, by: browser)
            _ = try await sender.round(at: Date())
            await sender.finish()
            var dice = SeededGenerator(seed: seed)
            let now = Date()
            let secrets: [Notice.Facts] = [
                .remark(subject: "Алгебра", text: "Тайна remark"), .comment(subject: "Алгебра", text: "Тайна comment"),
            ]
            let others = Notice.Kind.allCases.filter { $0 != .remark && $0 != .comment }.compactMap { kind in
                StoredNoticeSample.all.first { $0.facts.kind == kind }?.facts
            }
            for facts in (secrets + others).shuffled(using: &dice) {
                let isForGuardians = secrets.contains(facts) || dice.chance(50)
                let audience: Notice.Audience = isForGuardians ? .guardians : .family
                let notice = Notice(
                    id: dice.uuid(), childID: child.id, schoolID: school.schools[0], day: SchoolZone.moscow.day(of: now), at: now,
                    audience: audience, topic: .diary, facts: facts, version: 1)
                try await school.database.transaction { tx in
                    try Notice.tell([notice], in: tx)
                    try PlanAlerts.plan([notice], at: now, in: tx)
                }
                // Each for itself, so that none hides among many.
                _ = try await sender.round(at: now.addingTimeInterval(61))
                await sender.finish()
            }
            let told = try service.told
            expectEqual(told.count { $0.path == "/taken/0" }, 1, "the pupil was told once that it works")
            #expect(told.count { $0.path == "/taken/1" } > 10)
            for one in told {
                #expect(!one.content.text.contains("Тайна remark"))
                #expect(!one.content.text.contains("Тайна comment"))
            }
        }
    }

    @Test("NT-06: the operator's gateway gets what was chosen, signed, and again under the same number while it is busy") func gateway()
        async throws
    {
        let secret = "whsec_\(Data("a secret of thirty-two characters".utf8).base64EncodedString())"
        let script = Repository.file("Tests/Notifier/sms_gateway.py").path
        let program = try await ServingProgram(try TestServers.python, [script, secret])
        struct Told: Decodable {
            let id: String
            let status: Int
            let phone, text, kind: String?
        }
        @Sendable func told() throws -> [Told] { try program.lines.map { try JSONDecoder().decode(Told.self, from: Data($0.utf8)) } }
        let settings = ["gateway.url": program.address + "/send", "gateway.secret": secret, "gateway.title": "SMS", "push.hosts": ""]
        let school = TalkingSchool(seed: 12)
        let mother = school.mother(0)
        let child = school.pupil(0)
        try await school.story(settings) { browsers in
            try await school.database.transaction { tx in
                let contact = ContactChanged(personID: mother.id, version: 1, emailConfirmed: false, phone: "+79990000714", language: "ru")
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
                try TextedFamily.confirm(mother.id, in: tx)
            }
            let sender = SendPings(try await school.parts(settings))
            let browser = try await browsers.of(mother)
            try await expect(browser.get("/notifier/subscription").body.contains(">SMS<"))
            // It may cost money: nothing comes that nobody has chosen.
            try await comesIn(child, of: school)
            try await expectEqual(sender.round(at: Date()), 0)
            try await choose([(.passages, .gateway)], about: child.id, by: browser)
            try await comesIn(child, of: school)
            for later in [0.0, 5, 10] {
                _ = try await sender.round(at: Date().addingTimeInterval(later))
                await sender.finish()
            }
            let all = try told()
            expectEqual(all.map(\.status), [503, 202])
            expectEqual(Set(all.map(\.id)).count, 1)
            for one in all {
                expectEqual(one.phone, "+79990000714")
                expectEqual(one.kind, "passages")
                expectEqual(one.text?.hasPrefix("Маша: Вошла в школу (главный вход)"), true)
            }
        }
    }

    @Test("a message is made as RFC 8291 makes its example") func example() throws {
        func data(_ text: String) throws -> Data { try #require(Data(base64URL: text)) }
        let keys = try #require(
            PushDevice.Keys(
                publicKey: try data("BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"),
                secret: try data("BTBZMqHH6r4Tts7J_aSIgg")))
        let message = try PushEncryption.message(
            Data("When I grow up, I want to be a watermelon".utf8), for: keys,
            own: P256.KeyAgreement.PrivateKey(rawRepresentation: try data("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")),
            salt: try data("DGv6ra1nlYgDCS1FRnbzlw"))
        expectEqual(
            message.base64URL,
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_"
                + "yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN")
    }

    @Test("only push services are spoken to that the settings name, and only over TLS") func hosts() async throws {
        let hosts = PushHosts("push.example, *.below.example,localhost:8443")
        let ours = ["https://push.example/1", "https://push.example:443/1?a=%2f", "https://a.b.below.example/", "https://localhost:8443/x"]
        for address in ours {
            expectEqual(PushAddress(address, among: hosts)?.text, address)
        }
        let others = [
            "", "push.example/1", "http://push.example/1", "https://push.example", "https://push.example:8443/1", "https://below.example/1",
            "https://notbelow.example/1", "https://push.example.other.example/1", "https://other.example/push.example",
            "https://push.example@other.example/1", "https://other.example#push.example/", "https://push.example\\@other.example/1",
            "https://localhost/x", "https://push.example/a b", "https://push.example/\n", " https://push.example/1",
            "https://push.example/" + String(repeating: "a", count: 2000),
        ]
        for address in others { expectNil(PushAddress(address, among: hosts), "\(address)") }
        let school = TalkingSchool(seed: 13)
        try await school.story(["push.hosts": "push.example"]) { browsers in
            let browser = try await browsers.of(school.mother(0))
            let keys = [
                ("key", "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"),
                ("secret", "BTBZMqHH6r4Tts7J_aSIgg"),
            ]
            let refused = try await browser.post("/notifier/devices", [("address", "https://other.example/1")] + keys)
            expectEqual(refused.status, .unprocessableContent)
            let broken = try await browser.post("/notifier/devices", [("address", "https://push.example/1"), ("key", "BCV")])
            expectEqual(broken.status, .badRequest)
            try await expect(school.database.rows("select id from push_device", as: UUID.self).isEmpty)
        }
    }
}
