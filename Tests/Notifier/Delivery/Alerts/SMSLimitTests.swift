import ArgumentParser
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

@Suite("A school's allowance of SMS", .database(NotifierService.migrations)) struct SMSLimitTests {
    @Test("TX-3: by default only absences and changed lessons may use SMS, and the pages offer no more") func usualKinds() async throws {
        try await SMSSchool.withSMSRu { school in
            try await expectEqual(school.allow(), "0 of 1000 SMS are used this month; kinds: absences,lessons")
            try await school.choose([.passages])
            try await school.childComes()
            for kind in SMSAllowance.allKinds { try await school.queue(kind) }
            try await school.send()
            try expectEqual(school.texts.map(\.text).sorted(), ["absences", "lessons"])
            try await expectEqual(school.database.rows("select state from alert where channel = 'gateway'", as: String.self), ["dropped"])

            func page() async throws -> String { try await school.browsers.of(school.school.mother(0)).get("/notifier/subscription").body }
            func input(_ type: String, _ kind: AlertKind) -> String {
                "type=\"\(type)\" name=\"on\" value=\"\(SubscriptionPage.value(school.child, kind, .gateway))\""
            }
            func application() async throws -> String {
                try await school.browsers.of(school.school.person(.secretary)).get("/notifier/applications/\(school.mother.text)").body
            }
            let closed: String = try await page()
            #expect(closed.contains(input("checkbox", .absences)) && !closed.contains(input("checkbox", .passages)))
            #expect(closed.contains(input("hidden", .passages)), "her tick survives saving")
            try await expect(!application().contains("passages gateway"))
            try await school.allow(kinds: Set(SMSAllowance.allKinds))
            try await expect(page().contains(input("checkbox", .passages) + " checked"))
            try await expect(application().contains("value=\"passages gateway\" checked"))
        }
    }

    @Test("TX-3: a reminder reaches a family by SMS only where the school may send announcements", arguments: [false, true])
    func reminder(isAllowed: Bool) async throws {
        try await SMSSchool.withSMSRu { school in
            try await school.allow(kinds: isAllowed ? [.announcements] : [.absences])
            let tick: (String, String) = ("on", SubscriptionPage.value(school.mother, .announcements, .gateway))
            try await school.browsers.of(school.school.mother(0)).post("/notifier/subscription", [tick, ("from", "0"), ("until", "0")])
            let head: Browser = try await school.browsers.of(school.school.person(.director))
            let form: [(String, String)] = [("headline", "Куда"), ("options", "Театр\nЗоопарк"), ("until", (school.school.today + 3).iso)]
            let poll: String = String(try await head.post("/notifier/polls", form).location.prefix { $0 != "?" })
            try await head.post(poll + "/reminder")
            let unreached: [UUID] = try await school.database.rows("select child_id from question_unreached", as: UUID.self)
            expect(!unreached.isEmpty)
            expectEqual(unreached.contains(school.child), !isAllowed)
        }
    }

    @Test("TX-3: at the limit only absences go, until the next month; another school has its own limit") func limit() async throws {
        try await SMSSchool.withSMSRu { school in
            try await school.allow(limit: 3)
            try await school.queue(.lessons, count: 5)
            try await school.send(rounds: 2)
            try await school.queue(.absences)
            try await school.queue(.lessons)
            try await school.send(rounds: 2)
            try expectEqual(school.texts.map(\.text), ["lessons", "lessons", "lessons", "absences"])
            try await expect(school.allow().hasPrefix("4 of 3 "))
            let other: String = try await school.database.transaction { tx in
                try SMSLimitCommand.set(limit: nil, kinds: nil, for: school.school.schools[1], at: Date(), in: tx)
            }
            #expect(other.hasPrefix("0 of 1000 "))

            let nextMonth: Date = Date() + 32 * 86_400
            try await school.queue(.lessons, at: nextMonth)
            try await school.send(at: nextMonth)
            try expectEqual(school.texts.count, 5)
            try await expect(school.allow(at: nextMonth).hasPrefix("1 of 3 "))
        }
    }

    @Test("TX-3: a confirmation code passes the limit, whole, and is counted") func code() async throws {
        try await SMSSchool.withSMSRu { school in
            try await school.allow(limit: 0, kinds: [])
            try await school.database.transaction { tx in
                let contact = ContactChanged(
                    personID: school.mother, version: 1, emailConfirmed: false, phone: "+79990000715", language: "ru")
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            }
            try await expectEqual(school.browsers.of(school.school.mother(0)).post("/notifier/subscription/code").status, .seeOther)
            try await school.send()
            try expectEqual(school.texts.map(\.phone), ["79990000715"])
            try expect(school.texts.allSatisfy { $0.text.contains(/[0-9]{6}/) && !$0.text.hasSuffix("…") && $0.text.utf16.count <= 70 })
            try expect(school.texts.allSatisfy { $0.text.hasPrefix("Звонок: код ") })
            try await expect(school.allow().hasPrefix("1 of 0 "))
        }
    }

    @Test("TX-3: the head is warned once at 80 % of the limit, and anew for a raised limit") func warning() async throws {
        try await SMSSchool.withSMSRu { school in
            let head: TalkingSchool.Person = school.school.person(.director)
            try await school.database.transaction { tx in
                let contact = ContactChanged(personID: head.id, version: 1, email: "head@example.org", emailConfirmed: true, language: "ru")
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            }
            /// Sends more messages, and returns the number of the head's letters and whether his page warns.
            func after(_ count: Int) async throws -> (letters: Int, isShown: Bool) {
                try await school.queue(.lessons, count: count)
                try await school.send()
                _ = try await SendErrands(school.parts).round(at: Date() + 120)
                let subjects: [String] = try await school.database.rows(
                    "select subject from letter where person_id = \(head.id)", as: String.self)
                let page: String = try await school.browsers.of(head).get("/notifier/decisions").body
                expectEqual(page.contains("SMS в месяц. Когда лимит исчерпан, до конца месяца"), page.contains("лимит SMS на исходе"))
                return (
                    subjects.count { $0.contains("лимит SMS на исходе или исчерпан") }, page.contains("лимит SMS на исходе или исчерпан")
                )
            }
            try await school.allow(limit: 10)
            try await expect(after(7) == (0, false))
            try await expect(after(1) == (1, true))
            try await expect(after(2) == (1, true))
            try await school.allow(limit: 20)
            try await expect(after(5) == (1, false))
            try await expect(after(1) == (2, true))
        }
    }

    @Test("sms-limit names a wrong limit or kind") func wrongOptions() throws {
        try expectEqual(SMSLimitCommand.kinds(in: "absences, passages"), [.absences, .passages])
        try expectEqual(SMSLimitCommand.kinds(in: "none"), [])
        for option in ["--limit=-1", "--limit=10000001", "--kinds=absence", "--kinds=absences,"] {
            let error: (any Error)? = #expect(throws: (any Error).self) { try SMSLimitCommand.parse([option]) }
            expectEqual(error.map { SMSLimitCommand.message(for: $0).hasPrefix(option.prefix(7)) }, true, "\(option)")
        }
    }
}
