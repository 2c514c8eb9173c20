import Events
import Foundation
import Kernel
import Postgres

/// Cash that a school's desk took, or one child's part of a card payment, with the accounts where its money lies.
struct DirectPayment: Sendable {
    /// What one correction did to one account.
    struct Change: Sendable {
        let step: Int
        let part: AccountPart
        /// The refund or reversal that it serves; nil for an accountant's move.
        let refund: UUID?
        let reason: String
        let day: Day
    }

    let topUp: UUID
    /// Nil for cash.
    let cardPayment: UUID?
    let receipt: String?
    /// The organisation's account from which the money came, and the school that was paid.
    let source: UUID
    let school: UUID
    let day: Day
    /// The account that was paid, with the whole sum.
    let paid: AccountPart
    /// What has gone back to the payer, or is on its way.
    let gone: Money
    /// Whether a refund waits for the acquirer's answer.
    let isReturning: Bool
    /// The oldest first.
    var changes: [Change] = []

    var method: TopUpMethod { cardPayment == nil ? .cashDesk : .bankCard }
    var origin: AllocatePayment.Origin { AllocatePayment.Origin(topUp: topUp, source: source, school: school, day: day) }
    var left: Money { paid.amount - gone }
    var nextStep: Int { (changes.last?.step ?? 0) + 1 }
    var canBeMoved: Bool { left > .zero && !isReturning }
    /// Whether another account than the one that was paid has some of it.
    var isMoved: Bool { parts.contains { $0.number != paid.number } }

    /// Where the money lies, in the order of the accounts' numbers.
    var parts: [AccountPart] { AccountPart.sums(of: [AccountPart(number: paid.number, amount: left)] + changes.map(\.part)) }

    /// The numbers of the accounts where the top-up `t` lies, as an SQL array. It is empty for one that was never moved.
    static let holders: SQL = """
        case when exists (select from top_up_part where top_up_id = t.id offset 0) then array(
            select h.number from (
                select t.account_id, t.amount union all select account_id, amount from top_up_part where top_up_id = t.id
            ) x join meals_account h on h.id = x.account_id group by 1 having sum(x.amount) > 0 order by 1
        ) else '{}' end
        """

    /// Returns nil unless the top-up is a desk's receipt or a credited card payment.
    static func of(_ topUp: UUID, in tx: borrowing Transaction) throws -> DirectPayment? { try found("\(topUp)", in: tx) }

    /// Returns nil unless the card payment was credited.
    static func of(card: UUID, in tx: borrowing Transaction) throws -> DirectPayment? {
        try found("(select transfer_id from card_payment where id = \(card))", in: tx)
    }

    /// Locks these top-ups, and then every account that has or had their money. It comes before any other lock of an account.
    ///
    /// - Parameter others: further accounts that the transaction needs.
    static func lock(_ topUps: [UUID], and others: [UUID] = [], in tx: borrowing Transaction) throws {
        try lockRows(topUps, in: tx)
        let accounts: [UUID] = try tx.rows(
            """
            select account_id from transfer where id = any(\(topUps))
            union select account_id from top_up_part where top_up_id = any(\(topUps))
            """, as: UUID.self)
        _ = try tx.lock(accounts: accounts + others)
    }

    /// Lets one transaction at a time move or return these top-ups.
    static func lockRows(_ topUps: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute("select from transfer where id = any(\(topUps)) order by id for no key update")
    }

    /// Notes the correction `id`, which is posted, as a part of the next step.
    func record(_ id: UUID, _ difference: AllocatePayment.Difference, refund: UUID? = nil, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into top_up_part (transfer_id, top_up_id, step, account_id, amount, refund_id)
            values (\(id), \(topUp), \(nextStep), \(difference.account.id), \(difference.amount), \(refund))
            """)
    }

    private static func found(_ topUp: SQL, in tx: borrowing Transaction) throws -> DirectPayment? {
        let payments: [(payment: DirectPayment, isChanged: Bool)] = try tx.records(
            """
            select t.id, p.id as card_id, t.receipt, e.account_id as source, a.school_id, t.business_on, m.number, t.amount,
                (back.gone + coalesce(asked.amount, 0))::bigint as gone, asked.id is not null as is_returning,
                exists (select from top_up_part x where x.top_up_id = t.id) as is_changed
            from transfer t
            join entry e on e.transfer_id = t.id and e.position is null
            join account a on a.id = e.account_id
            join meals_account m on m.id = t.account_id
            left join card_payment p on p.transfer_id = t.id
            left join card_refund asked on asked.payment_id = p.id and asked.state = 'asked'
            cross join lateral (
                select coalesce(sum(r.amount), 0) as gone from transfer r
                where r.returns = t.id and not exists (select from chargeback_reversal u where u.return_id = r.id)
            ) back
            where t.id = \(topUp) and t.kind = 'topUp' and (t.method = 'cashDesk' or p.id is not null)
            """
        ) { row in
            let payment = try DirectPayment(
                topUp: row["id"], cardPayment: row["card_id"], receipt: row["receipt"], source: row["source"], school: row["school_id"],
                day: row["business_on"], paid: AccountPart(number: row["number"], amount: row["amount"]), gone: row["gone"],
                isReturning: row["is_returning"])
            return (payment, try row["is_changed"])
        }
        guard var payment = payments.first?.payment else { return nil }
        guard payments[0].isChanged else { return payment }
        payment.changes = try tx.records(
            """
            select x.step, m.number, x.amount, x.refund_id, c.reason, t.business_on
            from top_up_part x join correction c on c.id = x.transfer_id join transfer t on t.id = c.id
            join meals_account m on m.id = x.account_id
            where x.top_up_id = \(payment.topUp) order by x.step, x.amount, m.number
            """
        ) { row in
            try Change(
                step: row["step"], part: AccountPart(number: row["number"], amount: row["amount"]), refund: row["refund_id"],
                reason: row["reason"], day: row["business_on"])
        }
        return payment
    }
}
