import Foundation
import Kernel
import Postgres

/// What a till may sell without the network: up to the child's balance, or a set sum beyond it.
struct OfflineRules: Sendable, Equatable {
    /// How far beyond the account's balance a child may buy offline.
    var lend = Money.zero

    /// The highest `lend` that a school may set.
    static let maximumLend = Money(kopecks: 100_000)

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> OfflineRules {
        try transaction.first("select lend_kopecks from offline_rules where school_id = \(school)", as: Money.self).map {
            OfflineRules(lend: $0)
        }
            ?? OfflineRules()
    }

    func save(for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into offline_rules (school_id, lend_kopecks, set_by, set_at) values (\(school), \(lend), \(person), \(now))
            on conflict (school_id) do update set lend_kopecks = excluded.lend_kopecks, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }
}
