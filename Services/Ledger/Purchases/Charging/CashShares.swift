import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Books the cash that a child hands over at a till for the family's share of a sale.
///
/// The cash comes to his account, and the sale is an ordinary charge, so refunds and recounts need no rules of their own.
enum CashShares {
    /// Books the cash of a batch of charges before they are decided, so that no account passes through a debt.
    static func book(before charges: [Charge], in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let shares: [CashShareChanged] = charges.compactMap(\.cash)
        guard !shares.isEmpty else { return }
        _ = try tx.lock(accounts: charges.map { Account.id(of: $0.personID) })
        for share in shares { try book(share, in: tx, outbox, at: now) }
    }

    /// Books the cash and its return, each once. A return that comes first books both.
    ///
    /// - Throws: `Unacceptable` for a sum that is none, and for a known sale with another child, school or sum.
    static func book(_ share: CashShareChanged, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let sums: [Money] = share.parts.map(\.amount)
        guard (1...100).contains(sums.count), sums.allSatisfy({ $0 > .zero && $0 <= .mostWritten }) else {
            throw Unacceptable("the cash of sale \(share.saleID.text) is no sum")
        }
        guard let account = try tx.lockedAccount(.child(share.personID), at: now) else {
            throw NotYet("the account of sale \(share.saleID.text) is not there")
        }
        let isSame: Bool? = try tx.first(
            """
            select account_id = \(account.id) and school_id = \(share.schoolID) and amount = \(sums.total)
            from correction where id = \(id(of: share, sign: 1))
            """, as: Bool.self)
        guard isSame != false else { throw Unacceptable("the cash of sale \(share.saleID.text) was booked with other contents") }
        for sign in share.ended ? [1, -1] : [1] where try post(share, sign: sign, to: account, in: tx, at: now) {
            try tx.tell(share.personID, outbox, at: now)
        }
    }

    /// Returns SQL for a JSON object with each day's sum of these rows of `cash_share`.
    static func sumsByDay(where condition: SQL) -> SQL {
        """
        (select coalesce(jsonb_object_agg(day, amount), '{}')
            from (select day, sum(amount) as amount from cash_share where \(condition) group by day) days)
        """
    }

    /// Returns what a school's tills took in an accounting month.
    static func total(at school: UUID, in month: Month, _ tx: borrowing Transaction) throws -> Money {
        try tx.first(
            "select coalesce(sum(amount), 0)::bigint from cash_share where school_id = \(school) and month = \(month.first)",
            as: Money.self) ?? .zero
    }

    private static func id(of share: CashShareChanged, sign: Int) -> UUID {
        .derived(from: share.saleID, sign > 0 ? "cash share" : "cash share returned")
    }

    /// - Returns: false if it was posted before.
    private static func post(
        _ share: CashShareChanged, sign: Int, to account: Account, in tx: borrowing Transaction, at now: Date
    ) throws -> Bool {
        // Waits for a month that is being closed; the next statement then sees that it is.
        try tx.execute("select from school_books where school_id = \(share.schoolID) for share")
        let day: Day = min(share.day, account.today)
        let month: Day = try tx.first("select open_month(\(share.schoolID), \(day))", as: Day.self) ?? day
        let amount: Money = share.parts.map(\.amount).total * sign
        let till: UUID = try tx.open(.till, of: share.schoolID, at: now)
        let correction = Correction(
            id: id(of: share, sign: sign), subject: .till, schoolID: share.schoolID, aboutID: share.saleID, accountID: account.id,
            day: day, month: Month(of: month), amount: amount, reason: "Доплата наличными в столовой", by: share.by)
        let legs: [Posting.Leg] = [.meals(account.id, amount), .organisation(till, -amount)]
        guard try correction.post(legs, today: account.today, in: tx, at: now) else { return false }
        for (place, part) in share.parts.enumerated() {
            let portions: JSON<[SoldPortions]>? = part.portions.map { JSON([$0]) }
            try tx.execute(
                """
                insert into cash_share (transfer_id, place, school_id, account_id, day, month, portions, amount, made_at)
                values (\(correction.id), \(place), \(share.schoolID), \(account.id), \(day), \(correction.month.first), \(portions),
                    \(part.amount * sign), \(now))
                """)
        }
        return true
    }
}
