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

@testable import Notifier
@testable import Web

@Suite("Alerts", .database(NotifierService.migrations)) struct AlertTests {
    let school = SchoolOfTests()
    private let now = SchoolZone.moscow.date(SchoolZone.moscow.day(of: Date()) - 1, TimeOfDay(hour: 12, minute: 0) ?? .midnight)

    private func sender() async throws -> SendAlerts {
        SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages,
            publicAddress: "https://school.test")
    }

    private func absence(_ version: Int64 = 1, id: UUID, at moment: Date, ended: Bool = false) -> Notice {
        Notice(
            id: id, childID: school.masha, schoolID: school.school, day: SchoolZone.moscow.day(of: moment), at: moment, audience: .family,
            topic: .attendance, facts: .attendance(Notice.Attendance(subject: "Алгебра", lessonNumber: 3, state: .absent)),
            version: version, isEnded: ended)
    }

    private func tell(_ notices: [Notice], at moment: Date) async throws {
        try await school.database.transaction { tx in
            try Notice.tell(notices, in: tx)
            try PlanAlerts.plan(notices, at: moment, in: tx)
        }
    }

    private func letters() async throws -> [(person: UUID, subject: String)] {
        try await school.database.rows(
            "select person_id, subject from letter where kind = 'alert' order by queued_at, person_id", as: UUID.self, String.self
        ).map { (person: $0.0, subject: $0.1) }
    }

    @Test(
        "BY-13: one letter for a happening, however often the broker delivers it; what comes together goes together",
        arguments: Seeds.of(0..<6, atLeast: 3))
    func once(seed: Int) async throws {
        try await school.open()
        var dice = SeededGenerator(seed: seed)
        let ids = (1...(1 + seed % 3)).map { _ in dice.uuid() }
        for _ in 1...4 {
            for id in ids.shuffled(using: &dice) { try await tell([absence(id: id, at: now)], at: now) }
        }
        let sender = try await sender()
        try await expectEqual(sender.send(at: now.addingTimeInterval(10)).letters, 0)
        for minute in 2...5 {
            _ = try await sender.send(at: now.addingTimeInterval(Double(minute) * 60))
            for id in ids { try await tell([absence(id: id, at: now)], at: now) }
        }
        let sent = try await letters()
        expectEqual(sent.map(\.person), [school.mother])
        #expect(sent.first?.subject.wholeMatch(of: /Маша: пропуск \d+\s\w+ без записки( \(алгебра\))?/) != nil)
    }

    @Test("BY-13: what is no longer true, old, or none of the reader's business is told to nobody") func stillTrue() async throws {
        try await school.open()
        let sender = try await sender()
        let corrected = UUID.v7()
        let old = UUID.v7()
        let revoked = UUID.v7()
        try await tell([absence(id: corrected, at: now)], at: now)
        try await tell([absence(2, id: corrected, at: now, ended: true)], at: now)
        try await tell([absence(id: old, at: now.addingTimeInterval(-5 * 3600))], at: now)
        try await expectEqual(sender.send(at: now.addingTimeInterval(90)).letters, 0)
        try await tell([absence(id: revoked, at: now)], at: now)
        let mother = school.mother
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: mother, version: 2, roles: [], children: []))], in: tx)
        }
        try await expectEqual(sender.send(at: now.addingTimeInterval(90)).letters, 0)
        try await expect(letters().isEmpty)
    }

    @Test("BY-13: nobody is woken; in the morning he hears what is still news, by the clock of his school") func quiet() async throws {
        try await school.open()
        let sender = try await sender()
        let day = SchoolZone.moscow.day(of: now)
        let late = SchoolZone.moscow.date(day, TimeOfDay(hour: 23, minute: 0) ?? .midnight)
        let mark = Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: day, at: late, audience: .guardians,
            topic: .money,
            facts: .lowBalance(available: Money(roubles: 20), threshold: Money(roubles: 500)), version: 1)
        try await tell([mark], at: late)
        try await expectEqual(sender.send(at: late.addingTimeInterval(120)).letters, 0)
        let morning = SchoolZone.moscow.date(day + 1, TimeOfDay(hour: 7, minute: 0) ?? .midnight)
        try await expectEqual(sender.send(at: morning.addingTimeInterval(-60)).letters, 0)
        try await expectEqual(sender.send(at: morning.addingTimeInterval(1)).letters, 1)
        let text: String = try await school.database.rows("select body_text from letter", as: String.self).joined()
        let payment = "https://school.test/ledger/children/\(school.masha.text)/top-up?amount=500"
        #expect(text.contains("Пополнить на 500\u{a0}₽: \(payment)"))
    }

    @Test(
        "BY-13: nobody is woken from Kaliningrad to Kamchatka, and nobody waits longer than the night",
        arguments: [
            "Europe/Kaliningrad", "Europe/Moscow", "Europe/Samara", "Asia/Yekaterinburg", "Asia/Omsk", "Asia/Krasnoyarsk", "Asia/Irkutsk",
            "Asia/Yakutsk", "Asia/Vladivostok", "Asia/Magadan", "Asia/Kamchatka",
        ])
    func zones(name: String) throws {
        let zone = try #require(SchoolZone(name))
        for quarter in 0..<(4 * 48) {
            let moment = SchoolZone.moscow.date(school.day, .midnight).addingTimeInterval(Double(quarter) * 900)
            let told = QuietHours.usual.next(after: moment, in: zone)
            #expect(!QuietHours.usual.contains(zone.timeOfDay(of: told)))
            #expect(moment <= told && told.timeIntervalSince(moment) <= 9 * 3600)
            if !QuietHours.usual.contains(zone.timeOfDay(of: moment)) { expectEqual(told, moment) }
        }
    }

    @Test("BY-13: five thousand repeats, some of them hours too late, raise no alert more", .timeLimit(.minutes(1))) func repeats()
        async throws
    {
        try await school.open()
        var dice = SeededGenerator(seed: 23)
        let ids = (0..<100).map { _ in dice.uuid() }
        try await tell(ids.map { absence(id: $0, at: now) }, at: now)
        func alerts() async throws -> [Int] { try await school.database.rows("select count(*) from alert", as: Int.self) }
        let before = try await alerts()
        #expect(before != [0])
        let sender = try await sender()
        try await expectEqual(sender.send(at: now.addingTimeInterval(90)).letters, 1)
        for round in 1...50 {
            // What is heard five hours later, and what happened five hours before, is news to nobody.
            let late = (0..<10).map { _ in absence(id: dice.uuid(), at: now.addingTimeInterval(-5 * 3600)) }
            let again = ids.shuffled(using: &dice).map { absence(id: $0, at: now) }
            try await tell(again + late, at: now.addingTimeInterval(Double(round) * 360))
        }
        try await expectEqual(alerts(), before)
        try await expectEqual(sender.send(at: now.addingTimeInterval(4000)).letters, 0)
        try await expectEqual(letters().count, 1)
    }

    @Test("quiet hours go over midnight, and are none when they begin as they end")
    func hours() throws {
        func time(_ hour: Int) throws -> TimeOfDay { try #require(TimeOfDay(hour: hour, minute: 0)) }
        for from in 0...23 {
            for until in 0...23 {
                let hours = QuietHours(from: try time(from), until: try time(until))
                for hour in 0...23 {
                    // Counted hour by hour from the beginning.
                    let isQuiet = (hour - from + 24) % 24 < (until - from + 24) % 24
                    try expectEqual(hours.contains(time(hour)), isQuiet, "\(from) to \(until) at \(hour)")
                    let moment = SchoolZone.moscow.date(school.day, try time(hour))
                    let next = hours.next(after: moment, in: .moscow)
                    expect(isQuiet ? next > moment && SchoolZone.moscow.timeOfDay(of: next) == hours.until : next == moment)
                }
            }
        }
    }

    @Test(
        "BY-13, NT-09: adult by child by kind by channel: what is switched off does not come, and the page keeps it",
        arguments: AlertKind.ofChildren)
    func choice(kind: AlertKind) async throws {
        let school = TalkingSchool(seed: 5)
        let mother = school.mother(0)
        let child = school.pupil(0)
        try await school.story { browsers in
            let browser = try await browsers.of(mother)
            let wanted = SubscriptionPage.value(child.id, kind, .email)
            let saved = try await browser.post("/notifier/subscription", [("on", wanted), ("from", "22"), ("until", "7")])
            expectEqual(saved.status, .seeOther)
            let page = try await browser.get("/notifier/subscription")
            let ticked = page.body.matches(of: /name="on" value="([^"]+)" checked/).map { String($0.output.1) }
            expectEqual(ticked, [wanted])
            let choices = try await school.database.read { try AlertChoices(of: [mother.id], in: $0) }
            for other in AlertKind.ofChildren {
                expectEqual(choices.isOn(other, by: .email, for: mother.id, about: child.id), other == kind)
            }
        }
    }

    @Test("NT-03: a preset sets every tick, and the page says which one holds") func presets() async throws {
        let school = TalkingSchool(seed: 5)
        try await school.story { browsers in
            let browser = try await browsers.of(school.mother(0))
            func offered() async throws -> [String] {
                try await browser.get("/notifier/subscription").body.matches(of: /name="preset" value="(\w+)"/)
                    .map { String($0.output.1) }
            }
            try await expectEqual(offered(), ["quiet", "everything"])
            for preset in ["everything", "quiet", "important"] {
                try await expectEqual(
                    browser.post("/notifier/subscription/preset", [("preset", preset)]).status, .seeOther)
                try await expectEqual(offered(), AlertPreset.allCases.map(\.rawValue).filter { $0 != preset })
                let page: String = try await browser.get("/notifier/subscription").body
                let ticks: [Bool] = page.matches(of: /name="on" value="[^"]+"( checked)?/).map { $0.output.1 != nil }
                expectEqual(Set(ticks), ["everything": [true], "quiet": [false], "important": [true, false]][preset])
            }
            _ = try await browser.post("/notifier/subscription", [("on", "none"), ("from", "22"), ("until", "7")])
            try await expectEqual(offered(), ["important", "everything"])
        }
    }

    @Test("MS-08, NT-04: a copy of a message goes by mail to who wants it, not at night, and not once it was read") func copies()
        async throws
    {
        let school = TalkingSchool(seed: 6)
        let mother = school.mother(0)
        let teacher = school.person(.classTeacher)
        try await school.story { browsers in
            try await school.database.transaction { tx in
                try NotifierHearings.remember(
                    contacts: [
                        Received(
                            ContactChanged(personID: mother.id, version: 1, email: "m@example.org", emailConfirmed: true, language: "ru"))
                    ],
                    in: tx)
            }
            let browser = try await browsers.of(mother)
            let writer = try await browsers.of(teacher)
            let form = [("to", Recipient(Audience(.guardians, school.classes[0].id), mother.id).key), ("text", "Секретная тема")]
            func waiting() async throws -> [String] {
                try await school.database.rows("select body_text from letter where kind = 'message' and state = 'waiting'", as: String.self)
            }
            try await browser.post("/notifier/subscription/copies")
            try await expectEqual(writer.post("/notifier/messages", form).status, .seeOther)
            try await expect(waiting().isEmpty)
            let wanted = SubscriptionPage.value(mother.id, .messages, .email)
            // Nobody is disturbed at any hour but one: the copy waits for it.
            let hour = SchoolZone.moscow.timeOfDay(of: Date()).hour
            let hours = [("from", "\(hour)"), ("until", "\((hour + 2) % 24)")]
            try await expectEqual(browser.post("/notifier/subscription", [("on", wanted)] + hours).status, .seeOther)
            let sent = try await writer.post("/notifier/messages", form)
            let copy = try #require(try await waiting().first)
            #expect(copy.contains("Секретная тема") && copy.contains(teacher.name.full))
            let due = try await school.database.rows(
                "select try_after > now() + interval '5 minutes' from letter where kind = 'message'", as: Bool.self)
            expectEqual(due, [true])
            try await expectEqual(browser.get(String(sent.location.prefix { $0 != "?" })).status, .ok)
            try await expect(waiting().isEmpty)
        }
    }

    @Test("MS-08, NT-04: from his profile a pupil too has copies of his messages sent, and stops them; «Уведомления» says the same")
    func copiesFromTheProfile() async throws {
        let school = TalkingSchool(seed: 7)
        let pupil = school.pupil(0)
        try await school.story { browsers in
            let browser = try await browsers.of(pupil)
            let copies = "/notifier/subscription/copies"
            let box = SubscriptionPage.value(pupil.id, .messages, .email)
            for isOn in [true, false] {
                let saved = try await browser.post(copies, isOn ? [("copies", "on")] : [])
                expect(saved.status == .seeOther && saved.location == "/identity/profile?done=copies")
                let form = try await browser.get(copies)
                expect(form.status == .ok && form.body.contains("копии сообщений") && form.body.contains(" checked") == isOn)
                let page = try await browser.get("/notifier/subscription")
                expect(page.status == .ok && page.body.contains("value=\"\(box)\" checked") == isOn)
            }
        }
    }
}
