public import Postgres

/// Why a table is in no export. Journal's export page shows each reason with what it covers: a new table may need a new word there.
public enum ExportOmission: CaseIterable, Sendable {
    case secrets, personal, papers, details, unfinished, teaching, records, settings, working
}

/// Every table of one service: exported, or left out with a reason that the export page shows (EX-3).
public struct ExportInventory: Sendable {
    private let tables: [String]

    /// - Parameters:
    ///   - exported: the names of the tables, with blanks between them, by the file that has their data or the start of its name.
    ///   - omitted: the names of the other tables. A star stands for any ending.
    public init(exported: [String: String], omitted: [ExportOmission: String]) {
        tables = (Array(exported.values) + Array(omitted.values)).flatMap { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
    }

    /// Compares the inventory with the service's schema, and returns a sentence for each table that differs.
    public func differences(from database: Database) async throws -> [String] {
        let stored = try await database.rows("select tablename::text from pg_tables where schemaname = current_schema()", as: String.self)
        let listed = tables + Self.shared.tables
        let unlisted = stored.filter { table in
            listed.count { Self.pattern($0, matches: table) } != 1
        }
        return unlisted.sorted().map { "\($0) must stand once in the service's export inventory: export it, or give the reason" }
            + Set(tables).subtracting(stored).sorted().map { "\($0) is no table" }
    }

    /// Returns whether a shared module has brought a table into the service.
    static func isShared(_ table: String) -> Bool { shared.tables.contains { pattern($0, matches: table) } }

    private static func pattern(_ pattern: String, matches table: String) -> Bool {
        pattern.hasSuffix("*") ? table.hasPrefix(pattern.dropLast()) : pattern == table
    }

    /// The tables that the shared modules bring into a service.
    private static let shared = ExportInventory(
        exported: [:],
        omitted: [
            .teaching: "attached_file attached_content",
            .unfinished: "brought_list list_loading",
            .settings: "list_column",
            .working: """
            directory_* web_* migration living_text outbox inbox attempted owner_epoch republished backup_outcome
            database_history database_heartbeat peer needed_state recent_erasure replay_cursor run_closing school_turn protective_act
            lost_writes confirmed_loss open_list
            """,
        ])
}
