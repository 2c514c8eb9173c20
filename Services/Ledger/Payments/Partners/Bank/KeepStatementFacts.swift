import Foundation
import Kernel
import Postgres

/// Stores a statement's periods and outgoing lines. Their ids come from their contents, so a statement may be loaded again.
struct KeepStatementFacts {
    let periods: [BankPeriod]
    let debits: [BankDebit]
    let school: UUID

    func run(in tx: borrowing Transaction, at now: Date) throws {
        if !periods.isEmpty { try keepPeriods(in: tx, at: now) }
        if !debits.isEmpty { try keepDebits(in: tx) }
    }

    private func keepPeriods(in tx: borrowing Transaction, at now: Date) throws {
        let ids: [UUID] = periods.map { period in
            let sums: [String] = [period.opening, period.closing, period.turnover].map { $0.map { "\($0.kopecks)" } ?? "" }
            let parts: [String] = [period.owner.account, period.owner.inn, period.first.iso, period.last.iso] + sums
            return .derived(from: school, "«period/\(parts.joined(separator: "/"))»")
        }
        try tx.execute(
            """
            insert into bank_period (id, school_id, account, inn, first_on, last_on, opening, closing, turnover, brought_at)
            select id, \(school), account, inn, first_on, last_on, case when is_balanced then opening end,
                case when is_balanced then closing end, turnover, \(now)
            from unnest(\(ids), \(periods.map(\.owner.account)), \(periods.map(\.owner.inn)), \(periods.map(\.first)),
                \(periods.map(\.last)), \(periods.map { $0.opening != nil }), \(periods.map { $0.opening ?? Money.zero }),
                \(periods.map { $0.closing ?? Money.zero }), \(periods.map(\.turnover)))
                as new(id, account, inn, first_on, last_on, is_balanced, opening, closing, turnover)
            on conflict do nothing
            """)
    }

    /// Equal lines of one statement are counted, since the bank has paid each of them.
    static func ids(of debits: [BankDebit], at school: UUID) -> [UUID] {
        var counts: [BankDebit: Int] = [:]
        return debits.map { debit in
            counts[debit, default: 0] += 1
            let parts: [String] = [debit.account, "\(debit.document)", debit.dated.iso, "\(debit.amount.kopecks)", debit.payeeEnding]
            return .derived(from: school, "«debit/\(parts.joined(separator: "/"))» \(counts[debit, default: 0])")
        }
    }

    private func keepDebits(in tx: borrowing Transaction) throws {
        let ids: [UUID] = Self.ids(of: debits, at: school)
        try tx.execute(
            """
            insert into bank_debit (id, school_id, document, dated, amount, payee_ending)
            select id, \(school), document, dated, amount, payee_ending
            from unnest(\(ids), \(debits.map(\.document)), \(debits.map(\.dated)), \(debits.map(\.amount)), \(debits.map(\.payeeEnding)))
                as new(id, document, dated, amount, payee_ending)
            on conflict do nothing
            """)
    }
}
