import Crypto
import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Notifier
@testable import Service
@testable import Web

@Suite("Push services as they really answer", .database(NotifierService.migrations)) struct PushServiceTests {
    /// The browsers of `push_service.py`.
    private enum Way {
        static let (taken, other, gone, throttled, stalled, refusing) = (0, 1, 2, 5, 6, 7)
    }

    private let school = TalkingSchool(seed: 30)
    private var mother: UUID { school.mother(0).id }

    private func device(at address: String) async throws -> UUID {
        try #require(try await school.database.rows("select id from push_device where address = \(address)", as: UUID.self).first)
    }

    /// - Parameter device: nil for the gateway.
    private func queue(_ count: Int, _ kind: AlertKind = .announcements, to device: UUID?) async throws {
        let now = Date()
        let pings = (0..<count).map { _ in
            Ping(
                id: .v7(), personID: mother, channel: device == nil ? .gateway : .push, deviceID: device, kind: kind, title: "Школа",
                text: "Новость", path: "/", expiresAt: now + 3600)
        }
        try await school.database.transaction { try PingQueue.add(pings, at: now, in: $0) }
    }

    private func giveContact() async throws {
        let contact = ContactChanged(
            personID: mother, version: 1, email: "olga@example.org", emailConfirmed: true, phone: "+79990000714", language: "ru")
        try await school.database.transaction { tx in
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            try TextedFamily.confirm(contact.personID, in: tx)
        }
    }

    private func send(_ sender: SendPings, after seconds: TimeInterval = 0) async throws -> Int {
        let count = try await sender.round(at: Date() + seconds)
        await sender.finish()
        return count
    }

    @Test("a service that stalls holds its own bound of requests; 200 pushes through another and an SMS pass it") func stalled()
        async throws
    {
        let stalled = try await PushServer()
        let healthy = try await PushServer(beside: stalled)
        let secret = "whsec_\(Data("a secret of thirty-two characters".utf8).base64EncodedString())"
        let script = Repository.file("Tests/Notifier/sms_gateway.py").path
        let gateway = try await ServingProgram(try TestServers.python, [script, secret])
        let settings = stalled.settings.merging(healthy.settings) { $0 == $1 ? $0 : "\($0), \($1)" }
            .merging(["gateway.url": gateway.address + "/send", "gateway.secret": secret]) { $1 }
        try await school.story(settings) { browsers in
            try await giveContact()
            let browser = try await browsers.of(school.mother(0))
            try await stalled.switchOn(Way.stalled, by: browser)
            try await queue(249, to: try await device(at: stalled.subscriptions[Way.stalled].address))
            try await healthy.switchOn(Way.taken, by: browser)
            let phone = try await device(at: healthy.subscriptions[Way.taken].address)
            try await queue(198, to: phone)
            try await queue(1, .absences, to: phone)
            try await queue(1, to: nil)
            let sender = SendPings(try await school.parts(settings))
            try await expectEqual(sender.round(at: Date()), 2 * PingQueue.perService + 1)
            let begun = try await school.database.rows("select attempts from ping where kind = 'absences'", as: Int.self)
            expectEqual(begun, [1], "an absence goes before what was queued earlier")
            try await eventually("the healthy service and the gateway have theirs") {
                _ = try await sender.round(at: Date())
                return try healthy.told.count >= 200 && !gateway.lines.isEmpty
            }
            let untouched = try await school.database.rows("select distinct service from ping where attempts = 0", as: String.self)
            expectEqual(untouched, [stalled.settings["push.hosts"]])
            let told = try healthy.told
            expectEqual(Set(told.map(\.content.id)).count, 200)
            expectEqual(told.count { $0.urgency == "high" }, 1)
            #expect(told.allSatisfy { $0.topic == nil && $0.isSigned })
            expectEqual(Set(told.map(\.authorization)).count, 1, "signed once")
            stalled.stop()
            await sender.finish()
        }
    }

    @Test("the hosts of one push service share one bound, and all that are known are allowed by default") func services() async throws {
        try await school.story { browsers in
            let browser = try await browsers.of(school.mother(0))
            let key = P256.KeyAgreement.PrivateKey().publicKey.x963Representation.base64URL
            for host in ["jmt17.google.com", "fcm.googleapis.com", "wns2-a.notify.windows.com", "wns2-b.notify.windows.com"] {
                // Only queued: no sender runs in this test.
                let form = [("address", "https://\(host)/a.b/c"), ("key", key), ("secret", Data(count: 16).base64URL)]
                try await expectEqual(browser.post("/notifier/devices", form).status, .seeOther, "\(host)")
            }
            let open = ["windows.com": PingQueue.perService - 1, "googleapis.com": PingQueue.perService]
            let claimed = try await school.database.transaction { try PingQueue.claim(at: Date(), open: open, in: $0) }
            expectEqual(claimed.map(\.service).sorted(), ["google.com", "windows.com"])
        }
    }

    @Test("406 is tried again when Retry-After says; refusals and waiting pushes show in /ready; the badge is transparent")
    func throttled() async throws {
        let service = try await PushServer()
        try await school.story(service.settings) { browsers in
            let parts = try await school.parts(service.settings)
            let sender = SendPings(parts)
            let browser = try await browsers.of(school.mother(0))
            func finding() async throws -> ReadinessFinding {
                let readiness = await Readiness.examine(NotifierService.concerns(parts), limit: .seconds(60))
                #expect(readiness.ready, "the pages go on")
                return try #require(readiness.checks.first { $0.name == "push" })
            }
            try await expectEqual(finding().detail, "none was sent within a day")
            try await service.switchOn(Way.throttled, by: browser)
            try await expectEqual([send(sender), send(sender, after: 60), send(sender, after: 125)], [1, 0, 1])
            try await expectEqual(school.database.rows("select state from ping", as: String.self), ["sent"])
            try await expectEqual(finding().detail, "push services take them")

            let badge = try await browsers.client.execute(uri: try #require(try service.told.last).content.badge, method: .get)
            // The PNG's width, height and colour type 4: grey with alpha.
            expect(
                badge.status == .ok && Array(badge.body.readableBytesView.dropFirst(16).prefix(10)) == [0, 0, 0, 96, 0, 0, 0, 96, 8, 4])

            try await service.switchOn(Way.refusing, by: browser)
            try await queue(2, to: try await device(at: service.subscriptions[Way.refusing].address))
            try await expectEqual(send(sender), 3)
            let refused = try await finding()
            #expect(!refused.ok && refused.detail.contains("the last 3 were refused: answered 403"))
            try await service.switchOn(Way.taken, by: browser)
            try await expectEqual(send(sender), 1)
            try await expect(finding().ok)

            service.stop()
            try await queue(1, to: try await device(at: service.subscriptions[Way.taken].address))
            for seconds in [0.0, 30, 60] { try await expectEqual(send(sender, after: seconds), 1) }
            let waiting = try await finding()
            #expect(!waiting.ok && waiting.detail.contains("1 wait: \(service.origin)"))
        }
    }

    @Test("the owner of a device that is gone gets one letter and reads it on the page, until the browser or he mends it")
    func gone() async throws {
        let service = try await PushServer()
        try await school.story(service.settings) { browsers in
            try await giveContact()
            let sender = SendPings(try await school.parts(service.settings))
            let browser = try await browsers.of(school.mother(0))
            let sentence = "больше не приходят уведомления"
            func letters() async throws -> [String] {
                try await school.database.rows("select body_text || body_html from letter where state = 'waiting'", as: String.self)
            }
            func isSaid() async throws -> Bool {
                let isAtHome = try await browser.get("/notifier/home").body.contains(sentence)
                try await expectEqual(browser.get("/notifier/subscription").body.contains(sentence), isAtHome)
                return isAtHome
            }
            func renew(_ way: Int, previous: Int?, by browser: Browser) async throws -> HTTPResponse.Status {
                let new = service.subscriptions[way]
                let old = previous.map { service.subscriptions[$0].address } ?? ""
                let form = [("address", new.address), ("key", new.key), ("secret", new.secret), ("previous", old)]
                return try await browser.post("/notifier/devices/renewal", form).status
            }
            try await expectEqual(renew(Way.taken, previous: nil, by: browser), .conflict, "a browser switches nothing on by itself")
            try await service.switchOn(Way.gone, by: browser)
            let phone = try await device(at: service.subscriptions[Way.gone].address)
            try await queue(2, to: phone)
            try await expectEqual(send(sender), 3)
            let written = try await letters()
            expectEqual(written.count, 1)
            #expect(written.allSatisfy { $0.contains(sentence) && $0.contains("https://school.test/notifier/subscription") })
            try await expect(isSaid())
            let reached = try await school.database.read { [mother] tx in try PushDevice.of([mother], in: tx) }
            #expect(reached.isEmpty)

            try await expectEqual(renew(Way.taken, previous: Way.gone, by: try await browsers.of(school.mother(1))), .conflict)
            for _ in 1...2 { try await expectEqual(renew(Way.taken, previous: Way.gone, by: browser), .seeOther) }
            try await expect(!isSaid())
            try await expect(letters().isEmpty)
            // A browser that does not say which address it had; what waits goes to the new one.
            try await queue(1, to: phone)
            try await expectEqual(renew(Way.other, previous: nil, by: browser), .seeOther)
            try await expectEqual(send(sender), 1)
            try expectEqual(service.told.map(\.path), ["/gone/2", "/gone/2", "/gone/2", "/taken/1"])

            for mend in ["dismissed", "switched on anew"] {
                try await service.switchOn(Way.gone, by: browser)
                let lost = try await device(at: service.subscriptions[Way.gone].address)
                try await expectEqual(send(sender), 1)
                try await expect(isSaid())
                if mend == "dismissed" {
                    try await expectEqual(browser.post("/notifier/devices/\(lost.text)/end").status, .seeOther)
                } else {
                    try await service.switchOn(Way.taken, by: browser)
                }
                try await expect(!isSaid(), "\(mend)")
            }
        }
    }

    @Test("a session that ends against its owner's wish is reported as a lost device; a sign-out is not", arguments: [true, false])
    func endedSession(isUnwanted: Bool) async throws {
        let service = try await PushServer()
        try await school.story(service.settings) { browsers in
            try await giveContact()
            let parts = try await school.parts(service.settings)
            try await service.switchOn(Way.taken, by: try await browsers.of(school.mother(0)))
            let session = try #require(try await school.database.rows("select session_id from push_device", as: UUID.self).first)
            let ended = SessionEnded(sessionID: session, personID: mother, at: Date(), isUnwanted: isUnwanted)
            let reaction = WhenSessionEnds(lost: LostDevices(pages: parts.pages, publicAddress: parts.publicAddress))
            for _ in 1...2 { try await school.database.transaction { try reaction.react(to: ended, at: Date(), in: $0) } }

            let letters = try await school.database.rows("select body_text from letter", as: String.self)
            expectEqual(letters.map { $0.contains("больше не приходят уведомления") }, isUnwanted ? [true] : [])
            let home = try await browsers.of(school.mother(0)).get("/notifier/home").body
            expectEqual(home.contains("больше не приходят уведомления"), isUnwanted)
            _ = try await send(SendPings(parts))
            try expect(service.told.isEmpty, "what waited for the device is not sent")
        }
    }

    @Test("a queued push is dropped once its recipient has lost the child") func lostRights() async throws {
        let service = try await PushServer()
        try await school.story(service.settings) { browsers in
            let sender = SendPings(try await school.parts(service.settings))
            try await service.switchOn(Way.taken, by: try await browsers.of(school.mother(0)))
            try await expectEqual(send(sender), 1)
            try await queue(1, to: try await device(at: service.subscriptions[Way.taken].address))
            try await school.database.execute("update directory_guardianship set until_on = current_date - 2 where guardian_id = \(mother)")
            try await expectEqual(send(sender), 0)
            try expectEqual(service.told.count, 1)
            try await expectEqual(school.database.rows("select state from ping", as: String.self), ["sent"])
        }
    }

    @Test("a VAPID token lasts an hour, for one push service; `check` warns of a contact that Apple refuses") func signatures() async throws
    {
        let key = try await school.database.transaction { try PushKey.own(in: $0) }
        let signatures = PushSignatures()
        let now = Date()
        func token(_ origin: String, after seconds: TimeInterval) throws -> String {
            try signatures.authorization(for: origin, by: key, contact: "mailto:it@school.example", at: now + seconds)
        }
        let first = try token("https://a.example", after: 0)
        try expect(token("https://b.example", after: 1) != first)
        try expectEqual(token("https://a.example", after: 3599), first)
        try expect(token("https://a.example", after: 3600) != first)

        let cases = [([:], false), (["push.contact": "mailto:it@school.example"], true), (["push.hosts": ""], true)]
        for (settings, isRight) in cases {
            let checks = NotifierService.checks(try await school.parts(settings)).filter { $0.name == "push.contact" }
            let readiness = await Readiness.examine(checks, limit: .seconds(60))
            expect(readiness.ready && readiness.checks.map(\.ok) == [isRight], "\(settings)")
        }
    }
}

@Suite("What push services are told and answer") struct PushFieldTests {
    @Test("a contact is mailto: or https: at a public name") func contacts() {
        for contact in ["mailto:it@school.example", "https://cabinet.school.example:8443", "https://школа.рф/it?a=1"] {
            #expect(PushHealth.isPublic(contact), "\(contact)")
        }
        let wrong = [
            "", "it@school.example", "mailto: it@school.example", "mailto:<it@school.example>", "mailto:root@localhost", "mailto:",
            "http://school.example", "https://localhost:8443", "https://10.0.0.5", "https://[::1]/", "https://zvonok.local",
            "https://zvonok", "https://school..example", "https://",
        ]
        for contact in wrong { #expect(!PushHealth.isPublic(contact), "\(contact)") }
    }

    @Test("Retry-After is seconds or a date, and no value leaves the range of a date") func retryAfter() {
        let now = Date(timeIntervalSince1970: 1_795_586_400)
        let cases: [(String?, TimeInterval?)] = [
            ("120", 120), ("Wed, 25 Nov 2026 06:05:00 GMT", 300), ("Wed, 25 Nov 2026 05:00:00 GMT", 0), ("-5", 0),
            ("1e300", RetryAfter.longest), ("inf", RetryAfter.longest), ("nan", nil), ("soon", nil), (nil, nil),
        ]
        for (field, seconds) in cases { expectEqual(RetryAfter.seconds(field, at: now), seconds, "\(field ?? "none")") }
    }
}
