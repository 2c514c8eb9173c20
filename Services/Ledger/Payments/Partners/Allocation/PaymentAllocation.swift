import Events
import Foundation
import Kernel
import Postgres

/// What one account has of a payment.
struct AccountPart: Sendable, Equatable {
    let number: String
    let amount: Money
}

/// Where the money of a credited payment lies, after all divisions and corrections.
struct PaymentAllocation: Sendable {
    /// What one correction did to one account.
    struct Change: Sendable {
        let step: Int
        let part: AccountPart
        let reason: String
        let day: Day
    }

    /// A query of the accounts that have money of the `partner_payment p`, with their sums.
    static let partsOfPayment: SQL = """
        select (select m.number from meals_account m where m.id = part.account_id) as number, sum(part.amount)::bigint as amount
        from (
            select t.account_id, t.amount from transfer t where t.id = p.transfer_id
            union all
            select x.account_id, x.amount from payment_part x where x.partner_id = p.partner_id and x.number = p.number
        ) part
        group by part.account_id having sum(part.amount) <> 0
        """

    /// The payment's own top-up, and the organisation's account from which that came.
    let topUp: UUID
    let source: UUID
    let method: TopUpMethod
    let amount: Money
    let parts: [AccountPart]
    /// The oldest first.
    let changes: [Change]

    var nextStep: Int { (changes.last?.step ?? 0) + 1 }

    /// Its `amount` is what has not gone back to the payer.
    init(_ payment: DirectPayment) {
        topUp = payment.topUp
        source = payment.source
        method = payment.method
        amount = payment.left
        parts = payment.parts
        changes = payment.changes.map { Change(step: $0.step, part: $0.part, reason: $0.reason, day: $0.day) }
    }

    /// Returns nil for a payment that was never credited.
    init?(_ number: String, of partner: UUID, in tx: borrowing Transaction) throws {
        let isThis: SQL = "p.partner_id = \(partner) and p.number = \(number)"
        let credited: (UUID, UUID, String, Money)? = try tx.first(
            """
            select t.id, e.account_id, t.method, p.amount
            from partner_payment p join transfer t on t.id = p.transfer_id join entry e on e.transfer_id = t.id and e.position is null
            where \(isThis)
            """, as: UUID.self, UUID.self, String.self, Money.self)
        guard let (topUp, source, method, amount) = credited else { return nil }
        self.topUp = topUp
        self.source = source
        self.method = TopUpMethod(rawValue: method) ?? .bankRegister
        self.amount = amount
        parts = try tx.rows(
            "select h.number, h.amount from partner_payment p cross join lateral (\(Self.partsOfPayment)) h where \(isThis) order by 1",
            as: String.self, Money.self
        ).map { AccountPart(number: $0.0, amount: $0.1) }
        changes = try tx.records(
            """
            select p.step, m.number, p.amount, c.reason, t.business_on
            from payment_part p join correction c on c.id = p.transfer_id join transfer t on t.id = c.id
            join meals_account m on m.id = p.account_id
            where \(isThis) order by p.step, p.amount, m.number
            """
        ) { row in
            try Change(
                step: row["step"], part: AccountPart(number: row["number"], amount: row["amount"]), reason: row["reason"],
                day: row["business_on"])
        }
    }
}
