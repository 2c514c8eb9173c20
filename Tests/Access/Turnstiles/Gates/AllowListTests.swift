import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import Support
import Testing

@testable import Access

/// What gates are sent, on a real database.
@Suite(.database(AccessService.migrations)) struct AllowListTests {
    let masha = UUID.v7()
    let egor = UUID.v7()
    let teacher = UUID.v7()

    @Test("a fire input does not wait for whoever holds its device's row, and a status leaves what is known of the clock")
    func statusWaitsForNobody() async throws {
        let site = SchoolWithLists()
        let database = site.database
        let replies = site.replies
        let gate = try await site.register("here").deviceID
        try await database.execute("update device set clock_ahead_seconds = 500")
        let (held, holding) = AsyncStream.makeStream(of: Void.self)
        let release = DispatchSemaphore(value: 0)
        let holder = Task {
            defer { holding.finish() }
            try await database.transaction { tx in
                try Device.noteSeen([(gate, Date() - 3600, 500)], in: tx)
                holding.finish()
                release.wait()
            }
        }
        for await _ in held {}
        let status = RawMessage(routingKey: "device.here.status", body: Array(#"{"fire":true}"#.utf8), receivedAt: site.now)
        await #expect(throws: Never.self) {
            try await database.transaction { tx in
                try tx.execute("set local lock_timeout = '2s'")
                try WhenStatusArrives.react(to: [status], replies: replies, in: tx)
            }
        }
        release.signal()
        try await holder.value
        try await expectEqual(site.count("fire_mode where ended_at is null"), 1)
        site.now = Date()
        try await site.say("{}", from: "here")
        try await expectEqual(site.count("device where clock_ahead_seconds = 500 and last_seen_at > now() - interval '30 minutes'"), 1)
    }

    @Test("AX-02: a new gate gets its list in the round that makes it, whatever the clock shows", arguments: [0, 3e-7, 7e-7])
    func firstRound(fraction: TimeInterval) async throws {
        let site = SchoolWithLists()
        site.now += fraction
        try await site.register("here")
        try await site.place([masha], at: site.school)
        try await site.issue("AA0001", to: masha)
        try await expectEqual(site.sent().flatMap(\.part.add).map(\.card), ["AA0001"])
    }

    @Test("AX-02, AX-04: lists follow issue, block, a temporary card and its end, moving, leaving, staff and erasure")
    func follows() async throws {
        let site = SchoolWithLists()
        let database = site.database
        let outbox = site.outbox
        let school = site.school
        try await site.register("here")
        try await site.register("there", at: site.other)
        try await site.place([masha, egor], at: school)
        let own = try await site.issue("AA0001", to: masha)
        try await site.issue("AA0002", to: egor)
        try await site.issue("AA0003", to: teacher)
        try await expectEqual(site.opening(at: "here"), ["AA0001", "AA0002"])
        let user = try #require(site.gates["here"]?.entries["AA0001"]?.user)

        let before = site.gates["here"]?.version
        try await site.set(own, .blocked)
        let block = try await site.deliver()
        expect(block.count == 1 && block.first?.since == before && block.first?.add == [])
        expectEqual(block.first?.remove, [GateList.Entry(card: "AA0001", user: user)])
        try await expectEqual(database.read { try AllowList.cards(ofUsers: [user], school: school, in: $0) }[user]?.id, own)
        try await site.set(own, .active)
        try await expectEqual(site.deliver().flatMap(\.add), [GateList.Entry(card: "AA0001", user: user)])

        let temporary = GiveTemporaryCard(person: masha, school: school, spare: .v7(), until: site.today, today: site.today)
        try await database.transaction { tx in
            try tx.execute(
                """
                insert into spare_card (id, school_id, label, number, written, value, mask, low16)
                values (\(temporary.spare), \(school), 1, 'BB0009', 'BB0009', \(0xBB0009), \(0xFF_FFFF), 9)
                """)
            try temporary.run(in: tx, outbox: outbox)
        }
        try await expectEqual(site.opening(at: "here"), ["BB0009", "AA0002"])
        expectEqual(site.gates["here"]?.entries["BB0009"]?.until, site.today)
        site.now += 12 * 3600 - 1
        try await expect(site.deliver().isEmpty)
        site.now += 1
        try await expectEqual(site.opening(at: "here"), ["AA0002"])
        _ = try await EndTemporaryCards(context: JobContext(database, outbox)).round(at: site.now)
        try await expectEqual(site.opening(at: "here"), ["AA0001", "AA0002"])

        try await site.place([egor], at: site.other)
        try await expectEqual(site.opening(at: "here"), ["AA0001"])
        try await expectEqual(site.opening(at: "there"), ["AA0002"])
        let moved = try CardNumber("AA0002", as: .hex)
        let today = site.today
        try await expectEqual(database.read { try Admission.of(moved, at: school, on: today, in: $0) }, .refused(.notOfThisSchool, nil))
        try await site.place([egor], at: site.other, ended: true)
        try await site.employ(teacher, at: [school, site.other])
        try await expectEqual(site.opening(at: "here"), ["AA0001", "AA0003"])
        try await expectEqual(site.opening(at: "there"), ["AA0003"])
        try await site.employ(teacher, at: [site.other])
        try await database.transaction { [masha] in try WhatIsKept.book.forget(masha, in: $0) }
        try await expect(site.opening(at: "here").isEmpty)
        try await expectEqual(site.count("list_user where card_id = '\(own)'"), 0)

        // Nothing of a removed card stays once no gate can need it.
        site.now += 9 * 86_400
        try await expect(site.deliver().isEmpty)
        try await expectEqual(site.count("allow_list_entry"), 1)
        try await expectEqual(site.count("list_school where review_at is not null"), 0)
    }

    @Test("an unknown, future or forgotten version, another format and a restore bring the whole list") func whole() async throws {
        let site = SchoolWithLists()
        try await site.register("gate")
        try await site.place([masha, egor], at: site.school)
        try await site.issue("11BC614E", to: masha)
        try await site.deliver()
        let first = try #require(site.gates["gate"]?.version)
        for named in [0, 7, -1, first + 1, .max] {
            try await site.say(#"{"list":\#(named)}"#, from: "gate")
            try await expectEqual(site.state(of: "gate")?.isConfirmed, false)
            try await expectEqual(site.deliver().map { [$0.since, $0.version] }, [[nil, first]])
        }
        // However old a version is, it is remembered for a week after it was replaced.
        site.now += 30 * 86_400
        try await site.issue("22BC614E", to: egor)
        try await site.deliver()
        for (days, since) in [(6.0, first), (3, nil)] {
            site.now += days * 86_400
            try await site.say(#"{"list":\#(first)}"#, from: "gate")
            try await expectEqual(site.deliver().map(\.since), [since])
        }

        let narrow = JSON(DeviceSettings(cards: CardFormat(notation: .threeFiveC), keepsList: true))
        try await site.database.execute("update device set settings = \(narrow)")
        try await expect(site.deliver().map(\.since) == [nil] && site.gates["gate"]?.entries.isEmpty == true)
        let state = try #require(try await site.state(of: "gate"))
        expect(state.isConfirmed && state.cards == 0 && Set(state.alike.map(\.personID)) == [masha, egor])

        try await site.database.transaction { [outbox = site.outbox] in
            try AccessService.afterLosing(DateInterval(), in: $0, outbox: outbox)
        }
        try await expectEqual(site.deliver().map(\.since), [nil])
        try await site.issue("11000001", to: masha)
        try await expectEqual(site.deliver().flatMap(\.add).map(\.user), [5003])

        try await site.database.execute("update device set ended = true")
        try await site.issue("11000002", to: masha)
        try await expect(site.deliver().isEmpty)
        try await expectEqual(site.count("allow_list"), 0)
    }

    @Test("3,000 cards reach ten gates once although two copies send; then a block is ten messages, and quiet is one statement")
    func wholeSchool() async throws {
        let site = SchoolWithLists()
        for number in 0..<10 { try await site.register("gate-\(number)", at: number == 9 ? site.other : nil) }
        let terminal = try await site.register("gate-10")
        _ = try await site.database.transaction { [masha] in try TerminalUser.put(["2": masha], of: terminal.deviceID, in: $0) }
        let pupils = (0..<3000).map { _ in UUID.v7() }
        try await site.place(pupils, at: site.school)
        try await site.database.execute(
            """
            insert into card (id, person_id, number, value, mask, low16, kind, status)
            select person, person, to_hex(x'A00000'::int + place), x'A00000'::int + place, x'FFFFFF'::int, place, 'serviceCard', 'active'
            from unnest(\(pupils)) with ordinality as pupil (person, place)
            """)
        let now = site.now
        let database = site.database
        async let one = SchoolWithLists.sent(at: now, in: database)
        async let another = SchoolWithLists.sent(at: now, in: database)
        let all = try await one + another
        expectEqual(all.count, 10 * 30 + 1)
        for (name, part) in all where site.gates[name]?.take(part) == true { try await site.confirm(name) }
        expectEqual(site.gates.values.map(\.entries.count).sorted(), [0] + Array(repeating: 3000, count: 10))
        expectEqual(Set(site.gates["gate-0"]?.entries.values.map(\.user) ?? []), Set(1...3001).subtracting([2]))

        try await site.set(pupils[0], .blocked)
        try await expectEqual(DueLists.schools(at: now, in: database), [site.school])
        try await expectEqual(site.deliver().map { $0.remove.map(\.card) + $0.add.map(\.card) }, Array(repeating: ["A00001"], count: 10))
        let log = StatementLog()
        try await expect(log.noting { try await SchoolWithLists.sent(at: now + 86_400, in: database) }.isEmpty)
        expectEqual(log.statements.count, 1)
    }

    @Test("a status is a sign of life, stands on the device's page, starts fire mode and is owed a reply") func status() async throws {
        let site = SchoolWithLists()
        try await site.register("gate")
        try await site.say(#"{"list":"x","fire":true}"#, from: "gate")
        try await site.say("{}", from: "nobody")
        let (device, messages, isOn) = try await site.database.read { tx in
            let device = try #require(try Device.named(["gate"], in: tx)["gate"])
            return (device, try DeviceMessage.last(of: device, in: tx), try FireMode.isOn(school: device.schoolID, in: tx))
        }
        expect(device.lastSeenAt == site.now && isOn)
        expect(messages.map(\.kind) == [.status] && messages.map(\.fault) == [.wrongFields])
        expectEqual(site.replies.take().map(\.name), ["gate"])
    }

    @Test("while the broker is away the round fails, and its gates do not count as away") func brokerIsAway() async throws {
        let site = SchoolWithLists()
        try await site.register("gate")
        _ = try await site.sent()
        try await site.database.execute("update list_delivery set attempts = 4, due_at = 'epoch'")
        let logger = Logger(label: "test")
        let nowhere = try BrokerConfiguration(url: "amqp://access:x@127.0.0.1:\(try freePorts(1)[0])", name: "test")
        let post = GatePost(publisher: Publisher(nowhere, logger: logger), exchange: "school.edge")
        let sender = SendLists(context: JobContext(site.database, Outbox(service: "test"), logger: logger), post: post)
        let failed = await #expect(throws: ItemsFailed.self) { try await sender.round() }
        #expect(failed?.errors.values.first is PublishFailure)
        try await expectEqual(site.count("list_delivery where attempts = 1 and due_at < now() + interval '11 seconds'"), 1)
        await post.close()
    }

    @Test("through loss, repeats and disorder each gate ends with exactly the cards that Admission lets in", arguments: Seeds.of(1...3))
    func converges(seed: Int) async throws {
        var chance = SeededGenerator(seed: seed)
        let site = SchoolWithLists()
        let schools = [site.school, site.other]
        let formats = [
            CardFormat(notation: .threeFiveC), CardFormat(notation: .dez10), CardFormat(notation: .hex, bits: 32, isReversed: true),
        ]
        let gates = (0..<4).map { (name: "gate-\($0)", school: schools[$0 / 3], format: formats[$0 % 3]) }
        for gate in gates { try await site.register(gate.name, at: gate.school, gate.format) }
        let people = (0..<150).map { _ in chance.uuid() }
        try await site.place(people, at: site.school)
        // One card in six has a look-alike at 24 bits.
        let values = people.indices.map { ($0 + 1) << 24 | 0x330000 | ($0 < 25 ? $0 + 25 : $0) }
        try await site.database.execute(
            """
            insert into card (id, person_id, number, value, mask, low16, kind, status)
            select person, person, to_hex(value), value, 4294967295, value & 65535, 'serviceCard', 'active'
            from unnest(\(people), \(values)) as pupil (person, value)
            """)
        var toGates: [(gate: String, part: GateList)] = []
        var toUs: [(gate: String, version: Int64)] = []
        for _ in 0..<50 {
            let person = people[chance.below(60)]
            switch chance.below(8) {
            case 0, 1, 2: try await site.set(person, chance.chance(60) ? .blocked : .active)
            case 3: try await site.place([person], at: schools[chance.below(2)], ended: chance.chance(30))
            case 4: try await site.employ(person, at: chance.some(of: schools))
            case 5: try await site.database.execute("update card set valid_until = \(site.today + chance.below(2)) where id = \(person)")
            case 6: try await site.database.execute("delete from card where id = \(person)")
            default: site.gates[gates[chance.below(4)].name] = ModelGate()
            }
            site.now += Double(chance.chance(10) ? chance.below(3 * 86_400) : chance.below(6))
            toGates += try await site.sent()
            // Some are delivered and some stay on their way: what is in both is repeated, what is in neither is lost.
            for (name, part) in chance.some(of: toGates, percent: 60).shuffled(using: &chance) where site.gates[name]?.take(part) == true {
                toUs.append((name, site.gates[name]?.version ?? 0))
            }
            toGates = chance.some(of: toGates, percent: 40)
            for (name, version) in chance.some(of: toUs).shuffled(using: &chance) {
                try await site.say(#"{"list":\#(version)}"#, from: name)
            }
            toUs = chance.some(of: toUs, percent: 30)
        }
        // The network heals, and each gate sends its next sign of life.
        for gate in gates { try await site.confirm(gate.name) }
        site.now += 60
        try await site.deliver()
        try await site.deliver()
        let today = site.today
        for gate in gates {
            let expected = try await site.database.read { tx in
                let texts = values.compactMap { gate.format.write(CardNumber(value: UInt64($0), mask: 0xFFFF_FFFF)) }
                let candidates = try Admission.Candidates(for: texts.compactMap { gate.format.read($0) }, in: tx)
                return try texts.reduce(into: [String: UUID]()) { opening, text in
                    let seen = try #require(gate.format.read(text))
                    if case .opens(let card) = candidates.admission(of: seen, at: gate.school, on: today) { opening[text] = card.id }
                }
            }
            let held = site.gates[gate.name]?.entries ?? [:]
            let cards = try await site.database.read { try AllowList.cards(ofUsers: held.values.map(\.user), school: gate.school, in: $0) }
            expectEqual(held.mapValues { cards[$0.user]?.id }, expected, "\(gate.name), seed \(seed)")
            expect(gate.school == site.other || expected.count > 50)
            try await expectEqual(site.state(of: gate.name)?.isConfirmed, true)
        }
    }
}
