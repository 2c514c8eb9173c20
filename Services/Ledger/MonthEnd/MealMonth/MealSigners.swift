import Foundation
import Kernel
import Postgres

/// The signers of a school's meal documents (SM-7). Empty until the accountant types them, as Ledger gets no names.
struct MealSigners: Codable, Sendable, Equatable {
    var head = ""
    var chiefAccountant = ""
    var author = ""
    /// The author's telephone number.
    var telephone = ""

    var isComplete: Bool { ![head, chiefAccountant, author, telephone].contains("") }

    func save(for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into meal_signers (school_id, head, chief_accountant, author, telephone, set_by, set_at)
            values (\(school), \(head), \(chiefAccountant), \(author), \(telephone), \(person), \(now))
            on conflict (school_id) do update set head = excluded.head, chief_accountant = excluded.chief_accountant,
                author = excluded.author, telephone = excluded.telephone, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }
}

extension Transaction {
    /// Returns a school's current signers; empty names if none are entered.
    func signers(of school: UUID) throws -> MealSigners {
        let typed = try record("select head, chief_accountant, author, telephone from meal_signers where school_id = \(school)") { row in
            try MealSigners(
                head: row["head"], chiefAccountant: row["chief_accountant"], author: row["author"], telephone: row["telephone"])
        }
        return typed ?? MealSigners()
    }

    /// Who signs a month's papers; a closed month keeps those of its closing.
    func signers(of school: UUID, for month: Month) throws -> MealSigners {
        try closedMealMonth(month, of: school)?.signers ?? signers(of: school)
    }
}
