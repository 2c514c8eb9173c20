import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Confirmed numbers", .database(NotifierService.migrations)) struct ConfirmedNumberTests {
    private static let own: String = "+79990000714"
    private static let second: String = "+79990000715"
    private static let mistyped: String = "+79990000741"

    private static func other(than code: String) -> String { code == "000000" ? "000001" : "000000" }

    @Test("TX-1: a mistyped number receives one code, which names nobody; the corrected one receives alerts once it is confirmed")
    func mistyping() async throws {
        try await TextedFamily.story { family in
            try await family.enter(Self.mistyped)
            try await expectEqual(family.numbersTold(), [])
            try await expect(family.asks(family.browser, at: "/notifier/home"))
            try await expect(family.browser.get("/notifier/subscription").body.contains("Отправить код на +7 999 000-07-41"))
            for _ in 1...2 { try await family.browser.post("/notifier/subscription/code") }
            let texts: [TextedFamily.Text] = try await family.send()
            expectEqual(texts.map(\.phone), [Self.mistyped])
            let stray: String = try #require(texts.first?.code)
            expectEqual(texts.map(\.text), ["Звонок: Код \(stray) подтвердит ваш номер. Никому его не сообщайте."])
            #expect(texts.allSatisfy { $0.text.utf16.count <= 70 })
            try await expectEqual(family.numbersTold(), [])

            try await family.enter(Self.own)
            try await expect(!family.accepts(stray))
            let code: String = try await family.code()
            try await expect(family.browser.get("/notifier/subscription").body.contains("one-time-code"))
            try await expect(family.accepts(code))
            try await expectEqual(family.numbersTold(), [Self.own])
            try await expect(!family.asks(family.browser, at: "/notifier/home"))
            try await family.enter(Self.own)
            try await expectEqual(family.numbersTold(), [Self.own], "a profile that is saved with the same number stays confirmed")
        }
    }

    @Test("TX-1: after a change, neither number gets what was queued, and the former one must be confirmed anew") func change() async throws
    {
        try await TextedFamily.story { family in
            try await family.enter(Self.own)
            try await expect(family.accepts(family.code()))
            try await family.childComes()
            try await expectEqual(family.database.rows("select kind from ping where ended_at is null", as: String.self), ["passages"])
            try await family.enter(Self.mistyped)
            try await expectEqual(family.send().count, 0)
            try await family.browser.post("/notifier/subscription/code")
            try await family.enter(Self.own)
            try await expectEqual(family.numbersTold(), [])
        }
    }

    @Test("TX-1: a code takes five guesses and lasts ten minutes, and a person gets three in 24 hours") func limits() async throws {
        try await TextedFamily.story { family in
            try await family.enter(Self.own)
            let guessed: String = try await family.code()
            for _ in 1...5 { try await expect(!family.accepts(Self.other(than: guessed))) }
            try await expect(!family.accepts(guessed))
            let expired: String = try await family.code()
            try await family.wait(600)
            try await expect(!family.accepts(expired))
            _ = try await family.code()
            try await family.enter(Self.second)
            try await family.wait(85_000)
            let refused = try await family.browser.post("/notifier/subscription/code")
            expectEqual(refused.status, .unprocessableContent)
            #expect(refused.body.contains("За сутки вам отправлено три кода"))
            try await expectEqual(family.send().count, 0)

            try await family.wait(800)
            try await PhoneCodes.sweep(at: Date(), in: family.database)
            try await expectEqual(family.database.rows("select id from phone_code", as: UUID.self).count, 1)
            let code: String = try await family.code()
            for _ in 1...4 { try await expect(!family.accepts(Self.other(than: code))) }
            try await expect(!family.accepts("12"), "an incomplete code is no guess")
            try await expect(family.accepts(code))
        }
    }

    @Test("TX-1: a code is in no personal file and in no reason of a failure, and erasure leaves no number") func secrecy() async throws {
        try await TextedFamily.story { family in
            let mother: UUID = family.mother
            try await family.enter(Self.own)
            try await family.browser.post("/notifier/subscription/code")
            let viewer: Viewer = Viewer(personID: mother, sessionID: .v7(), rightsNumber: 1, name: "")
            let reading: KeptReading = KeptReading(of: mother, by: viewer, on: family.school.today)
            let file: KeptFile = try await family.database.read { try WhatIsKept.book.file(reading, service: "notifier", in: $0) }
            let tables: [String] = file.parts.map(\.table)
            #expect(tables.contains("phone_code"))
            #expect(!tables.contains("ping"))
            #expect(!file.parts.flatMap(\.rows).flatMap(\.keys).contains("digest"))
            let code: String = try #require(try await family.send().first?.code)
            try await expectEqual(family.database.rows("select body from ping", as: String.self), [""])
            let ping: Ping = Ping(
                id: .v7(), personID: mother, channel: .gateway, kind: .code, title: "", text: code, path: "/", expiresAt: Date())
            expectEqual(ping.withoutCode(.refused("answered 400 Код \(code)")), .refused("answered 400 Код …"))
            expectEqual(ping.withoutCode(.later("text=%20\(code)", after: 5)), .later("text=%…", after: 5))
            try await expect(family.accepts(code))
            try await family.database.transaction { try WhatIsKept.book.forget(mother, in: $0) }
            let left: SQL = "select phone from phone_code union all select phone from confirmed_phone"
            let numbers: [String] = try await family.database.rows(left, as: String.self)
            expectEqual(numbers, [])
        }
    }

    @Test("TX-1, AX-07: an application's number needs no code, and yields only to a confirmed one") func application() async throws {
        try await TextedFamily.story { family in
            try await family.sign(for: Self.second)
            try await expectEqual(family.numbersTold(), [Self.second])
            try await family.enter(Self.second)
            try await expect(!family.asks(family.browser, at: "/notifier/home"))
            try await family.enter(Self.own)
            try await expectEqual(family.numbersTold(), [Self.second])
            try await expect(family.accepts(family.code()))
            try await expectEqual(family.numbersTold(), [Self.own])
        }
    }

    @Test("TX-1: the upgrade keeps the numbers that received messages, until they change, and their owners are asked to confirm")
    func upgrade() async throws {
        let path: URL = Repository.file("Services/Notifier/Migrations/2126-confirmed-phones.sql")
        let migration: String = try String(contentsOf: path, encoding: .utf8)
        let carryOver: String = String(migration[try #require(migration.firstRange(of: "insert into confirmed_phone")).lowerBound...])
        try await TextedFamily.story { family in
            let teacher: TalkingSchool.Person = family.school.person(.subjectTeacher)
            let pupil: TalkingSchool.Person = family.school.pupil(0)
            for person in [family.mother, teacher.id, pupil.id, family.school.mother(1).id] { try await family.enter(Self.own, of: person) }
            try await family.database.transaction { tx in
                for person in [teacher.id, pupil.id] { try AlertChoices.choose([(person, .messages, .gateway, true)], for: person, in: tx) }
                try tx.execute("\(unescaped: carryOver)")
            }
            let kept: [UUID] = try await family.database.rows("select person_id from confirmed_phone", as: UUID.self)
            expectEqual(Set(kept), [family.mother, teacher.id, pupil.id])
            try await expectEqual(family.numbersTold(), [Self.own])
            try await expect(family.asks(family.browser, at: "/notifier/home"))
            try await expect(family.asks(family.browsers.of(pupil), at: "/notifier/home"))
            try await expect(family.asks(family.browsers.of(teacher), at: "/notifier/waiting"))
            try await family.enter(Self.mistyped)
            try await expectEqual(family.numbersTold(), [])
        }
    }

    @Test(
        "TX-1: no sequence of changing, mistyping and confirming numbers tells an unconfirmed number of a child", arguments: Seeds.of(0..<4)
    )
    func sequences(seed: Int) async throws {
        try await TextedFamily.story { family in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            var profile: String? = Self.own
            var signed: String?
            try await family.enter(profile)
            // The codes that the mother has read on her own telephones, and how many codes were sent since the day began.
            var read: [(phone: String, code: String)] = [(Self.own, try await family.code())]
            var codesToday: Int = 1
            try await expect(family.accepts(read[0].code))
            var confirmed: String? = Self.own
            try await expectEqual(family.numbersTold(), [Self.own])
            for step in 0..<80 {
                switch dice.below(10) {
                case 0, 1:
                    let numbers: [String?] = [Self.own, Self.second, Self.mistyped, nil]
                    let next: String? = numbers[dice.below(numbers.count)]
                    if next != profile { confirmed = nil }
                    profile = next
                    try await family.enter(next)
                case 2, 3: try await family.browser.post("/notifier/subscription/code")
                case 4, 5:
                    let (phone, code) = read[dice.chance(70) ? read.count - 1 : dice.below(read.count)]
                    if try await family.accepts(code), confirmed == nil {
                        expectEqual(phone, profile, "step \(step): a code confirms only the number that received it")
                        confirmed = phone
                    }
                case 6:
                    signed = dice.chance(40) ? Self.second : nil
                    try await family.sign(for: signed)
                case 7:
                    try await family.wait(86_400)
                    codesToday = 0
                default: try await family.childComes()
                }
                // Otherwise the queue outlasts the next step.
                guard dice.chance(60) else { continue }
                try await family.childComes()
                let texts: [TextedFamily.Text] = try await family.send()
                let told: Set<String> = Set(texts.filter { $0.kind != "code" }.map(\.phone))
                expectEqual(told, Set([confirmed ?? signed].compactMap(\.self)), "step \(step)")
                for text in texts where text.kind == "code" {
                    codesToday += 1
                    expectEqual(text.phone, profile, "step \(step)")
                    #expect(!text.text.contains("Маша"))
                    #expect(codesToday <= 3)
                    if text.phone != Self.mistyped { read.append((text.phone, try #require(text.code))) }
                }
            }
        }
    }
}
