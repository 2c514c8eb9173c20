import Foundation
import Kernel
import Postgres

/// What the municipality's Regulation says about certificates, and whom families ask (SE-06, SE-07): as it was entered for a register.
struct Regulation: Sendable, Equatable {
    var excerpt = ""
    var contact = ""

    static let maximumLength = 10_000

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> Regulation {
        try transaction.record(
            "select excerpt, contact from certificate_regulation where school_id = \(school)"
        ) { row in
            try Regulation(excerpt: row["excerpt"], contact: row["contact"])
        } ?? Regulation()
    }

    func save(for school: UUID, by person: UUID, at now: Date, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into certificate_regulation (school_id, excerpt, contact, written_by, written_at)
            values (\(school), \(excerpt), \(contact), \(person), \(now))
            on conflict (school_id) do update set excerpt = excluded.excerpt, contact = excluded.contact,
                written_by = excluded.written_by, written_at = excluded.written_at
            """)
    }

    /// A text as paragraphs.
    static func paragraphs(_ text: String) -> [String] {
        text.split(whereSeparator: \.isNewline).map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }
}
