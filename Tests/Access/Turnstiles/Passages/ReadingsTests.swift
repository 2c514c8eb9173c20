import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access

@Suite(.database(AccessService.migrations)) struct ReadingsTests {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    let school = UUID.v7()

    private func number(_ value: Int) -> String { "\(1_000_000 + value * 977)".leftPadded(10) }

    /// A school with a gate and pupils with cards.
    private func prepare(_ pupils: Int) async throws -> [UUID] {
        let people = (0..<pupils).map { _ in UUID.v7() }
        let (school, outbox) = (school, outbox)
        let numbers = (0..<pupils).map { number($0) }
        try await database.transaction { tx in
            _ = try RegisterDevice(school: school, name: "gate-1", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            for (person, number) in zip(people, numbers) {
                try AssignCard(person: person, number: CardNumber(number), kind: .serviceCard).run(in: tx, outbox: outbox)
            }
        }
        return people
    }

    private func message(_ boot: Int, _ seq: Int, _ card: String, at: Date, way: String? = nil, name: String = "gate-1") -> RawMessage {
        let direction = way.map { ",\"direction\":\"\($0)\"" } ?? ""
        return RawMessage(
            routingKey: "device.\(name).reading",
            body: Array("{\"boot\":\(boot),\"seq\":\(seq),\"at\":\"\(at.iso8601)\",\"card\":\"\(card)\"\(direction)}".utf8), receivedAt: at)
    }

    private func react(_ messages: [RawMessage]) async throws {
        let outbox = outbox
        try await database.transaction { try WhenReadingArrives.react(to: messages, in: $0, outbox: outbox) }
    }

    @Test("BY-09: whatever is repeated, reordered and cut into batches, each touch is one passage and presence is the last one's") func repeats() async throws {
        let people = try await prepare(20)
        let start = Date().addingTimeInterval(-100)
        var messages: [RawMessage] = []
        for (index, _) in people.enumerated() {
            messages.append(message(1, index * 2, number(index), at: start + Double(index) / 10, way: "in"))
            if index.isMultiple(of: 2) { messages.append(message(1, index * 2 + 1, number(index), at: start + 70 + Double(index) / 10, way: "out")) }
        }
        var rest = (messages + messages.shuffled() + messages.shuffled().prefix(10))[...]
        // The first delivery keeps its order, as one device's does; the repeats come in any.
        while !rest.isEmpty {
            let size = Int.random(in: 1...7)
            try await react(Array(rest.prefix(size)))
            rest = rest.dropFirst(size)
        }
        try await expectEqual(database.rows("select count(*) from passage", as: Int.self), [30])
        try await expectEqual(database.rows("select count(*) from presence where is_inside", as: Int.self), [10])
        try await expectEqual(database.rows("select count(*) from outbox where type = 'access.passage.recorded.v1'", as: Int.self), [30])
        try await expectEqual(database.rows("select count(*) from raw_reading", as: Int.self)[0], messages.count * 2 + 10)
    }

    @Test("BY-09: a double touch is one passage also when it arrives after a later exit", arguments: [[[0, 2, 5]], [[0], [2, 5]], [[5], [0], [2]]])
    func lateDoubleTouch(batches: [[Int]]) async throws {
        _ = try await prepare(1)
        let start = Date().addingTimeInterval(-1000)
        try await react([message(1, 100, number(0), at: start + 900, way: "out")])
        for batch in batches { try await react(batch.map { message(1, $0, number(0), at: start + Double($0), way: "in") }) }
        try await expectEqual(database.rows("select direction from passage order by occurred_at", as: String.self), ["entered", "left"])
        try await expectEqual(database.rows("select is_inside from presence", as: Bool.self), [false])
    }

    @Test("unknown cards, unknown devices and nonsense are kept and hold up nobody") func unknown() async throws {
        _ = try await prepare(1)
        let now = Date()
        try await react([
            message(1, 1, "4123456789", at: now), message(1, 1, number(0), at: now, name: "stranger"),
            RawMessage(routingKey: "device.gate-1.reading", body: Array("oops".utf8), receivedAt: now),
            message(1, 2, number(0), at: now),
        ])
        try await expectEqual(database.rows("select count(*) from passage", as: Int.self), [1])
        try await expectEqual(database.rows("select outcome from reading order by outcome", as: String.self), ["passage", "unknownCard"])
        try await expectEqual(database.rows("select outcome from raw_reading where outcome <> 'readings'", as: String.self), ["not readable as JSON"])
    }

    @Test("a list with a named notation does not advise ten digits, which it would refuse too") func namedNotation() async throws {
        let (school, outbox) = (school, outbox)
        let table = try NamedRows(text: "person_number,number\nP1,ABCDEF12\n")
        let report = try await database.transaction {
            try ImportCards(table, school: school, format: CardFormat(notation: .dez8)).run(in: $0, outbox: outbox)
        }
        #expect(report.bad.map(\.reason) == ["The number is not written in the way that was chosen for the list."])
    }

    @Test("a list without kinds keeps the kind of a card whose number it lengthens") func lackingKind() async throws {
        let (school, outbox) = (school, outbox)
        let masha = pupil("P0217")
        try await database.transaction { tx in _ = try Directory.apply([Told(masha)], in: tx) }
        for text in ["person_number,kind,number\nP0217,fob,\"188,24910\"\n", "person_number,number\nP0217,0x01BC614E\n"] {
            let table = try NamedRows(text: text)
            let report = try await database.transaction { try ImportCards(table, school: school).run(in: $0, outbox: outbox) }
            #expect(report.assigned == 1)
            try await expectEqual(database.rows("select kind from card", as: String.self), ["fob"])
        }
    }

    @Test("a card list is repeatable, reports bad lines and keeps those whose person has not come") func cardList() async throws {
        let (school, outbox) = (school, outbox)
        let table = try NamedRows(text: "person_number,kind,number\nP1,serviceCard,0012345678\nP2,serviceCard,\"188,24911\"\nP1,spoon,1\nP3,fob,12x\n")
        func run() async throws -> ImportCards.Report {
            try await database.transaction { try ImportCards(table, school: school).run(in: $0, outbox: outbox) }
        }
        let person = PersonChanged(
            personID: .v7(), version: 1, name: PersonName(surname: "Ёлкина", given: "Маша"), gender: .female, accent: .sea, rosterNumber: "P1",
            schoolID: school, classID: nil, isPupil: true, ended: false)
        var report = try await run()
        #expect(report.waiting == 2 && report.bad.map(\.line) == [4, 5])
        try await database.transaction { tx in
            try Directory.apply([Told(person)], in: tx)
            try ImportCards.applyWaiting(for: ["P1"], in: tx, outbox: outbox)
        }
        try await expectEqual(database.rows("select person_id from card", as: UUID.self), [person.personID])
        report = try await run()
        #expect(report.unchanged == 1 && report.assigned == 0)
        try await expectEqual(database.rows("select written from card", as: String.self), ["0012345678"])
        try await expectEqual(database.rows("select count(*) from outbox", as: Int.self), [1])
    }

    /// Somebody of the school whom the lists call so.
    private func pupil(_ number: String) -> PersonChanged {
        PersonChanged(
            personID: .v7(), version: 1, name: PersonName(surname: "Ёлкина", given: "Маша"), gender: .female, accent: .sea, rosterNumber: number,
            schoolID: school, classID: nil, isPupil: true, ended: false)
    }

    @Test("a log's time may follow any spelling of its day, but has no zone") func spelledMoments() {
        let times: [String] = ["2026-12-17T08:05:11", "17 декабря 2026 8:05", "2026-12-17T08:05:11Z", "2026-12-17T08:05+03:00"]
        let log: TerminalLog = TerminalLog(times.map { "1\t\($0)\t1\t0\n" }.joined())
        #expect(log.marks.map { "\($0.day.iso) \($0.time.iso)" } == ["2026-12-17 08:05", "2026-12-17 08:05"])
    }

    @Test("a card's number loses «.0» only where it cannot be a series and a number") func wholeNumbers() throws {
        func read(_ numbers: String...) throws -> [String] {
            let list: String = "person_number;number\n" + numbers.map { "P1;\($0)\n" }.joined()
            return CardList.withZeros(try NamedRows(Data(list.utf8), name: "cards.csv", as: CardList.cards)).rows.map { $0["number"] }
        }
        try expectEqual(read("7654321.0", "12345.0"), ["07654321", "00012345"])
        try expectEqual(read("7654321.0", "123.0", "069,10194", "7.65E+06"), ["7654321", "123.0", "069,10194", "7.65E+06"])
        try expectEqual(read("123.0"), ["123.0"])
    }

    @Test("cards whose printed zeros a spreadsheet has dropped open for their pupils") func printedNumbers() async throws {
        let (school, outbox) = (school, outbox)
        let pupils = [pupil("P0217"), pupil("P0218")]
        let list = "person_number;kind;number\nP0217;serviceCard;123456\nP0218;serviceCard;23456789\n"
        let table = CardList.withZeros(try NamedRows(Data(list.utf8), name: "cards.csv", as: CardList.cards))
        let report = try await database.transaction { tx in
            _ = try RegisterDevice(school: school, name: "gate-1", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            try Directory.apply(pupils.map { Told($0) }, in: tx)
            return try ImportCards(table, school: school).run(in: tx, outbox: outbox)
        }
        #expect(report.assigned == 2 && report.bad == [])
        try await expectEqual(database.rows("select written from card order by written", as: String.self), ["0000123456", "0023456789"])
        let now = Date()
        try await react([message(1, 1, "0000123456", at: now), message(1, 2, "0023456789", at: now + 1)])
        try await expectEqual(database.rows("select person_id from passage order by occurred_at", as: UUID.self), pupils.map(\.personID))
    }

    @Test("a terminal that calls every mark «in»: who has come at 8:05 has left at 13:40") func storedLog() async throws {
        let (school, outbox) = (school, outbox)
        let masha = pupil("P0217")
        try await database.transaction { tx in
            _ = try RegisterDevice(school: school, name: "wall", place: "Вход", direction: nil).run(in: tx, outbox: outbox)
            try Directory.apply([Told(masha)], in: tx)
        }
        let log = TerminalLog("      901\t2026-12-17 08:05:11\t1\t0\t1\t0\n      901\t2026-12-17 13:40:02\t1\t0\t1\t0\n")
        let users = try NamedRows(Data("user,person_number\n901,P0217\n".utf8), name: "users.csv", as: CardList.users)
        let evening = SchoolZone.moscow.date(try #require(Day("2026-12-17")), try #require(TimeOfDay("20:00")))
        for passages in [2, 0] {
            let done = try await ImportLog(log, device: "wall", users: users).run(database, outbox, at: evening)
            #expect(done?.result.passages == passages && done?.strangers == [])
        }
        let faulty: TerminalLog = TerminalLog("901\tnever\t1\t0\n902\t2026-12-17 09:00:00\t1\t0\n901\t2026-12-17 21:00:00\t1\t0\n")
        let refusing: ImportLog.Done? = try await ImportLog(faulty, device: "wall", users: users).run(database, outbox, at: evening)
        expectEqual(refusing?.refused.map(\.line), [1, 2, 3])
        let seen = try await database.rows("select direction, occurred_at from passage order by occurred_at", as: String.self, Date.self)
        #expect(seen.map { "\($0.0) \(SchoolZone.moscow.timeOfDay(of: $0.1))" } == ["entered 08:05", "left 13:40"])
    }

    @Test("a card that cannot be told from another's at a 26-bit reader is refused") func collision() async throws {
        let people = try await prepare(1)
        let outbox = outbox
        let same = try CardNumber(number(0))
        let longer = CardNumber(value: same.value | 0xAB << 32, mask: 0xFF_FFFF_FFFF)
        await #expect(throws: AssignCard.Refused.belongsToSomebodyElse) {
            try await database.transaction { try AssignCard(person: .v7(), number: longer, kind: .fob).run(in: $0, outbox: outbox) }
        }
        let own = try await database.transaction { try AssignCard(person: people[0], number: longer, kind: .serviceCard).run(in: $0, outbox: outbox) }
        #expect(own != .unchanged(people[0]))
        try await expectEqual(database.rows("select count(*) from card", as: Int.self), [1])
    }
}

extension String {
    fileprivate func leftPadded(_ length: Int) -> String { String(repeating: "0", count: max(0, length - count)) + self }
}
