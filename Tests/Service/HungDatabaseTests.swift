import Foundation
import Logging
import Messaging
import Postgres
import Support
import Testing

@testable import Service

@Suite("Readiness beside a hung database", .database(BellService.migrations), .newConnections, .timeLimit(.minutes(8)))
struct HungDatabaseTests {
    @Test("it answers while the statement still waits, and blames the database for the outbox too") func blamesTheDatabase() async throws {
        let direct = TestDatabase.current.database
        let cable = try Cable(to: try await direct.rows("select inet_server_port()::bigint", as: Int.self)[0])
        defer { cable.close() }
        var configuration = direct.configuration
        configuration.conninfo += " port=\(cable.port) keepalives=0 tcp_user_timeout=0 connect_timeout=2"
        configuration.statementTimeout = .seconds(600)
        let parts = try await BellService.parts(
            database: Database(configuration, logger: Logger(label: "test")), settings: ["messaging.outboxAgeSeconds": "0"])
        try await parts.database.execute("select 1")
        cable.ignoreNewcomers()
        cable.cut()
        let relay = Relay(parts.outbox, database: configuration, broker: parts.broker, logger: parts.logger)
        let running = Task { try await relay.run() }
        try await eventually("the relay has failed") { relay.oldestAge != nil }

        let readiness = await Readiness.examine(readinessChecks(BellService.self, parts, relay: relay, loops: []))
        expectEqual(readiness.checks.filter { !$0.ok }.map(\.name), ["database", "outbox"])
        expectEqual(readiness.checks.first?.detail.contains("no answer within"), true)
        expectEqual(readiness.checks.last?.detail.contains("cannot be read from the database"), true)
        #expect(!readiness.checks.contains { $0.detail.contains("broker") })
        running.cancel()
        _ = await running.result
    }
}
