import Foundation
import Kernel
import Postgres

/// What contracts hold of a certificate, or of a register's budget, in one financial year.
struct FundingSums: Equatable, Sendable {
    /// Set aside for coming months.
    var reserved = Money.zero
    /// Paid to organisations, less what they gave back.
    var paid = Money.zero

    var used: Money { reserved + paid }

    /// Returns the sums by child and year, whichever register pays. Years without any reserve are left out.
    static func of(children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Int: FundingSums]] {
        grouped(
            try transaction.rows(
                """
                select f.person_id, f.year, sum(m.reserved)::bigint, sum(m.paid)::bigint
                from funding f
                cross join lateral (select reserved, paid from funding_month where contract_id = f.contract_id offset 0) m
                where f.person_id = any(\(children)) group by f.person_id, f.year
                """, as: UUID.self, Int.self, Money.self, Money.self))
    }

    /// Returns the sums by register and year, which count against the cap (CE-13).
    static func of(registers: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Int: FundingSums]] {
        grouped(
            try transaction.rows(
                "select register_id, year, reserved, paid from funding_budget where register_id = any(\(registers))",
                as: UUID.self, Int.self, Money.self, Money.self))
    }

    private static func grouped(_ rows: [(UUID, Int, Money, Money)]) -> [UUID: [Int: FundingSums]] {
        var sums: [UUID: [Int: FundingSums]] = [:]
        for (owner, year, reserved, paid) in rows { sums[owner, default: [:]][year] = FundingSums(reserved: reserved, paid: paid) }
        return sums
    }
}
