import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Whose card a reading was", .database(AccessService.migrations)) struct WhoseCardTests {
    private let school = SchoolWithLibrary()

    private func passed() async throws -> [UUID] {
        try await school.database.rows("select person_id from passage order by occurred_at", as: UUID.self)
    }

    /// The reason, the pupil's place in the class, and whether somebody went through.
    private func refusals() async throws -> [String] {
        try await school.database.rows(
            "select reason, person_id, was_let_through from refusal order by occurred_at", as: String.self, UUID?.self, Bool.self
        ).map { reason, person, isThrough in
            "\(reason) \(person.flatMap(school.pupils.firstIndex).map { "\($0)" } ?? "nobody")\(isThrough ? " through" : "")"
        }
    }

    /// Changes cards as if at noon some days ago.
    private func change(daysAgo: Int, _ work: @escaping @Sendable (borrowing Transaction) throws -> Void) async throws {
        let noon = SchoolZone.moscow.start(of: school.today - daysAgo) + 12 * 3600
        try await school.database.transaction { tx in
            try work(tx)
            try tx.execute("update card set given_at = \(noon) where given_at > \(noon) + interval '12 hours'")
            try tx.execute("update former_card_status set until_at = \(noon) where until_at > \(noon) + interval '12 hours'")
        }
    }

    @Test("AX-01: a backlog is judged by the cards of its own time: blocked, given back and handed on since") func backlog() async throws {
        try await school.open()
        try await school.addGate("gate-1")
        let (school, outbox) = (school, school.outbox)
        let card = try #require(try await school.database.rows("select id from card", as: UUID.self).first)
        try await change(daysAgo: 6) { _ in }
        try await change(daysAgo: 4) { try ChangeCard(card: card, status: .blocked).run(in: $0, outbox: outbox) }
        try await change(daysAgo: 3) { try ChangeCard(card: card, status: .ended).run(in: $0, outbox: outbox) }
        try await change(daysAgo: 2) {
            try AssignCard(person: school.pupils[1], number: CardNumber(SchoolWithLibrary.card), kind: .fob).run(in: $0, outbox: outbox)
        }
        try await school.deliver([7, 4, 3, 2, 1].map { school.held($0, "08:00:00", ["direction": "in"]) })
        try await expectEqual(passed(), [school.masha, school.masha, school.pupils[1]])
        try await expectEqual(refusals(), ["blocked 0 through", "unknownCard nobody through"])
    }

    @Test("a card that is refused in the second of its block is refused as blocked") func sameSecond() async throws {
        try await school.open()
        try await school.addGate("gate-1")
        let outbox = school.outbox
        let card = try #require(try await school.database.rows("select id from card", as: UUID.self).first)
        try await change(daysAgo: 6) { _ in }
        try await change(daysAgo: 4) { try ChangeCard(card: card, status: .blocked).run(in: $0, outbox: outbox) }
        try await school.database.execute("update former_card_status set until_at = until_at + interval '0.1 seconds'")
        try await school.deliver(["11:59:59", "12:00:00"].map { school.held(4, $0, ["result": "refused"]) })
        try await expectEqual(refusals(), ["byGate 0", "blocked 0"])
    }

    @Test("AX-04: a temporary card is its holder's from the moment he gets it, and the guard sees the cards that should not open")
    func temporary() async throws {
        try await school.open()
        try await school.addGate("gate-1")
        let school = school
        let number = try CardNumber("0007654321")
        try await change(daysAgo: 4) { tx in
            try tx.execute(
                """
                insert into card (id, person_id, number, value, mask, low16, kind, status, valid_until)
                values (\(UUID.v7()), \(school.masha), \(number.text), \(Int64(number.value)), \(Int64(number.mask)), \(number.low16),
                    'temporary', 'active', \(school.today - 3))
                """)
            try CardHands.settle([school.masha], in: tx, outbox: school.outbox)
        }
        let spare = ["card": "0007654321"]
        try await school.deliver([
            school.held(4, "08:00:00", spare), school.held(4, "11:59:30", spare), school.held(3, "08:00:00"),
            school.held(2, "08:00:00", spare),
        ])
        try await expectEqual(passed(), [school.masha, school.masha, school.masha])
        try await expectEqual(refusals(), ["unknownCard nobody through", "suspended 0 through", "expired 0 through"])
    }

    @Test("BY-10: another school's gate names nobody, but for the days on which the pupil learned there") func otherSchool() async throws {
        try await school.open()
        let school = school
        let before = UUID.v7()
        try await school.addGate("gate-1", of: before)
        let moved = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0270000000",
            pupilCode: "I44F2EUE0", rosterNumber: nil, since: school.today - 2,
            pastClasses: [PastClass(schoolID: before, classID: .v7(), from: nil, until: school.today - 3)], ended: false)
        try await school.database.transaction { try Directory.apply([Told(moved)], in: $0) }
        try await school.deliver([
            school.held(3, "08:00:00"), school.held(2, "08:00:00"), school.held(1, "08:00:00", ["result": "refused"]),
        ])
        try await expectEqual(passed(), [school.masha])
        try await expectEqual(refusals(), ["notOfThisSchool nobody through", "notOfThisSchool nobody"])
        try await school.database.transaction { try WhatIsKept.book.forget(school.masha, in: $0) }
        let left = try await school.database.rows(
            "select card from refusal where card <> '' union all select key from reading where card is not null or key like '0001234567%'",
            as: String.self)
        expectEqual(left, [])
    }

    @Test("BY-09: a refused or abandoned card is no passage, and a refused question and its reading are one refusal") func results()
        async throws
    {
        try await school.open()
        try await school.addGate("gate-1")
        let school = school
        try await school.database.transaction { tx in
            let device = try #require(try Device.named(["gate-1"], in: tx)["gate-1"])
            for (question, hour) in [("a", 9.0), ("b", 10)] {
                try Refusal.record(
                    question: question, at: device, card: SchoolWithLibrary.card, number: CardNumber(SchoolWithLibrary.card),
                    person: school.masha,
                    reason: RefusalReason.earlyLeave.rawValue, direction: .left,
                    time: SchoolZone.moscow.start(of: school.today - 1) + hour * 3600, day: school.today - 1, in: tx)
            }
        }
        let readings = [
            school.held(1, "08:00:00", ["result": "refused"]), school.held(1, "08:05:00", ["result": "abandoned"]),
            school.held(1, "09:01:00", ["result": "refused", "question": "a"]), school.held(1, "10:00:02", ["result": "refused"]),
            school.held(1, "11:00:00", ["result": "refused", "card": "?"]),
        ]
        for _ in 1...2 { try await school.deliver(readings) }
        try await expectEqual(passed(), [])
        try await expectEqual(refusals(), ["byGate 0", "earlyLeave 0", "earlyLeave 0", "unreadable nobody"])
        try await expectEqual(school.database.rows("select distinct fault from device_message", as: String.self), ["unreadableCard"])
        let parts = try await AccessService.parts(database: school.database)
        _ = try await SweepGateRecords(parts).round(at: school.now + 91 * 86_400)
        try await expectEqual(refusals(), [])
    }

    @Test("AX-02: a device's own byte order, the numbers of its list and those of a terminal name the same pupil") func numbers()
        async throws
    {
        try await school.open()
        try await school.addGate("turned", DeviceSettings(cards: CardFormat(notation: .hex, isReversed: true)))
        try await school.addGate("listed", DeviceSettings(keepsList: true))
        try await school.addGate("wall")
        let school = school
        try await school.database.transaction { tx in
            try tx.execute("insert into list_user (school_id, number, card_id) select \(school.school), 17, id from card")
            for device in try Device.named(["listed", "wall"], in: tx).values {
                _ = try TerminalUser.put(["17": school.pupils[1], "901": school.pupils[2]], of: device.id, in: tx)
            }
        }
        func user(_ number: String, _ time: String) -> [String: String] { ["user": number, "at": "\(school.today - 1) \(time)"] }
        try await school.deliver([school.held(1, "08:00:00", ["card": "87D61200"])], from: "turned")
        try await school.deliver([user("17", "09:00:00"), user("0901", "10:00:00"), user("99999999999", "10:30:00")], from: "listed")
        try await school.deliver([user("17", "11:00:00")], from: "wall")
        try await expectEqual(passed(), [school.masha, school.masha, school.pupils[2], school.pupils[1]])
        try await expectEqual(
            school.database.rows("select fault from device_message where fault is not null", as: String.self), ["unknownUser"])
    }

    @Test("a batch costs the same statements for one reading as for two hundred") func statements() async throws {
        try await school.open()
        try await school.addGate("gate-1")
        var counts: [Int] = []
        for (daysAgo, count) in [(9, 1), (7, 200), (4, 1), (2, 200)] {
            // Without a presence to go on from, the first two read their neighbours.
            if counts.count < 2 { try await school.database.execute("delete from presence") }
            let log = StatementLog()
            let start = SchoolZone.moscow.start(of: school.today - daysAgo)
            let readings = (0..<count).map { ["card": SchoolWithLibrary.card, "at": (start + Double($0) * 90).iso8601] }
            try await log.noting { try await school.deliver(readings) }
            counts.append(log.statements.count)
        }
        try await expectEqual(passed().count, 402)
        expect(counts[0] == counts[1] && (1...18).contains(counts[0]), "\(counts)")
        expect(counts[2] == counts[3] && counts[2] < counts[0], "\(counts)")
    }
}
