import Logging
import Postgres
import RabbitMQ
import Service
import Support
import Testing

@testable import Messaging

extension SixServices {
    /// Starts a stopped service from what a kill in the middle of its work leaves behind.
    ///
    /// Its copies had taken all that waits and committed some of it, in any order, but acknowledged nothing. So the broker
    /// delivers everything again. Its relay had sent the outbox without emptying it, so that is sent twice.
    /// - Returns: how many messages are repeated.
    nonisolated func startAfterKill(_ name: String, using dice: inout SeededGenerator) async throws -> Int {
        let killed: Member = member(name)
        for other in members.values where other.name != name { try await other.waitUntilSent() }
        let broker = try BrokerConfiguration(url: TestServers.amqp, name: "killed")
        let channel = BrokerChannel(broker)
        var repeated = 0
        for hearing in killed.hearings {
            var taken: [Delivery] = []
            while let one = try await channel.get(from: killed.outbox.prefix + hearing.queue) { taken.append(one) }
            let loop = HearingLoop(
                hearing, outbox: killed.outbox, database: killed.database, broker: broker, logger: killed.parts.logger)
            for message in loop.taken(taken).shuffled(using: &dice).prefix((taken.count + 1) / 2) {
                try await killed.database.transaction { try loop.apply([message], in: $0) }
            }
            repeated += taken.count
        }
        await channel.close()
        let unsent: [String] = try await killed.database.rows(
            "select to_jsonb(o)::text from outbox o where failure is null", as: String.self)
        await start(name)
        try await killed.waitUntilSent()
        repeated += try await killed.database.execute(
            """
            insert into outbox overriding system value
            select o.* from unnest(\(unsent)) as sent, jsonb_populate_record(null::outbox, sent::jsonb) o
            on conflict do nothing
            """)
        killed.outbox.signal.fire()
        return repeated
    }
}

extension SixServices.Member {
    /// Waits until the outbox holds only what no queue of the test takes, and what stands behind that.
    fileprivate func waitUntilSent() async throws {
        try await eventually("\(name) has sent its outbox") {
            try await database.rows(
                """
                select count(*) from outbox o where failure is null
                    and not exists (select from outbox where partition_key = o.partition_key and failure is not null)
                """, as: Int.self) == [0]
        }
    }
}
