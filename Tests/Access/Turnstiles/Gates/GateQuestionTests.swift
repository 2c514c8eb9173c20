import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import ServiceLifecycle
import Support
import Synchronization
import Testing

@testable import Access

@Suite("The online question", .database(AccessService.migrations)) struct GateQuestionTests {
    private let site = SchoolWithOnlineGate()
    private let card = SchoolWithLibrary.card
    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    /// A desk whose answers are collected.
    private final class Asker: Sendable {
        private let answers = Mutex<[GateAnswer]>([])

        func desk(_ database: Database, _ logger: Logger) -> QuestionDesk {
            QuestionDesk(deciding: database, recording: database, logger: logger, patience: .seconds(60)) { answer, _ in
                self.answers.withLock { $0.append(answer) }
            }
        }

        /// - Returns: the reason of the answer; nil when there is none.
        func ask(_ desk: QuestionDesk, _ body: String, gate: String = "gate-1", isRedelivered: Bool = false) async -> String? {
            let delivery = Delivery(
                tag: 1, generation: 1, isRedelivered: isRedelivered, exchange: "school.edge", routingKey: "device.\(gate).question",
                body: Array(body.utf8))
            await desk.handle(delivery, at: Date())
            return answers.withLock { $0.popLast()?.reason }
        }
    }

    private func open() async throws {
        try await site.school.open()
        try await site.equip()
    }

    private func question(_ id: String, _ direction: String?, card: String = SchoolWithLibrary.card) -> String {
        #"{"id":"\#(id)","card":"\#(card)"\#(direction.map { #","direction":"\#($0)""# } ?? "")}"#
    }

    @Test("AX-02: a card that opens costs three statements and writes nothing; a refusal is kept once and is no passage")
    func answers() async throws {
        try await open()
        let asked = DecideAtGate(device: try await site.gate(), question: GateQuestion(id: "1", card: card, direction: "in"), now: Date())
        let log = StatementLog()
        let decision = try await log.noting { try await site.database.read { try asked.decide(in: $0) } }
        expect(decision.verdict == .admitted && log.statements.count == 3, "\(log.statements.map(\.text))")
        expectEqual(decision.verdict.answer(to: asked.question), GateAnswer(id: "1", allow: true, reason: "admitted", text: "Проходите"))

        let asker = Asker()
        let published = try await site.count("outbox")
        let desk = asker.desk(site.database, logger)
        await expectEqual(asker.ask(desk, question("1", "in")), "admitted")
        try await expectEqual(site.count("refusal"), 0)
        try await site.blockMashasCard()
        for _ in 0..<2 { await expectEqual(asker.ask(desk, question("2", "in")), "blocked") }
        await expectEqual(asker.ask(desk, question("3", "out")), "wayOut")
        await expectEqual(asker.ask(desk, question("4", "in", card: "0009999999")), "unknownCard")
        let kept = try await site.database.rows(
            "select reason || ' ' || direction || ' ' || was_let_through || ' ' || (person_id is not null) from refusal order by 1",
            as: String.self)
        expectEqual(kept, ["blocked entered false true", "blocked left true true", "unknownCard entered false false"])
        try await expectEqual(site.count("passage") + site.count("presence"), 0)
        try await expectEqual(site.count("outbox"), published)
    }

    @Test("BY-09: without a direction, a card that does not open lets out whoever is inside today, and nobody in")
    func unknownDirection() async throws {
        try await open()
        try await site.addGate("exit", place: "Выход", direction: .left)
        try await site.blockMashasCard()
        try await expectEqual(site.verdict(nil, at: "12:00"), .refused(.blocked))
        try await expectEqual(site.verdict("in", at: "12:00", gate: "exit"), .letOut(despite: .blocked))
        try await expectEqual(site.verdict("out", at: "12:00", card: "—"), .letOut(despite: .unreadable))
        try await site.setInside(true, site.school.masha, daysAgo: 1)
        try await expectEqual(site.verdict(nil, at: "12:00"), .refused(.blocked))
        try await site.setInside(true, site.school.masha)
        try await expectEqual(site.verdict(nil, at: "12:00"), .letOut(despite: .blocked))
        try await expectEqual(site.verdict(nil, at: "12:00", card: "0009999999"), .refused(.unknownCard))
        try await site.database.execute("update card set status = 'ended', changed_at = \(site.at("11:00"))")
        try await expectEqual(site.verdict(nil, at: "12:00"), .letOut(despite: .unknownCard))
    }

    @Test("What cannot be read is noted for the device's page, and the next question is answered") func unreadable() async throws {
        try await open()
        let asker = Asker()
        let desk = asker.desk(site.database, logger)
        let bodies = [
            "", "{", "[]", #"{"id":7,"card":"1"}"#, #"{"id":"7"}"#, question("\\u0000", "in"), String(repeating: "[", count: 5000),
        ]
        for body in bodies { await expect(asker.ask(desk, body) == nil, "\(body.prefix(30))") }
        await expect(asker.ask(desk, question("8", "in"), isRedelivered: true) == nil)
        await expect(asker.ask(desk, question("8", "in"), gate: "nobody") == nil)
        await expectEqual(asker.ask(desk, question("9", "in", card: "")), "unreadable")
        await expectEqual(asker.ask(desk, #"{"id":"10","card":"\#(card)","form":"roman"}"#), "admitted")
        for id in 11...13 { await expectEqual(asker.ask(desk, question("\(id)", "in")), "admitted") }
        let gate = try await site.gate()
        let faults = try await site.database.read { try DeviceMessage.last(of: gate, in: $0) }.map(\.fault)
        expectEqual(Set(faults), [nil, .notJSON, .wrongFields, .noText, .unreadableCard, .unknownNotation])
        expectEqual(faults.count { $0 == nil }, 1)
    }

    @Test("BY-09: when the database fails, the way out opens and the way in gets no answer") func failure() async throws {
        try await open()
        try await site.addGate("exit", place: "Выход", direction: .left)
        let asker = Asker()
        let desk = asker.desk(site.database, logger)
        await expectEqual(asker.ask(desk, question("1", "in"), gate: "exit"), "admitted")
        try await site.database.execute("alter table fire_mode rename to gone")
        await expectEqual(asker.ask(desk, question("2", "out")), "undecided")
        await expectEqual(asker.ask(desk, question("3", nil)), "undecided")
        await expect(asker.ask(desk, question("4", "in")) == nil)
        await expectEqual(asker.ask(desk, question("5", "in"), gate: "exit"), "undecided")
    }

    @Test("AX-02: a gate is told on the way in what its list says, and lets every card out", arguments: 1...2)
    func agreesWithList(seed: Int) async throws {
        var dice = SeededGenerator(seed: seed)
        let lists = SchoolWithLists()
        let formats = ["narrow": CardFormat(notation: .threeFiveC), "wide": CardFormat(notation: .hex, bits: 32, isReversed: true)]
        for (name, format) in formats { try await lists.register(name, format) }
        let people = (0..<60).map { _ in dice.uuid() }
        // The first ten have a look-alike at 24 bits; the last five have no card.
        let values = people.indices.map { ($0 + 1) << 24 | 0x330000 | ($0 < 10 ? $0 + 10 : $0) }
        let states = people.map { _ in dice.chance(70) ? "active" : ["blocked", "suspended", "ended"][dice.below(3)] }
        let lastDays: [Day?] = people.map { _ in dice.chance(30) ? lists.today + (dice.below(3) - 1) : nil }
        try await lists.place(people, at: lists.school)
        try await lists.database.execute(
            """
            insert into card (id, person_id, number, value, mask, low16, kind, status, valid_until)
            select person, person, to_hex(value), value, 4294967295, value & 65535, 'serviceCard', status, last_day
            from unnest(\(people), \(values), \(states), \(lastDays)) with ordinality as pupil (person, value, status, last_day, place)
            where place <= 55
            """)
        try await lists.place(dice.some(of: people, percent: 10), at: lists.other)
        try await lists.place(dice.some(of: people, percent: 10), at: lists.school, ended: true)
        for (name, format) in formats {
            let listed = try await lists.opening(at: name)
            let now = lists.now
            let texts = Set(values.compactMap { format.write(CardNumber(value: UInt64($0), mask: 0xFFFF_FFFF)) })
            let allowed = try await lists.database.read { tx in
                let gate = try #require(try Device.named([name], in: tx)[name])
                return try ["in", "out"].map { direction in
                    try texts.filter { text in
                        let question = GateQuestion(id: "1", card: text, direction: direction)
                        return try DecideAtGate(device: gate, question: question, now: now).decide(in: tx).verdict.allows
                    }
                }
            }
            expectEqual(allowed, [listed, texts], "\(name), seed \(seed)")
            #expect(listed.count > 10 && listed.count < texts.count - 10)
        }
    }

    @Test("A device that asks without end is passed over, and another is answered meanwhile") func flood() async throws {
        try await open()
        try await site.addGate("gate-2", place: "Двор")
        let (answered, answers) = AsyncStream.makeStream(of: String.self)
        let (waits, waiting) = AsyncStream.makeStream(of: CheckedContinuation<Void, Never>.self)
        let desk = QuestionDesk(deciding: site.database, recording: site.database, logger: logger, patience: .seconds(60)) { answer, _ in
            if answer.id == "slow" { await withCheckedContinuation { waiting.yield($0) } } else { answers.yield(answer.id) }
        }
        let slow = question("slow", "in")
        await withDiscardingTaskGroup { group in
            for _ in 0..<QuestionDesk.mostOfOneDevice { group.addTask { _ = await Asker().ask(desk, slow) } }
            let held = await waits.prefix(QuestionDesk.mostOfOneDevice).reduce(into: []) { $0.append($1) }
            _ = await Asker().ask(desk, question("beyond", "in"))
            _ = await Asker().ask(desk, question("neighbour", "in"), gate: "gate-2")
            for one in held { one.resume() }
        }
        _ = await Asker().ask(desk, question("later", "in"))
        answers.finish()
        await expectEqual(answered.reduce(into: []) { $0.append($1) }, ["neighbour", "later"])
    }

    @Test("Over the broker a question is answered to its gate, and one that waited too long is not") func overTheBroker() async throws {
        try await open()
        let prefix = "ask\(UInt32.random(in: 1...UInt32.max))-"
        let parts = try await AccessService.parts(
            database: site.database, settings: ["rabbitmq.url": try TestServers.amqp, "messaging.prefix": prefix],
            outbox: Outbox(service: "access", prefix: prefix))
        let edge = prefix + "school.edge"
        let questions = prefix + AnswerQuestions.queue.name
        let answers = prefix + "answers"
        let listener = Topology(
            exchanges: [Topology.Exchange("school.edge")], queues: [Topology.Queue("answers", arguments: ["x-queue-type": "classic"])],
            bindings: [Topology.Binding(exchange: "school.edge", queue: "answers", key: "gate.gate-1.answer")])
        let channel = BrokerChannel(parts.broker)
        let publisher = Publisher(parts.broker, logger: logger)
        try await channel.declare(listener.merging(AnswerQuestions.queue.topology).prefixed(by: prefix))
        func ask(_ id: String) async throws {
            let body = Array(question(id, "in").utf8)
            try await publisher.publish([BrokerMessage(exchange: edge, routingKey: "device.gate-1.question", body: body)])
        }
        try await ask("stale")
        try await eventually { try await channel.state(ofQueue: questions).messages == 0 }

        let answering = AnswerQuestions(parts: parts)
        #expect(throws: (any Error).self) { try answering.watch.state() }
        let group = ServiceGroup(services: [answering], logger: logger)
        let running = Task { try await group.run() }
        var first: Delivery?
        try await eventually {
            try await ask("fresh")
            first = try await channel.get(from: answers)
            return first != nil
        }
        try expectEqual(answering.watch.state(), "access.questions is heard")
        await group.triggerGracefulShutdown()
        try await running.value
        #expect(throws: (any Error).self) { try answering.watch.state() }
        let answer = try JSONDecoder().decode(GateAnswer.self, from: Data(try #require(first).body))
        expectEqual(answer, GateAnswer(id: "fresh", allow: true, reason: "admitted", text: "Проходите"))
        try await channel.delete(queues: [questions, answers], exchanges: [edge])
        await publisher.close()
        await channel.close()
    }
}
