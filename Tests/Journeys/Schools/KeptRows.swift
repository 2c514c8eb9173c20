import Foundation
import Kernel
import Postgres

/// The rows of a service's tables that hold one of some identifiers, as text: by them it shows whether anything of a school was changed,
/// or anything new was tied to it. An identifier that was typed into a text ties nothing.
struct KeptRows: Sendable {
    private let database: Database
    private let all: String

    /// What a sender gets back, with what he has typed.
    private static let ofSenders = ["web_sent_form", "web_refused_page", "web_form_token", "web_deferred_response"]

    init(_ database: Database) async throws {
        self.database = database
        let tables = try await database.rows(
            """
            select c.relname::text, array(
                select format(case when a.atttypid = 'uuid'::regtype then 'array[t.%I]' else 't.%I' end, a.attname) from pg_attribute a
                where a.attrelid = c.oid and not a.attisdropped and a.atttypid in ('uuid'::regtype, 'uuid[]'::regtype))
            from pg_class c join pg_namespace n on n.oid = c.relnamespace
            where n.nspname = current_schema() and c.relkind in ('r', 'p') and not c.relispartition and c.relname <> all(\(Self.ofSenders))
            """, as: String.self, [String].self)
        all = tables.filter { !$0.1.isEmpty }.map { table, columns in
            "select '\(table) ' || t::text as line, \(columns.joined(separator: " || ")) as ids from \(table) t"
        }.joined(separator: " union all ")
    }

    /// An identifier that was sent as a form's token names, for its sender, what the form has made: from here on it does not.
    func forgetTokens() async throws { try await database.execute("delete from web_form_token") }

    func everything() async throws -> Set<String> {
        Set(try await database.rows("select line from (\(unescaped: all)) kept", as: String.self))
    }

    func naming(_ ids: Set<String>) async throws -> Set<String> {
        let wanted = ids.compactMap { UUID(uuidString: $0) }
        // It is asked after every request that was taken, and planning it for all tables costs more than running it.
        let lines = try await database.read(keepingPlans: true) { [all] in
            try $0.rows("select line from (\(unescaped: all)) kept where ids && \(wanted)", as: String.self)
        }
        return Set(lines)
    }

    /// Every identifier that stands in a text, in small letters.
    static func identifiers(in text: String) -> [String] {
        let bytes = Array(text.utf8)
        return places(in: bytes).map { String(decoding: bytes[$0..<$0 + 36], as: UTF8.self).lowercased() }
    }

    /// Where identifiers begin.
    static func places(in bytes: [UInt8]) -> [Int] {
        var found = [Int]()
        var at = 0
        let dash = UInt8(ascii: "-")
        // The C library finds the next dash many times quicker than unoptimised Swift.
        func nextDash(from start: Int) -> Int? {
            bytes.withUnsafeBytes { all in
                guard let base = all.baseAddress, start < all.count else { return nil }
                return memchr(base + start, Int32(dash), all.count - start).map { base.distance(to: $0) }
            }
        }
        while let first = nextDash(from: at + 8), first + 28 <= bytes.count {
            at = first - 8
            if bytes[at + 13] == dash, bytes[at + 18] == dash, bytes[at + 23] == dash,
                UUID(uuidString: String(decoding: bytes[at..<at + 36], as: UTF8.self)) != nil
            {
                found.append(at)
                at += 36
            } else {
                at += 1
            }
        }
        return found
    }
}
