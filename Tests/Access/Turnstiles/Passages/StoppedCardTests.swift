import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Messaging

@Suite("Suspended, expired and lost cards that a gate lets through", .database(AccessService.migrations)) struct StoppedCardTests {
    private enum Held: Int, CaseIterable, Sendable {
        case valid, suspended, expired, lost
    }

    /// A touch, in minutes from a midnight.
    private struct Swipe: Equatable, Sendable {
        let minute: Int
        let card: Held
        let isIn: Bool?
    }

    private let school: SchoolWithLibrary = SchoolWithLibrary()
    private var start: Date { SchoolZone.moscow.start(of: school.today - 4) }

    /// The rule said once more, for somebody who sees all touches at once: the minutes of the passages, negative for exits.
    private static func model(_ swipes: [Swipe]) -> [Int] {
        var passages: [Int] = []
        var entries: [Swipe] = []
        for swipe in swipes where swipe.card != .lost {
            entries.removeAll { $0.minute / 1440 != swipe.minute / 1440 }
            if swipe.isIn ?? entries.isEmpty {
                entries.append(swipe)
                passages.append(swipe.minute)
            } else if swipe.card == .valid || !entries.isEmpty && entries.allSatisfy({ $0.card == swipe.card }) {
                entries = []
                passages.append(-swipe.minute)
            }
        }
        return passages
    }

    private static func life(_ dice: inout SeededGenerator) -> [Swipe] {
        let minutes: Set<Int> = Set((0...dice.below(9)).map { _ in dice.below(2) * 1440 + 480 + dice.below(100) * 5 })
        let usual: Held = dice.chance(50) ? .suspended : .expired
        return minutes.sorted().map { minute in
            let card: Held = dice.chance(50) ? usual : Held.allCases[dice.below(4)]
            return Swipe(minute: minute, card: card, isIn: dice.chance(80) ? dice.chance(50) : nil)
        }
    }

    private static func number(_ holder: Int, _ card: Held) -> String { "000\(3_000_000 + holder * 4 + card.rawValue)" }

    private func giveCards(to people: [UUID]) async throws {
        let start: Date = start
        try await school.database.transaction { [school] tx in
            for (place, person) in people.enumerated() {
                for (card, status) in zip(Held.allCases, ["active", "suspended", "active", "blocked"]) {
                    let number: CardNumber = try CardNumber(Self.number(place, card))
                    let until: Day? = card == .expired ? school.today - 9 : nil
                    try tx.execute(
                        """
                        insert into card (id, person_id, number, value, mask, low16, kind, status, valid_until, given_at)
                        values (\(UUID.v7()), \(person), \(number.text), \(Int64(number.value)), \(Int64(number.mask)), \(number.low16),
                            'fob', \(status), \(until), \(start))
                        """)
                }
            }
        }
    }

    private func events<E: Event>(_: E.Type) async throws -> [E] {
        let bodies: [Bytes] = try await school.database.rows("select body from outbox where type = \(E.name) order by seq", as: Bytes.self)
        return try bodies.map { try Envelope.decode($0.bytes, as: E.self, with: EventCoding.decoder).event }
    }

    @Test("BY-09: passages, presence and events follow the rule of cards, in whatever order the readings arrive", arguments: [1, 2])
    func anyOrder(seed: Int) async throws {
        try await school.open()
        try await school.addGate("gate-1")
        var dice: SeededGenerator = SeededGenerator(seed: 23_900 + seed)
        let lives: [(person: UUID, swipes: [Swipe])] = (0..<40).map { _ in (dice.uuid(), Self.life(&dice)) }
        try await giveCards(to: lives.map(\.person))
        var readings: [[String: String]] = lives.enumerated().flatMap { place, life in
            life.swipes.map { swipe in
                let way: String = swipe.isIn.map { $0 ? "in" : "out" } ?? ""
                return ["card": Self.number(place, swipe.card), "at": (start + Double(swipe.minute) * 60).iso8601, "direction": way]
            }
        }
        readings = (readings + dice.some(of: readings, percent: 10)).shuffled(using: &dice)
        // The second seed is a day on which nothing is late.
        if seed == 2 { readings.sort { $0["at", default: ""] < $1["at", default: ""] } }
        while !readings.isEmpty {
            let batch: [[String: String]] = Array(readings.prefix(1 + dice.below(25)))
            readings.removeFirst(batch.count)
            try await school.deliver(batch)
        }
        let first: Day = school.today - 4
        let stored: [Passage] = try await school.database.read { try Passage.of(lives.map(\.person), from: first, to: first + 1, in: $0) }
        let inside: [UUID] = try await school.database.rows("select person_id from presence where is_inside", as: UUID.self)
        let recorded: [PassageRecorded] = try await events(PassageRecorded.self)
        for (person, swipes) in lives {
            let expected: [Int] = Self.model(swipes)
            let minutes: [Int] = stored.filter { $0.personID == person }.map {
                Int(($0.occurredAt.timeIntervalSince(start) / 60).rounded()) * ($0.direction == .entered ? 1 : -1)
            }
            expectEqual(minutes, expected, "\(swipes)")
            expectEqual(inside.contains(person), expected.last ?? 0 > 0, "\(swipes)")
            let uses: [PassageRecorded] = recorded.filter { $0.blockedCardHolderID == person }
            expectEqual(uses.map(\.personID), swipes.filter { $0.card == .lost }.map { _ in nil })
        }
        let latest: [UUID: PassageChanged] = try await events(PassageChanged.self).reduce(into: [:]) { $0[$1.passageID] = $1 }
        let standing: [UUID] = recorded.filter { $0.personID != nil && latest[$0.passageID]?.ended != true }.map(\.passageID)
        expectEqual(Set(standing), Set(stored.map(\.id)))
        expectEqual(latest.values.filter { $0.ended && $0.isRefuted != true }, [])
    }

    @Test("BY-09: a lost card's entry and an unconfirmed one put the child on the roll as doubtful, and their exits take nobody off")
    func roll() async throws {
        try await school.story { [self] client in
            try await school.openGate()
            try await school.database.transaction { [school] tx in
                try tx.execute("update card set status = 'blocked' where person_id = \(school.pupils[0])")
                try tx.execute("update card set status = 'suspended' where person_id = \(school.pupils[2])")
                try tx.execute("delete from former_card_status")
            }
            func swipe(_ pupil: Int, _ second: Int, _ way: String, _ more: String = "") -> String {
                #"{"card":"\#(SchoolWithLibrary.gateCard(pupil))","at":"\#(school.today) 00:00:0\#(second)","direction":"\#(way)"\#(more)}"#
            }
            let doubt: String = #","result":"refused","doubtful":true"#
            let readings: [String] = [
                swipe(0, 0, "in"), swipe(0, 1, "out"), swipe(1, 0, "in", doubt), swipe(1, 1, "out", doubt), swipe(2, 1, "out"),
                swipe(3, 0, "in", #","result":"refused""#),
            ]
            let message: RawMessage = RawMessage(
                routingKey: "device.gate-1.reading", body: Array(#"{"readings":[\#(readings.joined(separator: ","))]}"#.utf8),
                receivedAt: Date())
            try await school.database.transaction { [school] in try WhenReadingArrives.react(to: [message], in: $0, outbox: school.outbox) }
            try await expectEqual(school.database.rows("select count(*) from passage", as: Int.self), [0])
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            let answer: String = try await keeper.get("/access/roll-call/list").body
            let list: RollCallList = try JSONDecoder().decode(RollCallList.self, from: Data(answer.utf8))
            let reasons: [String] = ["под вопросом: вход по заблокированной карте, 0:00", "под вопросом: неподтверждённый вход, 0:00"]
            expectEqual(list.groups.first?.people.filter { $0.seen != nil }.compactMap(\.reason), reasons)
            let log: String = try await keeper.get("/access/schools/\(school.school.text)/log").body
            let blocked: String = "Карта заблокирована, но турникет открылся. На перекличке владельца будут ждать"
            for words in [blocked, "Проход под вопросом. Выход не засчитан"] {
                expect(log.contains(words), "\(words)")
            }
            expectEqual(log.ranges(of: "Выход не засчитан").count, 3)
            try await school.deliver([["card": SchoolWithLibrary.gateCard(2), "at": "\(school.today) 00:01:10", "direction": "in"]])
            let longer: String = try await keeper.get("/access/schools/\(school.school.text)/log").body
            for added in ["<li id=\"line-", "но турникет открылся"] {
                expectEqual(longer.ranges(of: added).count, log.ranges(of: added).count + 1, "\(added)")
            }
        }
    }

    @Test("AX-04: a temporary card that is not given back counts as expired after its last day, and as lost if it was blocked before")
    func unreturned() async throws {
        try await school.open()
        try await school.addGate("gate-1")
        try await school.database.transaction { [school] tx in
            for (place, endedDaysAgo) in [3, 5].enumerated() {
                let text: String = "000765432\(place)"
                _ = try AddSpareCard(school: school.school, number: CardNumber(text), written: text).run(in: tx)
                let spare: UUID = try #require(try tx.first("select id from spare_card where written = \(text)", as: UUID.self))
                let person: UUID = school.pupils[place]
                try GiveTemporaryCard(person: person, school: school.school, spare: spare, until: school.today - 4, today: school.today - 6)
                    .run(in: tx, outbox: school.outbox)
                let ended: Date = SchoolZone.moscow.start(of: school.today - endedDaysAgo) + 60
                try tx.execute("update card set status = 'ended', changed_at = \(ended) where person_id = \(person) and kind = 'temporary'")
            }
        }
        try await school.deliver((0...1).map { school.held(2, "08:00:00", ["card": "000765432\($0)", "direction": "in"]) })
        try await expectEqual(school.database.rows("select person_id from passage", as: UUID.self), [school.pupils[0]])
        try await expectEqual(events(PassageRecorded.self).compactMap(\.blockedCardHolderID), [school.pupils[1]])
    }
}
