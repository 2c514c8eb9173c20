import Events
import Foundation
import Logging
import Postgres
import Support
import Testing

@testable import Messaging
@testable import Service

@Suite("Copies of different versions", .database(BellService.migrations), .newConnections) struct UpgradingTests {
    let database = TestDatabase.current.database

    /// Opens the session that the relay of a serving copy has.
    private func copy(named name: String) async throws -> Database {
        var configuration = database.configuration
        configuration.conninfo += " application_name=operators-own"
        configuration.sessionName = name
        let session = Database(configuration, logger: Logger(label: "test"))
        try await session.execute("select 1")
        return session
    }

    @Test(
        "only a copy without version and heartbeat keeps a new one from serving",
        arguments: [
            ("zvonok bell relay", false, true), ("zvonok bell relay", true, false), ("zvonok bell relay \(Release.version)", false, false),
            ("zvonok ledger relay", false, false),
        ])
    func incompatible(name: String, hasHeartbeat: Bool, isRefused: Bool) async throws {
        let other = try await copy(named: name)
        try await database.execute("insert into database_heartbeat values (\(UUID()), 1, \(Date() + (hasHeartbeat ? 600 : -600)))")
        let passed: Void? = try? await database.read { try RunningCopy.refuseIncompatible(of: "bell", in: $0) }
        expectEqual(passed == nil, isRefused)
        await other.close()
    }

    @Test("a service announces itself only when its last old copy has stopped, and /ready says whom it waits for")
    func waits() async throws {
        let hearing = Hearing(queue: "bell.pupils", [.each(PupilChanged.self) { _, _, _ in }])
        let round = CatchUpRound(try await BellService.parts(database: database), hearings: [hearing], republications: []) { true }
        func published() async throws -> [String] {
            _ = try await round.round()
            return try await database.rows("select routing_key from outbox", as: String.self)
        }
        let old = try await copy(named: "zvonok bell relay")
        try await expectEqual(published(), [])
        await expectEqual(Readiness.examine([round.concern], limit: .seconds(60)).checks.first?.detail.contains("before 0.4.0"), true)
        await old.close()
        try await eventually { try await published() == ["bell.peers.all"] }
        let readiness = await Readiness.examine([round.concern], limit: .seconds(60))
        expect(readiness.ready && readiness.checks.first?.detail == "waits for identity (1 state; not upgraded or not started)")
    }

    @Test("a kind of state that cannot be finished is named, and keeps no other waiting") func poisoned() async throws {
        let poisoned = Subscription.each(PupilChanged.self) { _, _, _ in }.kept(in: "no_such_table")
        let hearing = Hearing(queue: "bell.pupils", [poisoned, .each(ClassChanged.self) { _, _, _ in }])
        let round = CatchUpRound(try await BellService.parts(database: database), hearings: [hearing], republications: []) { true }
        _ = try await round.round()
        try await database.execute("update needed_state set run_id = gen_random_uuid(), owner_epoch = 1, sent = 1, all_sent_at = now()")
        try await database.execute("insert into republished select run_id, queue || '/' || state, gen_random_uuid() from needed_state")
        let failed = await #expect(throws: ItemsFailed.self) { try await round.round() }
        expectEqual(failed?.errors.keys.sorted(), ["bell.pupils/\(PupilChanged.name)"])
        try await expectEqual(
            database.rows("select state from needed_state where done_at is not null", as: String.self), [ClassChanged.name])
    }

    @Test("versions are compared by their numbers", arguments: [(nil, true), ("0.4.0", true), ("0.9.0", false), ("0.10.0", false)])
    func order(version: String?, isOlder: Bool) {
        expectEqual(Peer(service: "bell", version: version, revisions: [:], waitsFor: []).isOlder(than: "0.9.0"), isOlder)
    }
}
