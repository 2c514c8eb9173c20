import Logging
import Postgres

/// A database that serves one case after another, and is made as it was after its migrations in between.
///
/// Emptying the tables that a case wrote to costs a fraction of cloning all of them and dropping the clone.
struct UsedDatabase: Sendable {
    var name: String
    /// The template that it was cloned from.
    let template: String
    /// Changes with every table, function, trigger, grant and statistic: what emptying does not take back.
    private var outline: String

    /// A clone that nobody has used yet.
    init(name: String, template: String) async throws {
        self.name = name
        self.template = template
        outline = try await Self.within(name) { try Self.outline(in: $0) }
    }

    /// The statements that put back the rows and sequences that migrations left in a database.
    static func refilling(of name: String) async throws -> String {
        try await within(name) { tx in
            var statements = try tx.rows(
                """
                select format('select setval(%L, %s, %L);', format('%I.%I', schemaname, sequencename),
                    coalesce(last_value, start_value), last_value is not null)
                from pg_sequences
                """, as: String.self)
            for table in try writtenTables(in: tx) {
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
        let emptied = try await Self.within(name) { [outline] tx -> String? in
            guard try Self.outline(in: tx) == outline else { return nil }
            // Triggers keep the books from being emptied.
            try tx.script("set local session_replication_role = replica; set local client_min_messages = warning")
            // Not `delete`: a table must be new to the planner, and give its rows in the order in which they came.
            let tables = try Self.writtenTables(in: tx)
            if !tables.isEmpty { try tx.script("truncate \(tables.joined(separator: ", ")) cascade") }
            if !refilling.isEmpty { try tx.script(refilling) }
            return try Self.outline(in: tx)
        }
        guard let emptied else { return false }
        outline = emptied
        return true
    }

    /// Whatever is made after `initdb` has an identifier from this one on.
    private static let firstOwn: SQL = "16384"

    private static func writtenTables(in tx: borrowing Transaction) throws -> [String] {
        try tx.rows(
            "select oid::regclass::text from pg_class where oid >= \(firstOwn) and relkind = 'r' and pg_relation_size(oid) > 0",
            as: String.self)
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

    /// One transaction on a connection that is closed after it: a case finds nobody else in its database.
    private static func within<T: Sendable>(_ name: String, _ work: @escaping @Sendable (borrowing Transaction) throws -> T) async throws
        -> T
    {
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
