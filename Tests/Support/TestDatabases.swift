import Foundation
import Logging
import Postgres
import Testing

/// Lends the cases their databases: clones of templates that are migrated once and then shared by all runs on the server.
actor TestDatabases {
    static let shared = TestDatabases()

    /// Recognises this run's databases. While the run lives it holds an advisory lock of this number.
    private let run = UInt32.random(in: 0x1000_0000...0x7fff_ffff)
    private var templates: [String: Task<String, any Error>] = [:]
    /// The databases that wait for a case.
    private var idle: [UsedDatabase] = []
    /// By template: what fills a database again once it is emptied.
    private var refillings: [String: String] = [:]
    private var opening: Task<Database, any Error>?
    /// Holds the run's lock: one connection that stays open as long as the process lives.
    private var presence: Database?

    /// A database with the migrations applied and nothing else in it.
    ///
    /// - Parameter keepingConnections: whether its pool has the open connections of the case before, and passes them on.
    func take(_ migrations: [Migrations], poolSize: Int, keepingConnections: Bool) async throws -> UsedDatabase {
        let template = try await template(of: migrations)
        while let refilling = refillings[template],
            let place = idle.lastIndex(where: { $0.template == template && ($0.role != nil) == keepingConnections })
        {
            var used = idle.remove(at: place)
            try await used.open(poolSize: poolSize)
            if try await used.empty(refilling: refilling) { return used }
            await used.pool.close()
            try await drop(used.name)
        }
        let name = try await clone(template)
        let role = keepingConnections ? try await newRole() : nil
        let made = try await UsedDatabase(name: name, template: template, role: role, poolSize: poolSize)
        if refillings[template] == nil { refillings[template] = try await made.refilling() }
        return made
    }

    /// Keeps a database for the next case. Its role, or without one the database itself, gets a new name: what the last case left
    /// running cannot connect again.
    func giveBack(_ database: UsedDatabase) async throws {
        let administrator = try await administrator()
        var kept = database
        if let role = database.role {
            let next = newName()
            try await administrator.script("alter role \(role) rename to \(next)")
            kept.role = next
            return idle.append(kept)
        }
        await database.pool.close()
        kept.name = newName()
        try await administrator.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = \(database.name)")
        do {
            try await administrator.execute("alter database \(unescaped: database.name) rename to \(unescaped: kept.name)")
            idle.append(kept)
        } catch let error as PostgresError where error.sqlState == "55006" {
            // Somebody has connected again.
            try await drop(database.name)
        }
    }

    /// Makes a superuser with the administrator's password.
    private func newRole() async throws -> String {
        let name = newName()
        let administrator = try await administrator()
        let password = try await administrator.rows(
            "select quote_nullable(rolpassword) from pg_authid where rolname = current_user", as: String.self)
        try await administrator.script("create role \(name) superuser login password \(password.joined())")
        return name
    }

    private func newName() -> String { "case_\(run)_\(UUID().uuidString.lowercased().replacing("-", with: ""))" }

    private func clone(_ template: String) async throws -> String {
        let name = newName()
        let administrator = try await administrator()
        // A session that is just leaving the template refuses the clone for a moment.
        for attempt in 0... {
            do {
                try await administrator.execute("create database \(unescaped: name) template \(unescaped: template)")
                return name
            } catch let error as PostgresError where error.sqlState == "55006" && attempt < 100 {
                try await Task.sleep(for: .milliseconds(50))
            }
        }
        return name
    }

    private func drop(_ name: String) async throws {
        try await administrator().execute("drop database if exists \(unescaped: name) with (force)")
    }

    /// The template's name says what is in it, so that the next run finds it made.
    private func template(of migrations: [Migrations]) async throws -> String {
        let fingerprint = Migrations.fingerprint(of: migrations)
        if let task = templates[fingerprint] { return try await task.value }
        let name = "migrated_\(fingerprint)"
        let task = Task { () throws -> String in
            let administrator = try await administrator()
            if try await Self.exists(name, administrator) { return name }
            // Under another name until it is whole: another run may look for it meanwhile, and this one may die.
            let unfinished = "case_\(run)_\(fingerprint)"
            try await administrator.execute("create database \(unescaped: unfinished)")
            let database = Database(
                DatabaseConfiguration(conninfo: "\(try TestServers.postgres) dbname=\(unfinished)", poolSize: 1),
                logger: Logger(label: "test"))
            try await Migrations.apply(migrations, to: database)
            await database.close()
            // A database can be renamed and cloned only while nobody is connected to it.
            try await eventually(within: .seconds(30), "everyone has left the template") {
                try await administrator.rows(
                    "select count(*) from pg_stat_activity where datname = \(unfinished)", as: Int.self) == [0]
            }
            do {
                try await administrator.execute("alter database \(unescaped: unfinished) rename to \(unescaped: name)")
            } catch let error as PostgresError where error.sqlState == "42P04" {
                // Another run was faster with the same files.
                try await administrator.execute("drop database \(unescaped: unfinished) with (force)")
            }
            return name
        }
        templates[fingerprint] = task
        return try await task.value
    }

    private static func exists(_ name: String, _ administrator: Database) async throws -> Bool {
        try await administrator.rows("select exists (select from pg_database where datname = \(name))", as: Bool.self) == [true]
    }

    private func administrator() async throws -> Database {
        if let opening { return try await opening.value }
        let server = try TestServers.postgres
        let presence = Database(
            DatabaseConfiguration(conninfo: "\(server) dbname=postgres", poolSize: 1), logger: Logger(label: "test"))
        self.presence = presence
        let task = Task { [run] () throws -> Database in
            let administrator = Database(
                DatabaseConfiguration(
                    conninfo: "\(server) dbname=postgres", poolSize: 8, acquireTimeout: .seconds(120),
                    statementTimeout: .seconds(60)), logger: Logger(label: "test"))
            try await presence.execute("select pg_advisory_lock(\(Self.lockClass), \(Int32(run)))")
            try await Self.sweep(administrator)
            return administrator
        }
        opening = task
        return try await task.value
    }

    private static let lockClass: Int32 = 0x7a76_6f6e

    /// Drops what dead runs left behind: databases and roles of runs whose lock nobody holds any more.
    private static func sweep(_ administrator: Database) async throws {
        let left = try await administrator.rows(
            """
            select statement from (
                select 1 as turn, datname as name, format('drop database if exists %I with (force)', datname) as statement from pg_database
                union all select 2, rolname, format('drop role if exists %I', rolname) from pg_roles
            ) as made
            where name ~ '^case_[0-9]+_' and not exists (
                select from pg_locks where locktype = 'advisory' and classid = \(Int64(lockClass))::oid
                    and objid::text = split_part(name, '_', 2) and granted)
            order by turn
            """, as: String.self)
        for statement in left {
            // Another run may be sweeping too.
            _ = try? await administrator.execute("\(unescaped: statement)")
        }
    }
}

extension Database {
    /// Runs a statement that is never repeated, and so is not worth preparing.
    fileprivate func script(_ text: String) async throws { try await transaction { try $0.script(text) } }
}
