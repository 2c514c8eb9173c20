import CoreMetrics
import Events
import Foundation
import Logging
import Messaging
import Postgres
import Support
import Testing

@testable import Service

/// One running copy of a service, as far as it watches its database.
private struct Copy {
    let database: Database
    let outbox: Outbox
    let watch: DatabaseWatch
    let log = NotedLog()

    static let wentBack = "the database went back in time; the epoch is raised"

    init(_ database: Database) async throws {
        self.database = database
        outbox = try await Outbox.open(service: "bell", in: database)
        watch = DatabaseWatch(database: database, outbox: outbox, logger: log.logger, republishDelay: 0) { period, tx, outbox in
            try tx.execute("insert into reaction values (\(period.start), \(period.end), \(outbox.epoch))")
        }
    }

    static func prepare(_ database: Database) async throws {
        try await database.execute("create table reaction (lost_from timestamptz, lost_until timestamptz, epoch bigint)")
    }

    /// Looks until the server answers again.
    @discardableResult
    func look() async throws -> HistoryEvidence.Verdict {
        var verdict: HistoryEvidence.Verdict?
        try await eventually("the database answers") {
            do { verdict = try await watch.look() } catch let error as PostgresError where error.isConnectionLost { return false }
            return true
        }
        return try #require(verdict)
    }

    func reactions() async throws -> [Int64] { try await database.rows("select epoch from reaction", as: Int64.self) }

    func concern() async -> Readiness { await Readiness.examine([watch.concern]) }

    /// Gives how many states were republished.
    func republish() async throws -> Int {
        let states = Republication.of(PupilChanged.self) { page, _ in page.after == nil ? [.example] : [] }
        return try await RepublishStates(
            context: JobContext(database, outbox, logger: log.logger), republications: [states], copyID: watch.copyID
        ).round()
    }
}

@Suite("A database that goes back in time") struct DatabaseWatchTests {
    private func withServer(_ body: (PrivatePostgres, Database) async throws -> Void) async throws {
        let server = try await PrivatePostgres()
        defer { server.remove() }
        let database = Database(DatabaseConfiguration(conninfo: server.conninfo, poolSize: 3), logger: Logger(label: "test"))
        _ = try await Migrations.apply([.messaging], to: database)
        try await Copy.prepare(database)
        try await body(server, database)
        await database.close()
    }

    private func program(_ name: String) async throws -> String {
        try await ChildProcess.run("pg_config", ["--bindir"]).trimmingCharacters(in: .whitespacesAndNewlines) + "/" + name
    }

    private func setting(_ name: String, _ database: Database) async throws -> String {
        try #require(try await database.rows("select current_setting(\(name))", as: String.self).first)
    }

    /// The server dies, and what is in its folder comes back on a new timeline.
    private func promote(_ server: PrivatePostgres) async throws {
        try await server.becomeStandby()
        try await ChildProcess.run(try await program("psql"), [server.conninfo, "-c", "select pg_promote()"])
    }

    /// Streams the server's log under a name and confirms each commit, as a standby does.
    private func standby(of server: PrivatePostgres, _ database: Database, name: String = "second") async throws -> ChildProcess {
        let folder = try await setting("data_directory", database) + "-\(name)"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let standby = try ChildProcess(
            try await program("pg_receivewal"), ["-d", server.conninfo + " application_name=\(name)", "-D", folder, "--synchronous", "-n"])
        try await eventually("the standby is connected") { try await database.read { try Standbys.read(in: $0) }.connected.contains(name) }
        return standby
    }

    @Test("Copies that notice a lossy failover together raise the epoch once, and one of them republishes")
    func lossyFailover() async throws {
        try await withServer { server, database in
            let copies = [try await Copy(database), try await Copy(database)]
            for copy in copies { try await expectEqual(copy.look(), .unchanged) }
            let data = try await setting("data_directory", database)
            try await ChildProcess.run(
                try await program("pg_basebackup"), ["-d", server.conninfo, "-D", data + "-behind", "-c", "fast", "--no-sync"])
            try await ChildProcess.run("chown", ["-R", "--reference", data, data + "-behind"])
            let lostWrite = Date()
            for copy in copies { try await copy.look() }
            try server.kill()
            try FileManager.default.moveItem(atPath: data, toPath: data + "-lost")
            try FileManager.default.moveItem(atPath: data + "-behind", toPath: data)
            try await promote(server)

            async let first = copies[0].look()
            async let second = copies[1].look()
            let verdicts = try await [first, second]
            expectEqual(verdicts.count { $0 == .unchanged }, 1, "\(verdicts)")
            let epoch = copies[0].outbox.epoch
            expect(epoch > 1 && copies[1].outbox.epoch == epoch)
            try await expectEqual(copies[0].reactions(), [epoch])
            try await expectEqual(
                database.rows("select \(lostWrite) between lost_from and lost_until from reaction", as: Bool.self), [true])
            expectEqual(copies.map { $0.log.count(of: Copy.wentBack) }.reduce(0, +), 1)
            for copy in copies {
                let readiness = await copy.concern()
                expect(readiness.ready && readiness.checks.first?.ok == false)
            }
            expectEqual([try await copies[0].republish(), try await copies[1].republish(), try await copies[0].republish()], [1, 0, 0])
            try await expectEqual(database.rows("select distinct routing_key from outbox", as: String.self), [PupilChanged.name])
            for copy in copies + [try await Copy(database)] { try await expect(copy.look() == .unchanged && copy.outbox.epoch == epoch) }
        }
    }

    @Test("A crash or a synchronous failover changes nothing; after any other new timeline a loss cannot be ruled out")
    func timelines() async throws {
        try await withServer { server, database in
            let copy = try await Copy(database)
            try await copy.look()
            try server.kill()
            try await server.start()
            try await expectEqual(copy.look(), .unchanged)

            let standby = try await standby(of: server, database)
            defer { standby.kill9() }
            try await expectEqual(database.read { try Standbys.read(in: $0) }.warning?.contains("«second»"), true)
            try await database.execute("alter system set synchronous_standby_names = 'second'")
            try await database.execute("select pg_reload_conf()")
            try await eventually {
                try await database.rows("select sync_state from pg_stat_replication", as: String.self) == ["sync"]
            }
            try await expect(database.read { try Standbys.read(in: $0) }.warning == nil)
            try await copy.look()
            // The promoted server has no standby of its own.
            try await database.execute("alter system reset synchronous_standby_names")
            try await promote(server)
            try await expectEqual(copy.look(), .failoverWithoutLoss)
            try await expect(copy.look() == .unchanged && copy.outbox.epoch == 1)
            try await expectEqual(copy.republish(), 0)
            try await expect(copy.reactions().isEmpty)
            await expectEqual(copy.concern().checks.first?.ok, true)

            try await promote(server)
            try await expectEqual(copy.look(), .wentBack(because: "the timeline changed, and commits had not waited for a standby"))

            // A point-in-time recovery, for which the service was stopped.
            try await promote(server)
            try await eventually { (try? await Outbox.open(service: "bell", in: database)) != nil }
            let started = try await Copy(database)
            try await expectEqual(started.look(), .wentBack(because: "the timeline changed while this copy was not running"))
            #expect(started.outbox.epoch > copy.outbox.epoch)
        }
    }

    @Test("Standbys are counted; beside an asynchronous one a failover may have lost commits, even if the heartbeat is there")
    func asynchronousBeside() async throws {
        try await withServer { server, database in
            let metrics = NotedMetrics()
            let copy = try await withMetricsFactory(metrics) { try await Copy(database) }
            let standbys = [try await standby(of: server, database), try await standby(of: server, database, name: "third")]
            defer { for standby in standbys { standby.kill9() } }
            try await database.execute("alter system set synchronous_standby_names = 'second'")
            try await database.execute("select pg_reload_conf()")
            try await eventually {
                try await database.rows("select sync_state from pg_stat_replication order by 1", as: String.self) == ["async", "sync"]
            }
            try await copy.look()
            expectEqual(metrics.last("zvonok_database_standbys"), 2)
            try await database.execute("alter system reset synchronous_standby_names")
            try await promote(server)
            try await expectEqual(copy.look(), .wentBack(because: "the timeline changed, and commits had not waited for every standby"))
            expect(copy.outbox.epoch > 1 && metrics.last("zvonok_database_standbys") == 0)
        }
    }

    @Test("A commit that may wait for pg_receivewal instead has not waited for the standby", arguments: ["*", "pg_receivewal, a", "a"])
    func logReceiver(names: String) {
        let standbys = Standbys(connected: ["a"], synchronousNames: names, synchronousCommit: "on", logReceivers: 1)
        expectEqual(standbys.warning == nil, names == "a")
    }

    @Test(
        "A restored dump raises the epoch unless the operator has; the service reacts once", .database(.messaging),
        arguments: [false, true])
    func restoredDump(isRaisedByOperator: Bool) async throws {
        let database = TestDatabase.current.database
        try await Copy.prepare(database)
        try await Copy(database).look()
        try await database.transaction {
            try $0.script(
                """
                alter table database_history rename to dumped;
                create table database_history (like dumped including all);
                insert into database_history select * from dumped; drop table dumped
                """)
        }
        if isRaisedByOperator { try await database.execute("update owner_epoch set epoch = 7") }
        let copy = try await Copy(database)
        try await expectEqual(copy.look() == .raisedByOperator, isRaisedByOperator)
        try await expectEqual(copy.look(), .unchanged)
        expect(isRaisedByOperator ? copy.outbox.epoch == 7 : copy.outbox.epoch > 16_000)
        try await expectEqual(copy.reactions(), [copy.outbox.epoch])
        try await expectEqual(copy.republish(), 1)
    }

    @Test("Republishing starts again when a copy adopts the epoch late, or when the copy that does it dies", .database(.messaging))
    func lateAndDeadCopies() async throws {
        let database = TestDatabase.current.database
        try await Copy.prepare(database)
        let early = try await Copy(database)
        let late = try await Copy(database)
        for copy in [early, late] { try await copy.look() }
        // A snapshot of the disk was rolled back: the timeline is the same.
        try await database.execute("update database_heartbeat set beat = beat - 1")
        try await expect(early.look() != .unchanged)
        try await expectEqual(late.republish(), 0, "not under the old epoch")
        try await expectEqual(early.republish(), 1)
        try await expect(late.look() == .unchanged && late.outbox.epoch == early.outbox.epoch)
        try await database.execute("update database_history set republisher = \(early.watch.copyID)")
        try await expectEqual(late.republish(), 0, "another copy is at it")
        try await database.execute(
            "update database_heartbeat set seen_at = now() - interval '1 minute' where copy_id = \(early.watch.copyID)")
        expectEqual([try await late.republish(), try await late.republish()], [1, 0])
    }

    @Test(
        "A standby is safe to promote only if every commit waits for it",
        arguments: [
            ([], "", "on", false), (["a"], "", "on", true), (["a"], "a", "on", false), (["a"], "a", "local", true),
            (["a"], "*", "on", false), (["a", "b"], "a", "on", true), (["a", "b"], "ANY 1 (a, b)", "on", true),
            (["a", "b"], "FIRST 2 (a, b)", "remote_apply", false), (["db-1", "DB2"], "2 (\"db-1\",db2)", "on", false),
        ] as [([String], String, String, Bool)])
    func standbys(connected: [String], names: String, commit: String, warns: Bool) {
        expectEqual(Standbys(connected: connected, synchronousNames: names, synchronousCommit: commit).warning != nil, warns)
    }
}
