import Events
import Foundation
import Kernel
import Postgres
import RabbitMQ
import Support
import Testing

@testable import Messaging

/// Rows that the broker has confirmed stay in the outbox for a while, and hide no other row meanwhile.
@Suite(.database(.messaging, School.table), .newConnections) struct ConfirmedRowsTests {
    private let school: School
    private let relay: Relay

    init() throws {
        school = try School()
        relay = Relay(
            school.outbox, database: school.database.configuration, broker: school.broker, logger: school.logger,
            deletionDelay: .seconds(86_400))
    }

    /// Commits events, the first of which gets this `seq`.
    private func publish(_ count: Int = 1, at seq: Int64) async throws {
        try await school.database.transaction { [school] tx in
            try tx.execute("select setval(pg_get_serial_sequence('outbox', 'seq'), \(seq), false)")
            try school.outbox.publish((0..<count).map { _ in BellRang(bell: .v7(), version: 1) }, in: tx)
        }
    }

    private func stored() async throws -> [Int] { try await school.database.rows("select seq from outbox order by 1", as: Int.self) }

    @Test("a row that commits late is sent, in one round trip; confirmed rows go when they are many or the outbox is idle")
    func lateCommit() async throws {
        try await school.declare([bells()])
        try await publish(at: 5)
        try await expectEqual(relay.turn().moved, 1)
        try await publish(at: 4)
        let log: StatementLog = StatementLog()
        try await expectEqual(log.noting { try await relay.turn().moved }, 1)
        expectEqual(log.roundTrips, 1)
        try await expectEqual(stored(), [4, 5])
        expectNil(relay.oldestAge)

        try await expectEqual(relay.turn().moved, 0)
        try await expectEqual(stored(), [])
        expectNil(relay.oldestAge)

        try await publish(ConfirmedRows.limit, at: 6)
        try await expectEqual(relay.turn().moved, ConfirmedRows.limit)
        try await expectEqual(stored(), [])
        await relay.database.close()
        try await school.clean([bells()])
    }

    @Test("a row whose number a failed-over database issues again is neither skipped nor deleted") func reusedNumber() async throws {
        try await school.declare([bells()])
        try await publish(2, at: 1)
        try await expectEqual(relay.turn().moved, 2)
        try await school.database.execute("delete from outbox")
        try await publish(2, at: 1)
        try await school.database.execute("update outbox set try_after = 'infinity' where seq = 2")
        try await expectEqual(relay.carry(), 1)
        try await expectEqual(stored(), [2])
        await relay.database.close()
        try await school.clean([bells()])
    }

    @Test("the next relay sends again what a crashed one had not deleted, and each event takes effect once") func crash() async throws {
        try await school.declare([bells()])
        try await publish(3, at: 1)
        try await expectEqual(relay.turn().moved, 3)
        await relay.database.close()
        try await publish(at: 4)
        try await expectEqual(stored(), [1, 2, 3, 4])
        try await school.run([bells()]) {
            try await eventually { try await school.count("select count(*) from heard") == 4 }
            try await eventually { try await stored().isEmpty }
            try await expectEqual(school.levels(), [])
        }
    }
}
