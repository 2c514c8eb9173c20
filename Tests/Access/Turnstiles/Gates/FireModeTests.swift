import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Synchronization
import Testing

@testable import Access

@Suite("Fire mode", .database(AccessService.migrations)) struct FireModeTests {
    private let site = SchoolWithOnlineGate()

    private struct BrokerAway: Error {}

    private final class Sent: Sendable {
        let letters = Mutex<[String]>([])
    }

    /// One round; gives «gate body» of what it sent.
    private func send(meanwhile: @escaping @Sendable () async throws -> Void = {}) async throws -> [String] {
        let sent = Sent()
        let sender = SendGateModes(context: JobContext(site.database, Outbox(service: "test"))) { letters in
            try await meanwhile()
            sent.letters.withLock { $0 += letters.map { "\($0.name) \(String(decoding: $0.body, as: UTF8.self))" } }
        }
        _ = try await sender.round()
        return sent.letters.withLock { $0.sorted() }
    }

    private func isOn() async throws -> Bool { try await site.database.read { try FireMode.isOn(school: site.school.school, in: $0) } }

    @Test("BY-09: the guard starts it and the head ends it; meanwhile every card passes, and both are on record") func switched()
        async throws
    {
        try await site.school.story { [self] client in
            try await site.equip()
            try await site.addGate("clock", place: "Учительская", settings: DeviceSettings(make: .zkTeco, serial: "A1"))
            try await site.setRule(lastGrade: 7)
            try await site.publish([1: [SchoolWithOnlineGate.lesson(1)]])
            let keeper = try await site.school.browser(client, site.school.gateGuard)
            let head = try await site.school.browser(client, site.head)
            let path = "/access/schools/\(site.school.school.text)/fire"
            let calm = try await keeper.visit("/access/fire").body
            // The head reads who is inside, and lets nobody in.
            try await expectEqual(head.visit("/access/inside").status, .ok)
            try await expectEqual(head.get("/access/schools/\(site.school.school.text)/by-hand").status, .notFound)
            #expect(calm.contains("\(path)/start") && !calm.contains("Включён пожарный режим"))
            #expect(calm.contains("откройте проход вручную: «Учительская»") && !calm.contains("Главный вход"))
            for person in [site.school.teacher, site.school.mother, site.school.secretary] {
                try await expectEqual(site.school.browser(client, person).post("\(path)/start", [:]).status, .notFound)
            }
            try await expect(!isOn())

            try await expectEqual(keeper.post("\(path)/start?back=gate", [:]).location?.hasSuffix("/inside"), true)
            try await expectEqual(head.post("\(path)/start", [:]).location, path)
            let unsent = try await head.get(path).body
            expect(unsent.contains("Команда ещё не доставлена") && !unsent.contains("Включён пожарный режим"))
            try await expectEqual(site.verdict("out", at: "9:10"), .fireMode)
            try await expectEqual(site.verdict("in", at: "9:10", card: "0009999999"), .fireMode)
            try await expectEqual(send(), [#"clock {"mode":"fire"}"#, #"gate-1 {"mode":"fire"}"#])
            try await expect(send().isEmpty)
            try await expect(head.get(path).body.contains("Включён пожарный режим"))

            _ = try await head.post("\(path)/end", [:])
            try await expect(head.get(path).body.contains("выключить пожарный режим ещё не доставлена"))
            try await expectEqual(send(), [#"clock {"mode":"normal"}"#, #"gate-1 {"mode":"normal"}"#])
            try await expectEqual(site.verdict("out", at: "9:10"), .refused(.earlyLeave))
            let record = try await site.database.rows("select array[started_by, ended_by] from fire_mode", as: [UUID].self)
            expectEqual(record, [[site.school.gateGuard, site.head]])
            try await expect(keeper.get(path).body.contains("Когда он включался"))

            // A gate that only sends its readings cannot be told either, and at an alarm the guard's own page says so.
            try await site.addGate("yard", place: "Двор", settings: DeviceSettings())
            let desk = "/access/schools/\(site.school.school.text)/inside"
            try await expect(!keeper.get(desk).body.contains("вручную"))
            _ = try await keeper.post("\(path)/start", [:])
            for page in [try await keeper.get(desk).body, try await head.get(path).body] {
                #expect(page.contains("откройте проход вручную") && page.contains("«Двор»"))
                #expect(page.contains("/access/roll-call?school="))
            }
        }
    }

    @Test("BY-09: a fire input starts it for its own school, and does not end it; the gates are told until the broker has it")
    func fireInput() async throws {
        try await site.school.open()
        try await site.equip()
        let gate = try await site.gate()
        let school = site.school
        try await site.database.transaction { try FireMode.heard(false, from: gate, in: $0) }
        try await expect(!isOn())
        for fire in [true, true, false] { try await site.database.transaction { try FireMode.heard(fire, from: gate, in: $0) } }
        let times = try await site.database.read { try FireMode.latest(5, school: school.school, in: $0) }
        expect(times.map(\.place) == ["Главный вход"] && times.first?.endedAt == nil)
        try await expect(site.database.read { try !FireMode.isOn(school: .v7(), in: $0) })

        let failed = await #expect(throws: ItemsFailed.self) { try await send { throw BrokerAway() } }
        expectEqual(failed?.errors.values.map { $0 is BrokerAway }, [true])
        let overtaken = try await send {
            try await school.database.transaction { try FireMode.end(school: school.school, by: school.gateGuard, at: Date(), in: $0) }
            _ = try await send()
        }
        expectEqual(overtaken, [#"gate-1 {"mode":"fire"}"#])
        try await expectEqual(send(), [#"gate-1 {"mode":"normal"}"#])

        try await site.database.transaction { try FireMode.heard(true, from: gate, in: $0) }
        try await expect(isOn())
    }
}
