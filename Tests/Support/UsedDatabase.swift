import Logging
import Postgres
import Testing

/// A database that serves one case after another, and is made as it was after its migrations in between.
///
/// Emptying the tables that a case wrote to costs a fraction of cloning all of them and dropping the clone. Keeping its connections
/// saves more: a new session reads the catalogues, and parses and plans every statement.
struct UsedDatabase: Sendable {
    var name: String
    /// The template that it was cloned from.
    let template: String
    /// Who connects to a database that keeps its connections from case to case; nil where each case opens its own.
    var role: String?
    /// The connections of the case that has it, or had it last.
    private(set) var pool: Database
    /// Changes with every table, function, trigger, grant and statistic: what emptying does not take back.
    private var outline = ""

    /// A clone that nobody has used yet.
    init(name: String, template: String, role: String?, poolSize: Int) async throws {
        self.name = name
        self.template = template
        self.role = role
        pool = Database(try Self.configuration(name, role: role, poolSize: poolSize), logger: Logger(label: "test"))
        outline = try await within { try Self.outline(in: $0) }
    }

    /// Makes the pool of the next case. The last case's pool is closed, and its other sessions are ended.
    mutating func open(poolSize: Int) async throws {
        let (next, sessions) = await pool.handOver(
            to: try Self.configuration(name, role: role, poolSize: poolSize), reset: Self.sessionReset)
        pool = next
        guard role != nil else { return }
        let endOthers: SQL = """
            select pg_terminate_backend(pid) from pg_stat_activity
            where datname = current_database() and pid <> pg_backend_pid() and pid <> all(\(sessions.map(Int.init)))
            """
        try await eventually("the other sessions of the last case have ended") { try await next.execute(endOthers) == 0 }
    }

    /// `discard all` without its `deallocate all` and `discard plans`.
    private static let sessionReset = """
        close all; set session authorization default; reset all; unlisten *; select pg_advisory_unlock_all();
        discard temp; discard sequences
        """

    /// The statements that put back the rows and sequences that migrations left in a database.
    func refilling() async throws -> String {
        try await within { tx in
            var statements = try tx.rows(
                """
                select format('select setval(%L, %s, %L);', format('%I.%I', schemaname, sequencename),
                    coalesce(last_value, start_value), last_value is not null)
                from pg_sequences
                """, as: String.self)
            for (table, _) in try Self.writtenTables(in: tx) {
                statements += try tx.rows(
                    """
                    select format('insert into %s overriding system value select * from unnest(%L::%1$s[]);', \(table)::text, array_agg(whole))
                    from \(unescaped: table) as whole
                    """, as: String.self)
            }
            return statements.joined(separator: "\n")
        }
    }

    /// Takes back what the last case did; false when it did more than write rows, and the database is of no further use.
    mutating func empty(refilling: String) async throws -> Bool {
        let keepsPlans: Bool = role != nil
        let emptied = try await within { [outline] tx -> String? in
            guard try Self.outline(in: tx) == outline else { return nil }
            // Triggers keep the books from being emptied.
            var statements = ["set local session_replication_role = replica; set local client_min_messages = warning"]
            // `truncate` makes new files and voids every plan for the table, so it is for tables that have grown.
            let tables = try Self.writtenTables(in: tx)
            let truncated = tables.filter { !keepsPlans || $0.pages >= Self.assumedPages }.map(\.name)
            if !truncated.isEmpty { statements.append("truncate \(truncated.joined(separator: ", ")) cascade") }
            statements += tables.filter { !truncated.contains($0.name) }.map { "delete from \($0.name)" }
            try tx.script((statements + [refilling]).joined(separator: ";\n"))
            return truncated.isEmpty ? outline : try Self.outline(in: tx)
        }
        guard let emptied else { return false }
        outline = emptied
        return true
    }

    /// Whatever is made after `initdb` has an identifier from this one on.
    private static let firstOwn: SQL = "16384"

    /// The planner takes a table that was never vacuumed to have at least this many pages, so a smaller one looks new to it.
    private static let assumedPages = 10

    private static func writtenTables(in tx: borrowing Transaction) throws -> [(name: String, pages: Int)] {
        try tx.rows(
            """
            select oid::regclass::text, bytes / 8192 from pg_class, pg_relation_size(oid) as bytes
            where oid >= \(firstOwn) and relkind = 'r' and bytes > 0
            """, as: String.self, Int.self
        ).map { ($0, $1) }
    }

    /// A row of a catalogue names the transaction that wrote it, so every change of one shows in their number or their sum.
    private static func outline(in tx: borrowing Transaction) throws -> String {
        try tx.rows(
            """
            select count(*) || ' ' || sum(xmin::text::bigint) || (
                select concat_ws(' ', '', datdba, datacl, datconnlimit) from pg_database where datname = current_database())
            from (
                select xmin from pg_class where oid >= \(firstOwn)
                union all select xmin from pg_attribute where attrelid >= \(firstOwn)
                union all select xmin from pg_type where oid >= \(firstOwn)
                union all select xmin from pg_proc where oid >= \(firstOwn)
                union all select xmin from pg_constraint where oid >= \(firstOwn)
                union all select xmin from pg_statistic where starelid >= \(firstOwn)
                union all select xmin from pg_trigger
                union all select xmin from pg_default_acl
                union all select xmin from pg_namespace where nspname !~ '^pg_'
                union all select s.xmin from pg_db_role_setting s join pg_database d on d.oid = s.setdatabase
                    where d.datname = current_database()
            ) as written
            """, as: String.self
        ).joined()
    }

    private static func configuration(_ name: String, role: String?, poolSize: Int) throws -> DatabaseConfiguration {
        DatabaseConfiguration(
            conninfo: "\(try TestServers.postgres) dbname=\(name)" + (role.map { " user=\($0)" } ?? ""), poolSize: poolSize,
            acquireTimeout: .seconds(30))
    }

    /// Runs one transaction. Where connections are not kept it has one of its own: a case finds nobody else in its database.
    private func within<T: Sendable>(_ work: @escaping @Sendable (borrowing Transaction) throws -> T) async throws -> T {
        if role != nil {
            return try await pool.transaction { tx in
                try tx.setStatementTimeout(.seconds(60))
                return try work(tx)
            }
        }
        let database = Database(
            DatabaseConfiguration(
                conninfo: "\(try TestServers.postgres) dbname=\(name)", poolSize: 1, acquireTimeout: .seconds(30),
                statementTimeout: .seconds(60)), logger: Logger(label: "test"))
        let result: Result<T, any Error>
        do { result = .success(try await database.transaction(.readCommitted, work)) } catch { result = .failure(error) }
        await database.close()
        return try result.get()
    }
}
