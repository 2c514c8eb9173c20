import Foundation
import Logging
import Support
import Testing

@testable import Postgres

/// A server that hangs enforces no timeout, so we do.
@Suite(.database(), .newConnections, .timeLimit(.minutes(8))) struct DeadlineTests {
    let conninfo = TestDatabase.current.conninfo

    private var port: Int {
        get async throws { try await TestDatabase.current.database.rows("select inet_server_port()::bigint", as: Int.self)[0] }
    }

    /// Without the network's own limits, which a hung server's kernel satisfies.
    private func open(_ more: String = "", timeout: Duration = .seconds(1)) -> Database {
        let conninfo = "\(conninfo) keepalives=0 tcp_user_timeout=0 connect_timeout=600 \(more)"
        return Database(.init(conninfo: conninfo, poolSize: 1, statementTimeout: timeout), logger: Logger(label: "test"))
    }

    enum Wait: CaseIterable { case knownStatement, newStatement, inTransaction, pipeline, commit }

    @Test("every wait for a silent server ends as a lost connection, and the next statement gets a new one", arguments: Wait.allCases)
    func silentServer(wait: Wait) async throws {
        let cable = try Cable(to: try await port)
        defer { cable.close() }
        let database = open("port=\(cable.port)")
        try await database.execute("select 1")
        let error = await #expect(throws: PostgresError.self) {
            switch wait {
            case .knownStatement, .newStatement:
                cable.cut()
                try await database.execute(wait == .knownStatement ? "select 1" : "select 2")
            case .inTransaction, .pipeline, .commit:
                try await database.transaction { transaction in
                    try transaction.execute("select 1")
                    cable.cut()
                    if wait == .inTransaction { try transaction.execute("select 1") }
                    if wait == .pipeline { try transaction.pipeline(["select 1", "select 1"]) }
                }
            }
        }
        expectEqual(error?.isConnectionLost, true)
        expectEqual(error?.message, "the server at 127.0.0.1:\(cable.port) has stopped answering")
        try await expectEqual(database.rows("select 3::bigint", as: Int.self), [3])
        await database.close()
    }

    @Test("when one deadline passes, the other connections leave the silent server too, and try the next host first")
    func failover() async throws {
        let port = try await port
        let primary = try Cable(to: port)
        let standby = try Cable(to: port)
        defer { for cable in [primary, standby] { cable.close() } }
        let hosts = "host=127.0.0.1,127.0.0.1 port=\(primary.port),\(standby.port)"
        let busy = open(hosts)
        let idle = open(hosts, timeout: .seconds(600))
        try await busy.execute("select 1")
        try await idle.execute("select 1")
        var notifications = idle.listen("bells").makeAsyncIterator()
        await expectEqual(notifications.next(), "")
        primary.ignoreNewcomers()
        primary.cut()
        await #expect(throws: PostgresError.self) { try await busy.execute("select 1") }
        // Stands for a new connection.
        await expectEqual(notifications.next(), "")
        try await idle.notify("bells", "rang")
        await expectEqual(notifications.next(), "rang")
        await busy.close()
        await idle.close()
    }

    @Test("work that was given more time outlasts the usual deadline, which holds again after it", arguments: [nil, Duration.seconds(60)])
    func longWork(timeout: Duration?) async throws {
        let cable = try Cable(to: try await port)
        defer { cable.close() }
        let database = open("port=\(cable.port)")
        try await database.transaction { transaction in
            try transaction.setStatementTimeout(timeout)
            try transaction.execute("select pg_sleep(7)")
        }
        try await expectEqual(database.rows("show statement_timeout", as: String.self), ["1s"])
        cable.cut()
        let error = await #expect(throws: PostgresError.self) { try await database.execute("select 1") }
        expectEqual(error?.isConnectionLost, true)
        await database.close()
    }

    @Test("the deadline follows a timeout that the operator sets himself") func operatorsTimeout() {
        let ours = "-c statement_timeout=30000 -c idle_in_transaction_session_timeout=7000"
        expectEqual(Opening.statementTimeout(in: ours), .seconds(30))
        expectEqual(Opening.statementTimeout(in: "\(ours) -c statement_timeout=5min"), .seconds(300))
        expectEqual(Opening.statementTimeout(in: "\(ours) --statement-timeout=90s"), .seconds(90))
        expectNil(Opening.statementTimeout(in: "\(ours) -c statement_timeout=0"))
    }

    @Test("hosts keep their addresses and ports when their order changes") func order() {
        let one = "one.\(UUID())"
        let two = "two.\(UUID())"
        let three = "three.\(UUID())"
        let given = ["host": "\(one),\(two),\(three)", "hostaddr": "10.0.0.1,10.0.0.2,10.0.0.3", "port": "5432"]
        expectEqual(ServerOrder.sorted(given), given)
        ServerOrder.noteSilent(Server(host: one, port: "5432"))
        ServerOrder.noteConnected(Server(host: three, port: "5432"))
        let expected = ["host": "\(three),\(two),\(one)", "hostaddr": "10.0.0.3,10.0.0.2,10.0.0.1", "port": "5432"]
        expectEqual(ServerOrder.sorted(given), expected)
    }
}
