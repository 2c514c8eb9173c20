import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Cards change hands", .database(AccessService.migrations)) struct CardHandsTests {
    private let school = SchoolWithLibrary()
    /// What lies on the table, each in two notations of one number.
    private static let plastic = (0..<6).map { place -> [String] in
        let number = 1_200_000 + place * 65_537
        return ["000\(number)", "\(number >> 16),\(number & 0xFFFF)"]
    }

    private static let statuses: [CardStatus] = [.active, .blocked, .ended]

    /// What somebody does at one of several desks.
    private enum Step: Sendable {
        case give(UUID, String)
        case say(UUID, CardStatus)
        case lend(UUID, spare: UUID, days: Int)
        case takeBack(UUID, isLost: Bool)
        case keep(String)
        /// A pupil leaves the school, or comes back.
        case place(Int, version: Int64, ended: Bool)
    }

    private func take(_ step: Step) async throws {
        let outbox = school.outbox
        let place = school.school
        let today = school.today
        let pupils = school.pupils
        let schoolClass = school.schoolClass
        try await school.database.transaction { tx in
            do {
                switch step {
                case .give(let person, let written):
                    try AssignCard(person: person, number: CardNumber(written), written: written, kind: .serviceCard)
                        .run(in: tx, outbox: outbox)
                case .say(let card, let status): try ChangeCard(card: card, status: status).run(in: tx, outbox: outbox)
                case .lend(let person, let spare, let days):
                    try GiveTemporaryCard(person: person, school: place, spare: spare, until: today + days, today: today)
                        .run(in: tx, outbox: outbox)
                case .takeBack(let spare, let isLost): try TakeBackSpareCard(spare: spare, isLost: isLost).run(in: tx, outbox: outbox)
                case .keep(let written): _ = try AddSpareCard(school: place, number: CardNumber(written), written: written).run(in: tx)
                case .place(let index, let version, let ended):
                    let pupil = PupilChanged(
                        personID: pupils[index], version: version, schoolID: place, classID: schoolClass,
                        accountNumber: "027000000\(index)", pupilCode: "I44F2EUE\(index)", rosterNumber: nil, ended: ended)
                    try Directory.apply([Told(pupil)], in: tx)
                    try WhenPupilsLeave.react([pupils[index]], in: tx, outbox: outbox)
                }
            } catch is AssignCard.Refused {
            } catch is GiveTemporaryCard.Refused {
            } catch is AddSpareCard.Refused {
            }
        }
    }

    @Test("AX-02, AX-04, D-11: whatever several desks do at once, a number is one person's at most", arguments: Seeds.of(0..<10))
    func interleaved(seed: Int) async throws {
        try await school.open()
        let database = school.database
        var dice = SeededGenerator(seed: seed)
        var version: Int64 = 1
        for written in Self.plastic.prefix(2) { try await take(.keep(written[0])) }
        for day in 0..<12 {
            let cards = try await database.rows("select id from card order by id", as: UUID.self)
            let spares = try await database.rows("select id from spare_card order by id", as: UUID.self)
            let steps = (0..<5).map { _ -> Step in
                let person = school.pupils[dice.below(school.pupils.count)]
                let written = Self.plastic[dice.below(Self.plastic.count)][dice.below(2)]
                switch dice.below(12) {
                case 0...3: return .give(person, written)
                case 4, 5: return .say(cards[dice.below(cards.count)], Self.statuses[dice.below(3)])
                case 6...8: return .lend(person, spare: spares[dice.below(spares.count)], days: day + dice.below(3))
                case 9: return .takeBack(spares[dice.below(spares.count)], isLost: dice.chance(20))
                case 10: return .keep(written)
                default:
                    version += 1
                    return .place(dice.below(school.pupils.count), version: version, ended: dice.chance(60))
                }
            }
            let tests = self
            try await withThrowingTaskGroup(of: Void.self) { group in
                for step in steps { group.addTask { try await tests.take(step) } }
                for try await _ in group {}
            }
            let work = EndTemporaryCards(context: JobContext(database, school.outbox))
            _ = try await work.round(at: school.now + TimeInterval(day * 86_400))
            try await holds(on: school.today + day)
        }
    }

    /// What is true of all cards after every evening.
    private func holds(on today: Day) async throws {
        let people = school.pupils
        let place = school.school
        let (cards, spares, present) = try await school.database.read { tx in
            (
                try Card.open(of: people, in: tx), try SpareCard.all(of: place, in: tx),
                Set(try Directory.pupils(ofSchool: place, in: tx).map(\.id))
            )
        }
        let all = cards.values.flatMap { $0 }
        for written in Self.plastic.map({ $0[0] }) + [SchoolWithLibrary.card] {
            let number = try CardNumber(written)
            #expect(all.count { $0.number.matches(number) } <= 1, "\(written) is several people's")
        }
        for (person, own) in cards {
            #expect(present.contains(person), "whoever has left has a card")
            let temporary = own.filter { $0.kind == .temporary }
            expect(temporary.count <= 1 && temporary.allSatisfy { $0.status == .active && ($0.validUntil ?? today) >= today })
            let forbidden: CardStatus = temporary.isEmpty ? .suspended : .active
            #expect(!own.contains { $0.kind != .temporary && $0.status == forbidden }, "his own card is \(forbidden)")
        }
        for spare in spares {
            let number = try CardNumber(spare.written)
            let holder = all.first { $0.number.matches(number) }?.personID
            expectEqual(holder, spare.isOpen ? spare.personID : nil, "№ \(spare.label)")
        }
        // Tills hear each change once, and know the same in the end.
        let versions = try await school.database.rows("select coalesce(sum(version), 0)::bigint from card", as: Int.self)
        let said = try await school.database.rows("select count(*) from outbox where type = \(CardChanged.name)", as: Int.self)
        expectEqual(versions, said)
        let differing = try await school.database.rows(
            """
            with said as (
                select distinct on (fact->>'cardID') (fact->>'cardID')::uuid as id, fact->>'status' as status,
                    (fact->>'personID')::uuid as person
                from (select convert_from(body, 'UTF8')::jsonb->'data' as fact from outbox where type = \(CardChanged.name)) as told
                order by fact->>'cardID', (fact->>'version')::bigint desc)
            select c.id from card c left join said on said.id = c.id
            where (said.status, said.person) is distinct from (c.status, c.person_id)
            """, as: UUID.self)
        #expect(differing.isEmpty)
    }

    @Test("D-11: his own card opens again by itself when the day is over; the temporary one is asked for until it is back")
    func overnight() async throws {
        try await school.open()
        try await take(.keep(Self.plastic[0][0]))
        let spare = try #require(try await school.database.rows("select id from spare_card", as: UUID.self).first)
        try await take(.lend(school.masha, spare: spare, days: 0))
        let masha = school.masha
        func statuses() async throws -> [Carrier: CardStatus] {
            let cards = try await school.database.read { try Card.all(of: masha, in: $0) }
            return Dictionary(cards.map { ($0.kind, $0.status) }, uniquingKeysWith: { first, _ in first })
        }
        try await expectEqual(statuses(), [.serviceCard: .suspended, .temporary: .active])
        let work = EndTemporaryCards(context: JobContext(school.database, school.outbox))
        try await expectEqual(work.round(at: school.now), 0)
        try await expectEqual(work.round(at: school.now + 86_400), 1)
        try await expectEqual(statuses(), [.serviceCard: .active, .temporary: .ended])
        try await expectEqual(school.database.read { try SpareCard.held(by: masha, in: $0) }.map(\.isOpen), [false])
        // It is with Masha: nobody else gets it before she has brought it.
        try await take(.lend(school.pupils[1], spare: spare, days: 1))
        try await expectEqual(school.database.read { try SpareCard.held(by: masha, in: $0) }.count, 1)
        try await take(.takeBack(spare, isLost: false))
        try await take(.lend(school.pupils[1], spare: spare, days: 1))
        try await expect(school.database.read { try SpareCard.held(by: masha, in: $0) }.isEmpty)
    }

    @Test("a leaver's card goes to a newcomer; without one he finds it open when he comes back; a list opens no lost card")
    func leaving() async throws {
        try await school.open()
        let masha = school.masha
        let other = school.pupils[1]
        let outbox = school.outbox
        func holder() async throws -> UUID? {
            try await school.database.read { tx in
                let number = try CardNumber(SchoolWithLibrary.card)
                let admission = Admission.of(number, among: try Card.alike(number, in: tx), on: SchoolZone.moscow.day(of: Date()))
                return admission.reason == nil ? admission.person : nil
            }
        }
        try await take(.place(0, version: 2, ended: true))
        try await expect(holder() == nil)
        try await take(.place(0, version: 3, ended: false))
        try await expectEqual(holder(), masha)
        try await take(.place(0, version: 4, ended: true))
        try await take(.give(other, SchoolWithLibrary.card))
        try await take(.place(0, version: 5, ended: false))
        try await expectEqual(holder(), other)
        let card = try #require(try await school.database.read { try Card.open(of: [other], in: $0) }[other]?.first)
        try await take(.say(card.id, .blocked))
        try await school.database.transaction { tx in
            let number = try CardNumber(SchoolWithLibrary.card)
            try AssignCard(person: other, number: number, kind: .serviceCard, opensAgain: false).run(in: tx, outbox: outbox)
        }
        try await expect(holder() == nil)
        try await take(.give(other, SchoolWithLibrary.card))
        try await expectEqual(holder(), other)
    }

    @Test("AX-03: a social card alone opens the gate") func socialCard() async throws {
        try await school.open()
        let pupil = school.pupils[1]
        let outbox = school.outbox
        let number = try CardNumber("04A2B3C4D5E680")
        try await school.database.transaction {
            _ = try AssignCard(person: pupil, number: number, kind: .socialCard).run(in: $0, outbox: outbox)
        }
        let cards = try await school.database.read { try Card.open(of: [pupil], in: $0) }[pupil] ?? []
        expect(cards.count == 1 && Admission.of(number, among: cards, on: school.today) == .opens(cards[0]))
    }

    @Test("AC-16: others hear of every kind of card by a name that they know") func kinds() {
        for carrier in Carrier.allCases {
            expectEqual(carrier.told, CardKind(rawValue: carrier.rawValue) ?? .serviceCard)
        }
    }
}
