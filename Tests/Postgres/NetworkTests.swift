import Foundation
import Logging
import Support
import Synchronization
import Testing

@testable import Postgres

/// What lies between us and the server: networks that end, poolers, servers that are somebody else's by now.
@Suite(.database(), .newConnections) struct NetworkTests {
    let database = TestDatabase.current.database
    let conninfo = TestDatabase.current.conninfo

    private func open(_ conninfo: String, schema: String? = nil) -> Database {
        Database(.init(conninfo: conninfo, poolSize: 1, schema: schema), logger: Logger(label: "test"))
    }

    /// The same with another value for a keyword.
    private func conninfo(_ keyword: String, _ value: some CustomStringConvertible) -> String { "\(conninfo) \(keyword)=\(value)" }

    private var port: Int {
        get async throws { try await database.rows("select inet_server_port()::bigint", as: Int.self)[0] }
    }

    @Test("the server too asks within seconds whether we are still there, and keeps nothing for who is gone")
    func keepalives() async throws {
        let asked = try await database.rows(
            """
            select array[current_setting('tcp_keepalives_idle'), current_setting('tcp_keepalives_interval'),
                current_setting('tcp_keepalives_count'), current_setting('tcp_user_timeout')]
            """, as: [String].self)[0]
        expectEqual(asked, ["10", "5", "3", "15000"])
    }

    @Test("cancelling a statement waits for no server that does not answer", .timeLimit(.minutes(1)), arguments: [false, true])
    func cancelledBeforeSilence(inTransaction: Bool) async throws {
        let cable = try Cable(to: try await port)
        let distant = open(conninfo("port", cable.port))
        let holder = open(conninfo)
        try await holder.execute("select pg_advisory_lock(1)")
        // Known to the connection, so that the second time the task itself waits for the answer.
        let lock: SQL = "select pg_advisory_lock_shared(\(Int64(1)))"
        let other: SQL = "select pg_advisory_lock_shared(\(Int64(2)))"
        try await distant.execute(other)
        let waiting = Task { [distant] in
            if inTransaction { try await distant.transaction { _ = try $0.execute(lock) } } else { try await distant.execute(lock) }
        }
        try await eventually("it waits for the lock") {
            try await database.rows(
                """
                select count(*) from pg_locks
                where not granted and objid = 1 and database = (select oid from pg_database where datname = current_database())
                """, as: Int.self) == [1]
        }
        // The request to cancel gets in and is never answered.
        cable.ignoreNewcomers()
        waiting.cancel()
        try await holder.execute("select pg_advisory_unlock(1)")
        // Done or given up, but over.
        _ = await waiting.result
        cable.close()
        await distant.close()
        await holder.close()
    }

    @Test("what the operator sets for his sessions is added to what we set, in both forms of the address", arguments: [false, true])
    func options(asAddress: Bool) async throws {
        let given = "-c work_mem=8MB -c idle_in_transaction_session_timeout=7s"
        var conninfo = conninfo("options", "'\(given)'")
        if asAddress {
            let facts = try await database.rows("select current_user::text, current_database()::text", as: String.self, String.self)[0]
            let query = "options=\(given.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")"
            let secret = conninfo.firstMatch(of: /password=([^ ]+)/).map { ":\($0.output.1)" } ?? ""
            conninfo = "postgresql://\(facts.0)\(secret)@127.0.0.1:\(try await port)/\(facts.1)?\(query)"
        }
        let single = open(conninfo, schema: "mine")
        let found = try await single.rows(
            """
            select array[current_setting('work_mem'), current_setting('idle_in_transaction_session_timeout'),
                current_setting('search_path'), current_setting('statement_timeout')]
            """, as: [String].self)[0]
        expectEqual(found, ["8MB", "7s", "mine", "15s"])
        await single.close()
    }

    @Test("who is not let in is told why by the server's code, in whatever language it speaks")
    func codes() async throws {
        func code(_ conninfo: String) async -> String? {
            let single = open(conninfo)
            let error = await #expect(throws: PostgresError.self) { try await single.execute("select 1") }
            await single.close()
            // Whatever the reason, no message is to blame for it.
            expectEqual(error?.isConnectionLost, true)
            return error?.sqlState
        }
        await expectEqual(code(conninfo("password", "wrong")), "28P01")
        await expectEqual(code(conninfo("dbname", "nowhere")), "3D000")
        await expectEqual(code(conninfo("port", 1)), "08001")
        let role = "few_\(UUID().uuidString.prefix(8).lowercased())"
        try await database.transaction { try $0.script("create role \(role) login password 'x' connection limit 0") }
        await expectEqual(code("\(conninfo) user=\(role) password=x"), "53300")
        try await database.transaction { try $0.script("drop role \(role)") }
        expectEqual(Opening.sqlState(in: "ВАЖНО:  53300: оставшиеся слоты подключений зарезервированы"), "53300")
    }

    @Test("a pooler that lends sessions by the transaction is noticed; one that keeps them, and the server itself, are not")
    func poolers() async throws {
        try await database.verifySessions()
        let folder = "/tmp/pooler-\(UUID().uuidString.lowercased())"
        let port = try freePorts(1)[0]
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try """
        [databases]
        lent = \(conninfo) pool_mode=transaction
        kept = \(conninfo) pool_mode=session
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = \(port)
        unix_socket_dir =
        auth_type = any
        ignore_startup_parameters = options,extra_float_digits
        """.write(toFile: "\(folder)/pooler.ini", atomically: true, encoding: .utf8)
        let user = geteuid() == 0 ? ["-u", "postgres"] : []
        let pooler = try ChildProcess("/usr/sbin/pgbouncer", user + ["\(folder)/pooler.ini"], output: "\(folder)/log")
        defer { pooler.kill9() }
        let kept = open("host=127.0.0.1 port=\(port) dbname=kept user=x")
        try await eventually("the pooler lets somebody in") { (try? await kept.verifySessions()) != nil }
        let lent = open("host=127.0.0.1 port=\(port) dbname=lent user=x")
        await #expect(throws: SessionsNotKept.self) { try await lent.verifySessions() }
    }

    @Test("of several servers the one is used that takes what is written")
    func standby() async throws {
        let former = try await PrivatePostgres()
        defer { former.remove() }
        let present = try await PrivatePostgres()
        defer { present.remove() }
        try await former.becomeStandby()
        let ports = [former, present].compactMap { $0.conninfo.firstMatch(of: /port=([0-9]+)/).map { String($0.output.1) } }
        let both = open("host=127.0.0.1,127.0.0.1 port=\(ports.joined(separator: ",")) user=postgres dbname=postgres")
        try await both.execute("create table said (id bigint)")
        await both.close()
    }

    @Test("a role that owns the database and may create roles makes a service's, and is no superuser")
    func administrator() async throws {
        let suffix = String(UUID().uuidString.lowercased().filter { $0.isLetter }.prefix(8))
        let keeper = "keeper_\(suffix)"
        let service = "bell_\(suffix)"
        try await database.transaction { tx in
            try tx.script(
                """
                create role \(keeper) login createrole password 'x';
                do $$ begin execute format('alter database %I owner to \(keeper)', current_database()); end $$
                """)
        }
        let administrator = open("\(conninfo) user=\(keeper) password=x")
        // The second time sets right what is there already.
        for _ in 0..<2 { try await Roles.prepare(service, role: "second_\(service)", password: "y", by: administrator) }
        let own = open("\(conninfo) user=second_\(service) password=y")
        try await own.execute("create table bell (id bigint)")
        try await expectEqual(own.rows("select current_schema()::text", as: String.self), [service])
        try await expectEqual(administrator.rows("select pg_has_role('second_\(unescaped: service)', 'member')", as: Bool.self), [false])
        for each in [own, administrator] { await each.close() }
        try await database.transaction { tx in
            try tx.script(
                """
                do $$ begin execute format('alter database %I owner to postgres', current_database()); end $$;
                drop owned by second_\(service) cascade; drop role second_\(service); drop owned by \(keeper) cascade; drop role \(keeper)
                """)
        }
    }
}
