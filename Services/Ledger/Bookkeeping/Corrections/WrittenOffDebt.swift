import Foundation
import Kernel
import Messaging
import Postgres

/// What one school has written off of an account's balance and has not got back.
struct WrittenOffDebt: Sendable, Record {
    /// The cause of the correcting entry that takes a write-off back.
    static let paidCause = "paidAfterAll"

    let school: UUID
    let amount: Money
    /// Of the latest write-off.
    let reason: String

    init(row: DatabaseRow) throws {
        school = try row["school_id"]
        amount = try row["amount"]
        reason = try row["reason"]
    }

    /// Returns an account's, the oldest first. Months of programmes moved no money and are not among them.
    static func all(of number: String, in tx: borrowing Transaction) throws -> [WrittenOffDebt] {
        try tx.records(
            """
            select c.school_id, sum(e.amount)::bigint as amount,
                (array_agg(c.reason order by c.made_at desc))[1] as reason
            from meals_account m join correction c on c.account_id = m.id and c.subject = 'debt'
            join entry e on e.transfer_id = c.id and e.account_id = m.id
            where m.number = \(number)
            group by c.school_id having sum(e.amount) > 0 order by min(c.made_at), c.school_id
            """, as: WrittenOffDebt.self)
    }

    /// Gives the schools their losses back from what a payment, just credited, has left on a leaver's account.
    ///
    /// A raised opening balance counts as a payment, with its list and its account as the key.
    static func cover(
        from payment: (partnerID: UUID, number: String, amount: Money), on number: String, by: UUID,
        in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        guard let account = try tx.lockedAccount(.number(number), at: now), !account.isOpen else { return }
        var left: Money = min(payment.amount, account.available)
        for debt in try all(of: number, in: tx) where left > .zero {
            let amount: Money = min(left, debt.amount)
            let loss: UUID = try tx.open(.writeOffs, of: debt.school, at: now)
            let correction = Correction(
                id: .derived(from: payment.partnerID, "cover.\(payment.number).\(debt.school.text)"), subject: .debt,
                schoolID: debt.school, aboutID: account.id, accountID: account.id, day: account.today,
                month: Month(of: account.today), amount: -amount, cause: paidCause, reason: debt.reason, by: by)
            try correction.post(
                [.meals(account.id, -amount), .organisation(loss, amount)], today: account.today, in: tx, at: now)
            try tx.tell(account.personID, outbox, at: now)
            left -= amount
        }
    }
}
