import Postgres

/// All rows of a database at one moment, to which it can be put back as a failover would.
struct Snapshot: Sendable, Equatable {
    /// By table, a statement that inserts its rows.
    let tables: [String: String]

    init(_ database: Database) async throws {
        self = try await database.transaction(.repeatableRead) { try Snapshot(in: $0) }
    }

    init(without left: Set<String> = [], in transaction: borrowing Transaction) throws {
        var tables: [String: String] = [:]
        for table in try Self.written(in: transaction) where !left.contains(table) {
            tables[table] = try transaction.first(
                """
                select format(
                    'insert into %1$s (%2$s) overriding system value select %2$s from unnest(%3$L::%1$s[]);', \(table)::text,
                    (select string_agg(quote_ident(attname), ', ' order by attnum) from pg_attribute
                        where attrelid = \(table)::text::regclass and attnum > 0 and not attisdropped and attgenerated = ''),
                    array_agg(whole order by whole::text))
                from \(unescaped: table) as whole having count(*) > 0
                """, as: String.self)
        }
        self.tables = tables
    }

    func restore(_ database: Database) async throws {
        try await database.transaction { tx in
            // Triggers keep the books from being changed.
            try tx.script("set local session_replication_role = replica")
            try tx.script(try Self.written(in: tx).map { "delete from \($0);" }.joined() + tables.values.joined())
        }
    }

    private static func written(in transaction: borrowing Transaction) throws -> [String] {
        try transaction.rows(
            """
            select relname::text from pg_class
            where relnamespace = current_schema()::regnamespace and relkind = 'r' and relname not like 'migration%'
                and pg_relation_size(oid) > 0
            """, as: String.self)
    }
}
