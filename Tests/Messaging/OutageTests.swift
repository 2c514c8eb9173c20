import Events
import Foundation
import Kernel
import Logging
import Postgres
import RabbitMQ
import Support
import Synchronization
import Testing

@testable import Messaging

/// What is down, or only slow, is waited for: nothing is used up and nothing is lost.
@Suite(.database(.messaging, School.table), .newConnections) struct OutageTests {
    @Test("while the database cannot work nothing is used up, for what came again too") func usedUp() async throws {
        let school = try School()
        let database = school.impatient(.milliseconds(100))
        try await school.declare([bells()])
        let loop = school.loop(bells(), on: database)
        let bell = UUID.v7()
        let delivery = try Delivery.bell(BellRang(bell: bell, version: 1), id: bell, isRedelivered: true)
        let held = Mutex(false)
        async let locked: Void = school.database.transaction { tx in
            try tx.execute("lock table heard in access exclusive mode")
            held.withLock { $0 = true }
            // Longer than eight attempts would take, had each been counted.
            for _ in 0..<15 { try tx.execute("select pg_sleep(0.2)") }
        }
        try await eventually { held.withLock { $0 } }
        await loop.handle(loop.taken([delivery]))
        try await locked
        try await expectEqual(school.dead().list().map(\.reason), [])
        try await expect(school.count("select coalesce(max(times), 0) from attempted") <= 1)
        try await school.clean([bells()])
        await database.close()
    }

    @Test("a message whose statement is always too slow holds up no other") func slowPoison() async throws {
        let school = try School()
        let database = school.impatient(.milliseconds(150))
        let hearing = Hearing(queue: "school.bells", [
            .each(BellRang.self) { bell, tx, _ in
                if bell.event.version == 99 { try tx.execute("select pg_sleep(1)") }
                try tx.execute("insert into heard (bell, version) values (\(bell.event.bell), \(bell.event.version))")
            }
        ])
        try await school.run([hearing], on: database) {
            try await school.database.transaction { tx in
                try school.outbox.publish((90..<110).map { BellRang(bell: .v7(), version: $0) }, in: tx)
            }
            try await eventually { try await school.count("select count(*) from heard") == 19 }
        }
        await database.close()
    }

    @Test(
        "a message that loses its connection or times out by its own doing counts its attempts, and ends in the dead letters",
        arguments: [false, true])
    func overlong(losesConnection: Bool) async throws {
        let school: School = try School()
        let database: Database = school.impatient(.milliseconds(400))
        let hearing: Hearing = Hearing(
            queue: "school.bells",
            [
                .each(BellRang.self) { bell, tx, _ in
                    if bell.event.version == 99, losesConnection {
                        try tx.execute("select set_config('idle_in_transaction_session_timeout', '1', true)")
                        Thread.sleep(forTimeInterval: 0.2)
                    }
                    if bell.event.version == 99, !losesConnection { try tx.execute("select pg_sleep(5)") }
                    try tx.execute("insert into heard (bell, version) values (\(bell.event.bell), \(bell.event.version))")
                }
            ])
        try await school.run([hearing], on: database, retryDelay: .milliseconds(20)) {
            try await school.say((98...100).map { BellRang(bell: .v7(), version: $0) })
            try await eventually(within: .seconds(120)) { try await school.count("select count(*) from heard") == 2 }
            try await eventually(within: .seconds(120)) { try await !school.dead().list().isEmpty }
            let letters: [DeadLetters.Letter] = try await school.dead().list()
            expectEqual(letters.map { $0.reason.hasPrefix("it cannot be finished although the database works") }, [true])
            try await expectEqual(Array(school.levels().prefix(4)), ["l1", "l2", "l3", "l4"])
        }
        await database.close()
    }

    @Test("a message at the last level is not parked for another's lock, nor for errors while the database fails the probe")
    func blameless() async throws {
        let school: School = try School()
        let database: Database = school.impatient(.milliseconds(200))
        try await school.declare([bells()])
        let loop: HearingLoop = school.loop(bells(), on: database)
        for tables in ["heard", "heard, attempted"] {
            let isHeld: Mutex<Bool> = Mutex(false)
            let mayGo: DispatchSemaphore = DispatchSemaphore(value: 0)
            async let locked: Void = school.database.transaction { tx in
                try tx.execute("lock table \(unescaped: tables) in access exclusive mode")
                isHeld.withLock { $0 = true }
                mayGo.wait()
            }
            try await eventually { isHeld.withLock { $0 } }
            var delivery: Delivery = try Delivery.bell(BellRang(bell: .v7(), version: 1))
            delivery.properties.headers[HearingLoop.Header.level] = .number(4)
            await loop.handle(loop.taken([delivery]))
            mayGo.signal()
            try await locked
        }
        try await expectEqual(school.dead().list().map(\.reason), [])
        try await expectEqual(school.levels(), ["l4", "l4"])
        try await school.clean([bells()])
        await database.close()
    }

    @Test("while the database is down messages wait in their queue, and all are handled when it is back") func databaseDown() async throws {
        let server = try await PrivatePostgres()
        defer { server.remove() }
        let database = Database(
            DatabaseConfiguration(conninfo: server.conninfo, poolSize: 3), logger: Logger(label: "test"))
        try await Migrations.apply([.messaging, School.table], to: database)
        let school = try School(on: database)
        try await school.declare([bells(batch: 10)])
        let log = NotedLog()
        let loop = school.loop(bells(batch: 10), log: log)
        let running = Task { try await loop.run() }
        try await school.say((1...50).map { BellRang(bell: .v7(), version: $0) })
        try await eventually { try await school.count("select count(*) from heard") == 50 }
        try server.kill()
        try await school.say((51...150).map { BellRang(bell: .v7(), version: $0) })
        // Taken, and held: nothing goes to wait elsewhere, nothing is parked, the connection to the broker stays.
        let channel = BrokerChannel(school.broker)
        try await eventually { try await channel.state(ofQueue: school.prefix + "school.bells").messages == 0 }
        // Tried in vain again and again: more often than a message at fault would be waited for.
        try await eventually { log.count(of: "messages wait") >= 5 }
        try await expectEqual(school.levels(), [])
        try await expect(school.dead().list().isEmpty)
        #expect(loop.status == .connected)
        try await server.start()
        try await eventually { try await school.count("select count(*) from heard") == 150 }
        try await expectEqual(school.levels(), [])
        await channel.close()
        running.cancel()
        _ = try? await running.value
        try await school.clean([bells()])
        await database.close()
    }

    @Test("parking is recorded, and a replay tells when the message first came, whatever headers its device has written")
    func replayed() async throws {
        let school: School = try School()
        let hearing: Hearing = Hearing(
            queue: "school.edge", exchange: .edge,
            [
                Subscription.raw(routingKey: "device.*.reading") { messages, tx, _ in
                    for message in messages {
                        guard message.isReplayed else { throw Unacceptable("too large") }
                        let isFirst: Bool = try tx.rows("select body::float8 from reading", as: Double.self)
                            .contains { abs($0 - message.firstReceivedAt.timeIntervalSince1970) < 0.001 }
                        try tx.execute("insert into reading values ('replayed', \(String(isFirst)))")
                    }
                }.whenParked { message, tx in
                    try tx.execute("insert into reading values ('parked', \(String(message.receivedAt.timeIntervalSince1970)))")
                }
            ])
        try await school.run([hearing]) {
            let forged: [String: HeaderValue] = [HearingLoop.Header.replayed: .flag(true), HearingLoop.Header.receivedAt: .number(5)]
            try await school.say([
                BrokerMessage(exchange: school.prefix + "school.edge", routingKey: "device.gate-1.reading", body: [49], headers: forged)
            ])
            try await eventually { try await school.dead("school.edge").replay() == 1 }
            try await eventually { try await school.count("select count(*) from reading") == 2 }
            try await expectEqual(school.count("select count(*) from reading where key = 'replayed' and body = 'true'"), 1)
        }
    }

    @Test("two copies share a queue, and no message is handled by both") func competing() async throws {
        let school = try School()
        let one = bells(batch: 10)
        try await school.declare([one])
        // Each copy has a name, as its sessions have.
        let databases = ["one", "two"].map { name in
            var configuration = school.database.configuration
            configuration.applicationName = name
            return Database(configuration, logger: Logger(label: "test"))
        }
        let noting = Hearing(queue: "school.bells", prefetch: 20, batch: 10, [
            .batch(BellRang.self) { events, tx, _ in
                // The same bell twice would break the table's key.
                try tx.execute(
                    """
                    insert into reading (key, body)
                    select current_setting('application_name'), b::text from unnest(\(events.map(\.event.bell))) as b
                    """)
                try tx.execute(
                    "insert into heard (bell, version) select * from unnest(\(events.map(\.event.bell)), \(events.map(\.event.version)))")
            }
        ])
        let loops = databases.map { school.loop(noting, on: $0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for loop in loops { group.addTask { try await loop.run() } }
            try await eventually { loops.allSatisfy { $0.status == .connected } }
            try await school.say((1...2000).map { BellRang(bell: .v7(), version: $0) })
            try await eventually { try await school.count("select count(*) from heard") == 2000 }
            group.cancelAll()
        }
        try await expectEqual(school.count("select count(distinct body) from reading"), 2000)
        try await expectEqual(school.count("select count(*) from reading"), 2000)
        try await expectEqual(school.count("select count(distinct key) from reading"), 2)
        try await expect(school.dead().list().isEmpty)
        try await school.clean([one])
        for database in databases { await database.close() }
    }

    @Test("what was heard is remembered for thirty-five days, and what is older is forgotten in slices") func sweep() async throws {
        let school = try School()
        try await school.database.execute(
            """
            insert into inbox select 'q', gen_random_uuid(), now() - make_interval(days => case when n <= 25 then 36 else 34 end)
            from generate_series(1, 30) as n
            """)
        try await school.database.execute(
            "insert into attempted select 'q', gen_random_uuid(), 3, now() - make_interval(days => n) from unnest(array[6, 8]) as n")
        try await school.database.execute(
            """
            insert into republished select r, 'q', gen_random_uuid(), now() - make_interval(days => n)
            from unnest(array[34, 36], array[gen_random_uuid(), gen_random_uuid()]) as run (n, r)
            """)
        try await expectEqual(InboxSweeper(school.database).sweep(slice: 10), 25)
        try await expectEqual(school.count("select count(*) from inbox"), 5)
        try await expectEqual(school.count("select count(*) from inbox where seen_at < now() - interval '35 days'"), 0)
        try await expectEqual(school.count("select count(*) from attempted"), 1)
        try await expectEqual(school.count("select count(*) from republished"), 1)
    }
}
