import Kernel
import Support
import Testing

/// A clean-up by age meets the rows of all schools at once, so it must work in batches.
///
/// The check reads the text of statements. It does not see a condition that is put together elsewhere, or one that is not about age.
@Suite("Clean-ups") struct CleanUpTests {
    /// The tables that one statement may clean up, by the reason.
    private static let exempt: [String: [String]] = [
        "has a few rows, whatever the number of schools": [
            "database_heartbeat", "database_history", "mail_pause", "sales_comparison", "signing_key", "sms_fault",
        ],
        "is trimmed by every write to it": ["directory_ended_session", "presence_try", "published_menu"],
        "is given the tills of one request": ["till"],
    ]

    private static let change: TextPattern = TextPattern(#"\bdelete\s+from\s+(\w+)|\bupdate\s+(\w+)(?:\s+\w+)?\s+set\s"#)
    private static let byAge: TextPattern = TextPattern(#"\w\s+<=?\s+(?:\(?\?|now\(\))"#)
    /// A limit, a given identifier, or the beginning of a period.
    private static let bound: TextPattern = TextPattern(#"\blimit\s|id\s+=\s+(?:any\()?\?|\s>=\s+\?"#)

    /// Returns the tables that a file's statements delete from or update by age, without a bound.
    private static func unbounded(in file: SwiftFile) -> [(table: String, line: Int)] {
        var found: [(table: String, line: Int)] = []
        file.tokens.walk { tokens, index in
            guard let text = tokens[index].texts?.joined(separator: "?"), text.mentions("delete") || text.mentions("update") else { return }
            guard let match = change.matches(in: text).first, !byAge.matches(in: text).isEmpty, bound.matches(in: text).isEmpty else {
                return
            }
            found.append((match[1] + match[2], tokens[index].line))
        }
        return found
    }

    @Test("no statement changes the old rows of all schools at once") func allAreBounded() throws {
        let exempt: Set<String> = Set(Self.exempt.values.joined())
        for file in try SwiftFile.product.get() {
            for (table, line) in Self.unbounded(in: file) where !exempt.contains(table) {
                Issue.record("\(file.path):\(line) cleans up \(table) in one statement: use Batches")
            }
        }
    }

    @Test("an unbounded clean-up is told from a bounded one") func examples() {
        let source = #"""
            let a = "delete from letter where ended_at < \(cutoff)"
            let b = "update digest d set content = null where day <= now() - interval '1 day'"
            let c = "delete from sighting where school_id = \(school) and day < \(day)"
            let d = "delete from ping where id in (select id from ping where ended_at < \(cutoff) limit 100)"
            let e = "select id from letter where ended_at < \(cutoff) for update"
            """#
        expectEqual(Self.unbounded(in: SwiftFile("Example.swift", source)).map(\.table), ["letter", "digest"])
    }
}
