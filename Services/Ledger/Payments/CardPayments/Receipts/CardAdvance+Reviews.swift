import Foundation
import Kernel
import Postgres

extension CardAdvance {
    /// Makes the advances due at once whose money a cancelled service or an undone chargeback has freed. The account must be locked.
    ///
    /// An advance that was closed has lost its address. It takes that of the payer's latest open advance; without one, its receipts
    /// fail and are left to the accountant.
    static func reopen(on account: Account, in tx: borrowing Transaction, at now: Date) throws {
        let movements: [UUID] = try tx.rows(
            "delete from card_advance_review where account_id = \(account.id) returning movement_id", as: UUID.self)
        guard !movements.isEmpty else { return }
        let receipted: [UUID] = try tx.rows(
            """
            select p.id from card_payment p
            where p.account_id = \(account.id) and p.made_at > \(now - longestLife)
                and exists (select from card_offset o where o.payment_id = p.id)
            """, as: UUID.self)
        let use = try AdvanceUse(since: receipted, on: account, in: tx)
        let freed: Set<UUID> = Set(movements.flatMap { use.freed[$0] ?? [] })
        for payment in try tx.cardPayments(receipted).values where freed.contains(payment.transferID) {
            let terms: CardTerms = try tx.cardTerms(of: payment.schoolID)
            let email: String? = try tx.first(
                """
                select a.receipt ->> 'email' from card_advance a join card_payment p on p.id = a.payment_id
                where a.account_id = \(account.id) and a.payer_id = \(payment.by) order by p.made_at desc limit 1
                """, as: String.self)
            let receipt = CardReceipt(
                email: terms.taxSystem == nil ? "" : email ?? "", line: "", taxSystem: terms.taxSystem ?? 0, vat: terms.vat)
            try tx.execute(
                """
                insert into card_advance (payment_id, account_id, person_id, payer_id, receipt, due_at)
                values (\(payment.id), \(account.id), \(payment.child), \(payment.by), \(JSON(receipt)), \(now))
                on conflict (payment_id) do update set due_at = excluded.due_at
                """)
        }
    }
}
