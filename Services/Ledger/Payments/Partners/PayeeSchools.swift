import Foundation
import Postgres

/// The schools whose details name the bank accounts that a statement's payments have reached.
struct PayeeSchools {
    private struct Named: Record {
        let school: UUID
        let payee: StatementPayee
        /// Whether the account is the school's own, and not that of a caterer or an agent.
        let isOwn: Bool

        init(row: DatabaseRow) throws {
            school = try row["school_id"]
            payee = try StatementPayee(account: row["account"], inn: row["inn"])
            isOwn = try row["is_own"]
        }
    }

    private let named: [Named]

    init(of lines: [BankStatement.Line], in tx: borrowing Transaction) throws {
        let payees: Set<StatementPayee> = Set(lines.map(\.payee).filter { !$0.account.isEmpty })
        let accounts: [String] = Array(Set(payees.map(\.account)))
        let found: [Named] = try tx.records(
            """
            select school_id, account, inn, true as is_own from supply_party where side = 'payer' and account = any(\(accounts))
            union
            select b.school_id, b.account, coalesce(b.inn, ''), not exists (
                select from money_holder h where h.school_id = b.school_id and h.kind <> 'school' and h.cancelled_at is null)
            from bank_details b where b.account = any(\(accounts))
            """, as: Named.self)
        named = found.filter { known in payees.contains { !$0.contradicts(known.payee) } }
    }

    func contains(_ school: UUID) -> Bool { named.contains { $0.school == school } }

    /// Returns the school that owns the payee's account; nil if no school does, or several do.
    func owner(of payee: StatementPayee) -> UUID? {
        let owners: Set<UUID> = Set(named.filter { $0.isOwn && !payee.account.isEmpty && !payee.contradicts($0.payee) }.map(\.school))
        return owners.count == 1 ? owners.first : nil
    }
}

extension BankStatement {
    /// Returns those of an accountant's schools that may get lines of this statement when she loads it at one of them.
    ///
    /// Its money lies in one payee's bank account, so it concerns another school only if that school's details name the account.
    func reach(from school: UUID, among desks: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        guard desks.count > 1 else { return desks }
        let paid: PayeeSchools = try PayeeSchools(of: lines, in: tx)
        return desks.filter { $0 == school || paid.contains($0) }
    }
}
