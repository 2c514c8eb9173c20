import Foundation
import Kernel
import Postgres

/// Finds credited transfers that have reached another holder than that of their day, as when a parent pays by an old QR code.
struct StrayTransfers {
    let terms: SupplyTerms

    /// Returns a claim on the receiver for each day and bank account, of as much as still lies on children's accounts.
    func claims(in tx: borrowing Transaction) throws -> [HolderClaim] {
        let received: [(Day, String, String)] = try tx.rows(
            """
            select distinct day, payee_account, payee_inn from statement_payment
            where school_id = \(terms.school) and (payee_account <> '' or payee_inn <> '')
            """, as: Day.self, String.self, String.self)
        let stray: [(Day, String, String)] = received.filter { otherHolder(StatementPayee(account: $0.1, inn: $0.2), on: $0.0) != nil }
        guard !stray.isEmpty else { return [] }
        let sums: [(Day, String, String, Money)] = try tx.rows(
            """
            select s.day, s.payee_account, s.payee_inn, sum(credited.amount)::bigint
            from statement_payment s
            join unnest(\(stray.map(\.0)), \(stray.map(\.1)), \(stray.map(\.2))) as stray(day, payee_account, payee_inn)
                using (day, payee_account, payee_inn)
            cross join lateral (select * from partner_payment where partner_id = s.partner_id and number = s.number offset 0) p
            cross join lateral (\(PaymentAllocation.partsOfPayment)) credited
            where s.school_id = \(terms.school)
                and not exists (select from partner_cancel c where c.partner_id = p.partner_id and c.number = p.number)
            group by 1, 2, 3 order by 1, 2, 3
            """, as: Day.self, String.self, String.self, Money.self)
        return sums.compactMap { day, account, inn, amount in
            otherHolder(StatementPayee(account: account, inn: inn), on: day).map {
                HolderClaim(debtor: $0, creditor: terms.holder(on: day), day: day, ground: .strayTransfers, amount: amount)
            }
        }
    }

    /// Returns nil for the day's own holder and for a stranger. The INN counts first: organisations share accounts at the Treasury.
    private func otherHolder(_ payee: StatementPayee, on day: Day) -> MoneyHolder? {
        let known: [MoneyHolder] = ([day, SupplyTerms.beginning] + terms.changes).map { terms.holder(on: $0) } + [terms.itself]
        let found: MoneyHolder? = known.first { $0.inn == payee.inn } ?? known.first { $0.details?.account == payee.account }
        return found?.organisation == terms.holder(on: day).organisation ? nil : found
    }
}
