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

@Suite("Choosing SMS, and what the pages say of them", .database(NotifierService.migrations)) struct SMSChoiceTests {
    private static let nothingChosen: String = "Для SMS ничего не выбрано"

    @Test("AX-07, TX-3: an application offers the allowed kinds of SMS, needs no address for them, and says when none will go")
    func application() async throws {
        try await SMSSchool.withSMSRu { school in
            let office: Browser = try await school.browsers.of(school.school.person(.secretary))
            let address: String = "/notifier/applications/\(school.mother.text)"
            try await office.post(address + "/end")
            let form: String = try await office.get(address).body
            expect(form.contains("value=\"absences gateway\" checked") && form.contains("value=\"lessons gateway\" checked"))
            expect(!form.contains("passages gateway") && !form.contains("meals gateway"))

            let paper: [(String, String)] = [("phone", "89990000815"), ("email", ""), ("day", school.school.today.iso)]
            let mailed = try await office.post(address, paper + [("on", "passages email")])
            expect(mailed.status == .unprocessableContent && mailed.body.contains("Впишите адрес"))

            let closed = try await office.post(address, paper + [("on", "passages gateway")])
            let silent: String = try await office.get(closed.location).body
            expect(silent.contains("SMS приходить не будут") && silent.contains("SMS не получает"))
            try await expectEqual(school.ticks(), [])

            let recorded = try await office.post(address, paper + [("on", "absences gateway")])
            expectEqual(recorded.location, "/notifier/applications?done=1")
            let list: String = try await office.get(recorded.location).body
            expect(list.contains("+7 999 000-08-15") && !list.contains("SMS не получает"))
            try await expectEqual(school.ticks(), ["absences"])
            try await expect(school.database.read { try ContactAddress.emails(of: [school.mother], in: $0) }.isEmpty)
            try await school.queue(.absences)
            try await school.send()
            try expectEqual(school.texts.map(\.phone), ["79990000815"])
        }
    }

    @Test("TX-1, TX-3: confirming a number ticks the allowed urgent kinds, unless an SMS is chosen", arguments: [false, true])
    func confirmation(hasChosen: Bool) async throws {
        try await SMSSchool.withSMSRu { school in
            try await school.allow(kinds: [.absences, .lessons, .money])
            if hasChosen { try await school.choose([.lessons]) }
            let mother: Browser = try await school.askForCode()
            try await school.send()
            let code: String = String(try #require(try school.texts.first?.text.firstMatch(of: /[0-9]{6}/)).output)
            try await mother.post("/notifier/subscription/number", [("code", code)])
            try await expectEqual(school.ticks(), hasChosen ? ["lessons"] : ["absences", "lessons"])
            try await expect(mother.get("/notifier/subscription").body.contains("Для SMS выбрано: "))

            for preset in ["quiet", "important"] { try await mother.post("/notifier/subscription/preset", [("preset", preset)]) }
            try await mother.post("/notifier/subscription/number", [("code", code)])
            let cleared: String = try await mother.get("/notifier/subscription").body
            expect(cleared.contains(Self.nothingChosen) && cleared.contains("action=\"/notifier/subscription/sms\""))
            try await expectEqual(mother.post("/notifier/subscription/sms").status, .seeOther)
            try await expectEqual(school.ticks(), ["absences", "lessons"])
            try await expect(!mother.get("/notifier/subscription").body.contains(Self.nothingChosen))
        }
    }

    @Test("with the signed gateway, confirming a number ticks nothing") func signedGateway() async throws {
        try await TextedFamily.story { family in
            try await family.browser.post("/notifier/subscription/preset", [("preset", "quiet")])
            try await family.enter("+79990000715")
            try await expect(family.accepts(family.code()))
            try await expectEqual(family.browser.post("/notifier/subscription/sms").status, .conflict)
            let ticked: [String] = try await family.database.rows("select kind from alert_choice where is_on", as: String.self)
            expect(ticked.isEmpty)
        }
    }

    @Test(
        "TX-1: the page tells what has become of a code, and check claims no more than it has seen",
        arguments: [
            ("100", "Код отправлен."), ("207", "Код не отправлен"), ("all:201", "Код пока не удалось отправить"),
            ("lost", "Неизвестно, ушёл ли код"),
        ])
    func fateOfCode(fate: String, sentence: String) async throws {
        try await SMSSchool.withSMSRu([fate]) { school in
            let mother: Browser = try await school.askForCode()
            try await expect(mother.get("/notifier/subscription").body.contains("Код отправляется"))
            try await expectEqual(school.finding().detail, "none was sent within a day")
            try await school.send()
            let page: String = try await mother.get("/notifier/subscription").body
            expect(page.contains(sentence) && !page.contains("Код отправляется"))
            expectEqual(page.contains("one-time-code"), fate != "207")
            try await expectEqual(school.finding().detail == "it takes them", fate == "100")
        }
    }
}

extension SMSSchool {
    /// Returns the kinds that are ticked for SMS about the child.
    fileprivate func ticks() async throws -> [String] {
        try await database.rows(
            """
            select kind from alert_choice where person_id = \(mother) and child_id = \(child) and channel = 'gateway' and is_on
            order by kind
            """, as: String.self)
    }

    /// Gives the mother's profile a number, asks for its code, and returns her browser.
    fileprivate func askForCode() async throws -> Browser {
        try await database.transaction { tx in
            let contact = ContactChanged(personID: mother, version: 1, emailConfirmed: false, phone: "+79990000715", language: "ru")
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
        }
        let browser: Browser = try await browsers.of(school.mother(0))
        try await expectEqual(browser.post("/notifier/subscription/code").status, .seeOther)
        return browser
    }
}
