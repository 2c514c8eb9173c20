import Events
import Foundation
import Kernel
import Postgres
import RabbitMQ
import Support
import Testing

@testable import Messaging

/// Live events overtake history and replays, which leave at a limited rate.
@Suite(.database(.messaging, School.table), .newConnections) struct BacklogTests {
    private let school: School
    /// It lets ten rows of the backlog leave at a time.
    private let outbox: Outbox
    private let relay: Relay
    /// The tests move this moment on, and no real time reaches it.
    private let start: ContinuousClock.Instant = ContinuousClock.now + .seconds(86_400)
    private let hearing: Hearing = Hearing(
        queue: "school.bells", bindings: [BellRang.name, PassageRecorded.name, PassageChanged.name], [])

    init() throws {
        school = try School()
        outbox = Outbox(service: "school", prefix: school.prefix, historyPerSecond: 100)
        relay = Relay(outbox, database: school.database.configuration, broker: school.broker, logger: school.logger, deletionDelay: .zero)
    }

    private func publish<E: Event>(_ events: [E], asHistory: Bool = false) async throws {
        try await school.database.transaction { [outbox] tx in
            if asHistory { try outbox.publish(history: events, in: tx) } else { try outbox.publish(events, in: tx) }
        }
    }

    private func fresh(_ count: Int) -> [BellRang] { (0..<count).map { _ in BellRang(bell: .v7(), version: 1) } }

    /// Takes everything from the queue, and deletes the broker's objects.
    private func finish() async throws -> [Delivery] {
        let channel: BrokerChannel = BrokerChannel(school.broker)
        var all: [Delivery] = []
        while let delivery = try await channel.get(from: school.prefix + hearing.queue) {
            try await channel.acknowledge(delivery)
            all.append(delivery)
        }
        await channel.close()
        await relay.database.close()
        try await school.clean([hearing])
        return all
    }

    @Test("history leaves a slice at a time, a live event does not wait for it, and its age is no fault") func slices() async throws {
        try await school.declare([hearing])
        try await publish(fresh(25), asHistory: true)
        try await school.database.execute("update outbox set created_at = created_at - interval '1 hour'")
        try await expectEqual(relay.turn(at: start).moved, 10)
        try await expectEqual(relay.turn(at: start + .milliseconds(99)).moved, 0)
        expectNil(relay.oldestAge)
        try await publish(fresh(1))
        try await expectEqual(relay.turn(at: start + .milliseconds(99)).moved, 1)
        try await expectEqual(relay.turn(at: start + .seconds(60)).moved, 10)
        let last: Relay.Turn = try await relay.turn(at: start + .seconds(61))
        expectEqual(last.moved, 5)
        expectNil(last.pause)
        try await expectEqual(finish().count, 26)
    }

    @Test("a running relay sends the whole backlog without another commit") func drains() async throws {
        try await school.declare([hearing])
        try await publish(fresh(35), asHistory: true)
        let running = Task { [relay] in try await relay.run() }
        try await eventually { [school] in try await school.count("select count(*) from outbox") == 0 }
        running.cancel()
        _ = await running.result
        try await expectEqual(finish().count, 35)
    }

    @Test("a swipe overtakes its gate's imported log, and a correction follows its own passage") func passages() async throws {
        try await school.declare([hearing])
        try await publish(fresh(10), asHistory: true)
        try await publish([PassageRecorded.example], asHistory: true)
        try await expectEqual(relay.turn(at: start).moved, 10)
        try await publish([PassageRecorded.example])
        try await expectEqual(relay.turn(at: start).moved, 1)
        try await publish([PassageChanged.example])
        try await expectEqual(relay.turn(at: start).moved, 2)
        let types: [String?] = try await finish().suffix(2).map(\.type)
        expectEqual(types, [PassageRecorded.name, PassageChanged.name])
    }

    @Test("the row of an older writer is live, and so is history where no rate is set") func olderWriter() async throws {
        try await school.declare([hearing])
        try await publish(fresh(20), asHistory: true)
        try await expectEqual(relay.turn(at: start).moved, 10)
        try await school.database.execute(
            """
            insert into outbox (event_id, exchange, routing_key, type, body, correlation_id, partition_key)
            select gen_random_uuid(), exchange, routing_key, type, body, null, gen_random_uuid() from outbox limit 1
            """)
        let unlimited: [BellRang] = fresh(2)
        try await school.database.transaction { [school] in try school.outbox.publish(history: unlimited, in: $0) }
        try await expectEqual(relay.turn(at: start).moved, 3)
        try await expectEqual(finish().count, 13)
    }

    @Test("an erasure deletes the person's waiting history, but no row that a replay has counted") func erasure() async throws {
        try await publish([MarkChanged.example], asHistory: true)
        try await publish([PassageRecorded.example], asHistory: true)
        try await publish(fresh(1), asHistory: true)
        let stranger: PersonErased = PersonErased(personID: .v7(), version: 1, at: Date())
        try await school.database.transaction { [outbox] tx in
            try outbox.republish([RemarkChanged.example], to: nil, run: .v7(), in: tx)
            _ = try RecentErasures.screen([Received(stranger)], in: tx)
        }
        try await expectEqual(school.count("select count(*) from outbox"), 4)
        try await school.database.transaction { _ = try RecentErasures.screen([Received(PersonErased.example)], in: $0) }
        try await expectEqual(
            school.database.rows("select type from outbox order by seq", as: String.self), [BellRang.name, RemarkChanged.name])
    }

    @Test("however history and live events are mixed, each arrives once and in its aggregate's order", arguments: Seeds.of(1...8))
    func order(seed: Int) async throws {
        try await school.declare([hearing])
        var chance: SeededGenerator = SeededGenerator(seed: seed)
        let all: [UUID] = (0..<40).map { _ in chance.uuid() }
        var versions: [UUID: Int64] = [:]
        var now: ContinuousClock.Instant = start
        for step in 0..<20 {
            let isHistory: Bool = chance.chance(50)
            var events: [BellRang] = []
            for bell in chance.some(of: all, percent: isHistory ? 60 : 10) {
                versions[bell, default: 0] += 1
                events.append(BellRang(bell: bell, version: versions[bell, default: 0]))
            }
            // More live rows than one batch holds stand before these.
            if step == 10 { try await publish(fresh(Relay.batch)) }
            try await publish(events, asHistory: isHistory)
            if chance.chance(30) { now += .seconds(1) }
            guard chance.chance(60) else { continue }
            while try await !relay.turn(at: now).isLast {}
            try await expectEqual(school.count("select count(*) from outbox where not is_backlog"), 0)
        }
        repeat { now += .seconds(1) } while try await relay.turn(at: now).moved > 0
        var arrived: [UUID: [Int64]] = [:]
        for delivery in try await finish() {
            let bell: BellRang = try Envelope.decode(delivery.body, as: BellRang.self, with: EventCoding.decoder).event
            arrived[bell.bell, default: []].append(bell.version)
        }
        for (bell, last) in versions { expectEqual(arrived[bell, default: []], Array(1...last), "seed \(seed)") }
    }
}
