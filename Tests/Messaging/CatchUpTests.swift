import Events
import Foundation
import Kernel
import Logging
import Postgres
import RabbitMQ
import Support
import Testing

@testable import Messaging

/// A small state under a name that the catalogue lets Ledger hear.
private struct Pupil: VersionedEvent {
    static let name = PupilChanged.name
    let aggregate: UUID
    let version: Int64
    var ended = false
    static var example: Pupil { Pupil(aggregate: UUID(), version: 1) }
}

/// An owner and a consumer, between which the test carries the messages.
private struct Pair {
    struct Side {
        let database: Database
        let outbox: Outbox
        let hearings: [Hearing]
        let catchUp: CatchUp

        init(_ name: String, _ database: Database, hears: [Hearing] = [], owns: [Republication] = []) {
            self.database = database
            outbox = Outbox(service: name)
            hearings = hears + [.peers(of: name, republications: owns)]
            catchUp = CatchUp(
                hearings: hearings, republications: owns, version: "0.4.0", database: database, outbox: outbox, logger: NotedLog().logger)
        }

        func advance(hasJustStarted: Bool) async throws {
            let step = try await database.transaction { try catchUp.ask(hasJustStarted: hasJustStarted, in: $0) }
            for need in step.arrived { _ = try await catchUp.finish(need) }
        }

        func pupils() async throws -> [String] {
            try await database.rows("select id || ' ' || version from pupil order by id", as: String.self)
        }
    }

    static let tables = Migrations(
        "test", files: [("001-pupil", "create table pupil (id uuid primary key, version bigint not null, told_at timestamptz)")])

    let owner: Side
    let consumer: Side

    static func with(pupils: Int, _ body: @Sendable (Pair) async throws -> Void) async throws {
        try await TestDatabase.with([.messaging, tables]) { owner in
            try await TestDatabase.with([.messaging, tables]) { consumer in
                try await owner.database.execute("insert into pupil select md5(n::text)::uuid, 1 from generate_series(1, \(pupils)) n")
                try await body(try await Pair(owner.database, consumer.database))
            }
        }
    }

    /// Starts both services.
    init(_ owner: Database, _ consumer: Database, offered: Int = 1, needed: Int = 1) async throws {
        let states = Republication.of(Pupil.self, revision: offered) { page, tx in
            try tx.records("select id, version from pupil where \(page.rows(by: "id"))") {
                try Pupil(aggregate: $0["id"], version: $0["version"])
            }
        }
        let copies = Subscription.batch(Pupil.self, endUnnamed: { try Self.endUnnamed($0, $1) }) { heard, tx, _ in
            try tx.execute(
                """
                insert into pupil as known select distinct on (id) *
                from unnest(\(heard.map(\.event.aggregate)), \(heard.map(\.event.version)), \(heard.map(\.time))) as told (id, version, at)
                order by id, version desc on conflict (id) do update set version = greatest(excluded.version, known.version)
                """)
        }
        self.owner = Side("identity", owner, owns: [states, .of(PersonChanged.self) { page, _ in page.after == nil ? [.example] : [] }])
        self.consumer = Side("ledger", consumer, hears: [Hearing(queue: "ledger.directory", [copies.needing(revision: needed)])])
        for side in [self.owner, self.consumer] { try await side.advance(hasJustStarted: true) }
    }

    private static func endUnnamed(_ run: ClosedRun, _ tx: borrowing Transaction) throws -> Int {
        let isLost: SQL = "told_at < \(run.id.moment) and \(run.omits("pupil.id"))"
        return try tx.execute(.deleteBatch(from: "pupil", where: isLost, limit: ClosedRun.limit))
    }

    func lacking() async throws -> [String: Int] { try await consumer.database.read { try consumer.catchUp.lacking(in: $0) } }

    /// Lets the consumer take a step, and empties both outboxes.
    func step() async throws -> [Delivery] {
        try await consumer.advance(hasJustStarted: false)
        var sent: [Delivery] = []
        for side in [owner, consumer] {
            sent += try await side.database.records(
                "with sent as (delete from outbox returning *) select event_id, type, routing_key, body from sent order by seq"
            ) { row in
                var properties = MessageProperties()
                properties.messageID = try row["event_id", as: UUID.self].text
                properties.type = try row["type", as: String.self]
                return try Delivery(
                    tag: 1, generation: 0, isRedelivered: false, exchange: "x", routingKey: row["routing_key"],
                    body: row["body", as: Bytes.self].bytes, properties: properties)
            }
        }
        return sent
    }

    func deliver(_ messages: [Delivery]) async throws {
        let broker = try BrokerConfiguration(url: "amqp://nobody@127.0.0.1:1", name: "test")
        for side in [owner, consumer] {
            for hearing in side.hearings {
                let own = messages.filter { one in (hearing.bindings + [hearing.queue]).contains { Hearing.fits(one.routingKey, $0) } }
                guard !own.isEmpty else { continue }
                let loop = HearingLoop(hearing, outbox: side.outbox, database: side.database, broker: broker, logger: NotedLog().logger)
                try await side.database.transaction { try loop.apply(loop.taken(own), in: $0) }
            }
        }
    }

    /// Carries messages until none is sent; returns how many states each step carried.
    @discardableResult
    func settle() async throws -> [Int] {
        var pages: [Int] = []
        while case let sent = try await step(), !sent.isEmpty {
            pages.append(sent.count { $0.type == Pupil.name })
            try await deliver(sent)
        }
        return pages.filter { $0 > 0 }
    }

    /// Gives the consumer a copy of a pupil whom the owner does not have.
    func addStrayCopy() async throws {
        try await consumer.database.execute("insert into pupil values (gen_random_uuid(), 1, now() - interval '1 day')")
    }
}

@Suite("A consumer catches up by itself") struct CatchUpTests {
    @Test("a new queue is filled a page at a time, and a restart fetches nothing again") func newQueue() async throws {
        try await Pair.with(pupils: 1200) { pair async throws in
            try await expectEqual(pair.lacking(), ["identity": 1])
            try await expectEqual(pair.settle(), [500, 500, 200])
            try await expectEqual(pair.lacking(), [:])
            try await expectEqual(pair.consumer.pupils(), pair.owner.pupils())
            try await expectEqual(pair.owner.database.read { try Peer.all(in: $0) }.map(\.waitsFor), [[], []])
            try await expectEqual(Pair(pair.owner.database, pair.consumer.database).settle(), [])
        }
    }

    @Test("a later revision waits for an owner that has it") func revision() async throws {
        try await Pair.with(pupils: 3) { pair async throws in
            try await pair.settle()
            let early = try await Pair(pair.owner.database, pair.consumer.database, needed: 2)
            try await expectEqual(early.settle(), [])
            try await expectEqual(early.owner.database.read { try Peer.all(in: $0) }.map(\.waitsFor), [[], ["identity"]])
            try await expectEqual(Pair(pair.owner.database, pair.consumer.database, offered: 2, needed: 2).settle(), [3])
        }
    }

    @Test("after a restore the copies are fetched again; those that the owner lacks end, unless it has none", arguments: [0, 3])
    func restore(pupils: Int) async throws {
        try await Pair.with(pupils: pupils) { pair async throws in
            try await pair.settle()
            try await pair.addStrayCopy()
            try await pair.consumer.database.execute("update owner_epoch set epoch = 9")
            try await expectEqual(pair.lacking(), ["identity": 1])
            try await pair.settle()
            try await expectEqual(pair.lacking(), [:])
            try await expectEqual(pair.consumer.pupils().count, max(pupils, 1))
        }
    }

    @Test("more stray copies than one transaction may end are all ended before the need is done") func manyStrays() async throws {
        try await Pair.with(pupils: 3) { pair async throws in
            try await pair.consumer.database.execute(
                "insert into pupil select gen_random_uuid(), 1, now() - interval '1 day' from generate_series(0, \(2 * ClosedRun.limit))")
            try await pair.settle()
            try await expectEqual(pair.lacking(), [:])
            try await expectEqual(pair.consumer.pupils(), pair.owner.pupils())
        }
    }

    @Test("a state that is never applied is waited for until it must be parked, and then nothing is ended") func parked() async throws {
        try await Pair.with(pupils: 3) { pair async throws in
            try await pair.addStrayCopy()
            while case let sent = try await pair.step(), !sent.isEmpty {
                try await pair.deliver(sent.filter { $0.type != Pupil.name })
            }
            try await expectEqual(pair.lacking(), ["identity": 1])
            try await pair.consumer.database.execute("update needed_state set all_sent_at = all_sent_at - interval '16 minutes'")
            try await pair.settle()
            try await expectEqual(pair.lacking(), [:])
            try await expectEqual(pair.consumer.pupils().count, 1)
        }
    }

    @Test("D-05: Ledger gets no names by asking for them") func forbidden() async throws {
        try await Pair.with(pupils: 0) { pair async throws in
            let request = StatesRequested(requestID: .v7(), queue: "ledger.directory", state: PersonChanged.name, run: nil, after: nil)
            try await pair.consumer.database.transaction { try pair.consumer.outbox.send(request, toPeer: "identity", in: $0) }
            await #expect(throws: Unacceptable.self) { try await pair.settle() }
        }
    }

    @Test("copies end equal to the owner's while requests are lost, messages repeat or come late, and pupils change", arguments: 1...4)
    func anyDelivery(seed: Int) async throws {
        try await Pair.with(pupils: 1100) { pair async throws in
            var chance = SeededGenerator(seed: UInt64(seed))
            var late: [Delivery] = []
            try await pair.addStrayCopy()
            for step in 2...100 {
                guard try await !pair.lacking().isEmpty else { break }
                let number = Int.random(in: 1...2000, using: &chance)
                try await pair.owner.database.transaction { tx in
                    let changed = try tx.rows(
                        """
                        insert into pupil values (md5(\("\(number)")::text)::uuid, \(step))
                        on conflict (id) do update set version = excluded.version returning id
                        """, as: UUID.self)
                    try pair.owner.outbox.publish(changed.map { Pupil(aggregate: $0, version: Int64(step)) }, in: tx)
                }
                if step % 4 == 0 { try await pair.consumer.database.execute("update needed_state set ask_again_at = now()") }
                let sent = try await late + pair.step()
                var now: [Delivery] = []
                late = []
                for message in sent {
                    switch Int.random(in: 0..<6, using: &chance) {
                    case 0 where [StatesRequested.name, StatesSent.name].contains(message.type): break
                    case 1: late.append(message)
                    case 2: now += [message, message]
                    default: now.append(message)
                    }
                }
                try await pair.deliver(now.shuffled(using: &chance))
            }
            try await pair.deliver(late)
            try await expectEqual(pair.lacking(), [:])
            try await expectEqual(pair.consumer.pupils(), pair.owner.pupils())
        }
    }
}
