import Curl
import Foundation
import HTTPTypes
import Logging
import Postgres
import Support
import Testing

/// A PostgreSQL and a RabbitMQ that the storms may kill. The storms use them one after another, each with a database and a virtual
/// host of its own. The servers are gone when the test process ends, however it ends.
struct StormServers: Sendable {
    @TaskLocal static var running: StormServers?

    let folder = "/tmp/ledger-storm-\(UUID().uuidString.lowercased().prefix(8))"
    /// The first of their hundred ports.
    let base: Int
    /// A superuser's connection string without a database.
    let postgres: String
    /// An administrator's URL without a virtual host.
    let amqp: String
    private let management: String
    private let watcher: ChildProcess

    private static let command = "\(Repository.root.path)/deploy/servers"

    fileprivate init() async throws {
        base = try Self.freePorts()
        watcher = try Self.endWithProcess(folder)
        let said = try await ChildProcess.run(Self.command, ["start", folder, "--ports", "\(base)"])
        func value(_ name: String) throws -> String {
            let line = try #require(said.split(separator: "\n").first { $0.contains(name) })
            return String(line.split(separator: "\"")[1])
        }
        postgres = try value("ZVONOK_TEST_POSTGRES")
        amqp = try value("ZVONOK_TEST_AMQP")
        management = try value("ZVONOK_TEST_MANAGEMENT")
    }

    /// Makes an empty database and an empty virtual host of this name.
    func makeRoom(_ name: String) async throws {
        let administrator = Database(
            DatabaseConfiguration(conninfo: postgres + " dbname=postgres", poolSize: 1), logger: Logger(label: "storm"))
        try await administrator.execute("create database \(unescaped: name)")
        await administrator.close()
        try await expectEqual(virtualHost(name, .put), .created)
    }

    /// Deletes the virtual host, so that the broker need not recover its queues in the next storm.
    func clearRoom(_ name: String) async { _ = try? await virtualHost(name, .delete) }

    /// `kill -9` for `postgres` or `rabbitmq`; returns when it is back.
    func restart(_ server: String) async throws { try await ChildProcess.run(Self.command, ["restart", folder, server]) }

    fileprivate func stop() async {
        _ = try? await ChildProcess.run(Self.command, ["stop", folder, "--wipe"])
        watcher.kill9()
    }

    private func virtualHost(_ name: String, _ method: HTTPRequest.Method) async throws -> HTTPResponse.Status {
        try await HTTPClient(within: .seconds(60), upTo: 1 << 20).send(
            method, "\(management)/api/vhosts/\(name)", [.contentType: "application/json"]
        ).status
    }

    /// The first of a hundred ports at none of which anybody listens.
    private static func freePorts() throws -> Int {
        let first = Int(getpid()) % 40
        let base = (0..<40).lazy.map { 28_000 + (first + $0) % 40 * 100 }.first { ($0..<$0 + 100).allSatisfy(isFree(port:)) }
        return try #require(base, "no hundred ports are free")
    }

    /// A shell that waits for this process to end, however it ends, and then takes everything away.
    private static func endWithProcess(_ folder: String) throws -> ChildProcess {
        let script = """
            while kill -0 \(getpid()); do sleep 1; done
            [ ! -d \(folder) ] || kill -9 $(cat \(folder)/*/copy-*.pid)
            [ ! -d \(folder) ] || exec \(command) stop \(folder) --wipe
            """
        return try ChildProcess("/bin/bash", ["-c", script], isApart: true)
    }
}

/// Starts ``StormServers`` before a suite's first test and stops them after its last.
struct StormServersTrait: SuiteTrait, TestScoping {
    @concurrent func provideScope(
        for test: Test, testCase: Test.Case?, performing body: @concurrent @Sendable () async throws -> Void
    ) async throws {
        let servers = try await StormServers()
        var failure: (any Error)?
        do { try await StormServers.$running.withValue(servers, operation: body) } catch { failure = error }
        await servers.stop()
        if let failure { throw failure }
    }
}
