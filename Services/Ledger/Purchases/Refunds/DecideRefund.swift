import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Somebody of the staff confirms that a charge was a mistake, and the money is back at once;
/// or says why it was none (AC-12).
///
/// The sum of a charge's refunds never exceeds the charge. A refund on the day of the purchase gives the daily limit back (D-01).
struct DecideRefund {
    let id: UUID
    let child: UUID
    /// Nil confirms; words refuse.
    let refusal: String?
    let by: UUID

    /// Deciding twice the same way changes nothing.
    /// - Throws: `RefundRefused`.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let accountID = Account.id(of: child)
        _ = try transaction.lock(accounts: [accountID])
        guard
            let request = try transaction.record(
                """
                select state, charge_id, amount, reason, asked_by, lines from refund_request
                where id = \(id) and account_id = \(accountID)
                """, as: AskedRefund.self)
        else { throw RefundRefused.noRequest }
        guard request.state == RefundState.asked.rawValue else { return }
        guard request.askedBy != by else { throw RefundRefused.ownRequest }
        if let refusal {
            guard !refusal.isEmpty, refusal.count <= AskRefund.longestReason else { throw RefundRefused.noReason }
            try transaction.execute(
                """
                update refund_request set state = 'refused', decided_by = \(by), decided_at = \(now), answer = \(refusal)
                where id = \(id)
                """)
            return
        }
        guard try !transaction.isOfContract(charge: request.chargeID) else { throw RefundRefused.ofContract }
        guard try !transaction.isOfTrip(charge: request.chargeID) else { throw RefundRefused.ofTrip }
        try post(request, accountID, in: transaction, outbox, at: now)
    }

    private func post(
        _ request: AskedRefund, _ accountID: UUID, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let (chargeID, amount, reason, asker) = (request.chargeID, request.amount, request.reason, request.askedBy)
        guard
            let charge = try transaction.record(
                """
                select sale_id, purchase, what, device_id, amount - refunded as refundable, account_id, coalesce(month, business_on) as month
                from charge
                where id = \(chargeID) and account_id = \(accountID) and state = 'posted'
                """, as: PostedCharge.self),
            let bought = Purchase(rawValue: charge.purchase), charge.accountID == accountID
        else { throw RefundRefused.noCharge }
        let (sale, what, left) = (charge.saleID, charge.what, charge.refundable)
        guard amount <= left else { throw RefundRefused.tooMuch(left) }
        // Something else was posted by the request's id since it was asked for.
        guard try !transaction.isPosted(id) else { throw RefundRefused.idTaken }
        guard let before = try transaction.account(of: child, at: now) else { throw RefundRefused.noCharge }
        guard let standing = try StandingCharge.all([chargeID], in: transaction).first,
            let (payee, school) = try transaction.payee(of: chargeID)
        else { throw RefundRefused.noCharge }
        let budget = standing.backToBudget(of: amount, lines: request.lines ?? [])
        let payers = try StandingCharge.payers(of: [chargeID], in: transaction)[chargeID] ?? []
        guard let shares = RefundShares(amount - budget.amount, among: payers.map { .init(accountID: $0.accountID, left: $0.paid) })
        else { throw RefundRefused.tooMuch(left) }
        let legs: [Posting.Leg] = shares.shares.map { $0.accountID == accountID ? .meals(accountID, $0.left) : .subsidy($0.accountID, $0.left) }
        let toSubsidies = legs.filter { $0.place == .subsidy }.map(\.amount).total
        let month = try bought == .service ? nil : transaction.first("select open_month(\(school), \(charge.month))", as: Day.self)
        try transaction.post(
            Posting(
                id: id, kind: .refund, accountID: accountID, amount: amount, day: before.today, what: what, by: by, askedBy: asker,
                refund: .init(chargeID: chargeID, saleID: sale, purchase: bought, device: charge.device, month: month),
                legs: legs + [.organisation(OrganisationAccount.municipality.id(of: school), budget.amount), .organisation(payee, -amount)]),
            at: now)
        try standing.note(
            budget.map(\.negated), refunded: amount, lines: request.lines ?? [], by: id, school: school, month: month, in: transaction)
        try transaction.execute("update charge set refunded = refunded + \(amount) where id = \(chargeID)")
        try transaction.execute(
            "update refund_request set state = 'confirmed', decided_by = \(by), decided_at = \(now) where id = \(id)")
        guard let after = try transaction.account(of: child, at: now) else { throw RefundRefused.noCharge }
        guard let kind = bought.kind else {
            try transaction.reviewReceipts(of: accountID, after: id)
            try outbox.publish(
                ServiceRefunded(
                    refundID: id, chargeID: chargeID, dueID: sale, personID: child, amount: amount, what: what, reason: reason, askedBy: asker,
                    confirmedBy: by, postedAt: now, account: after.state),
                in: transaction)
            return try outbox.publish(AccountChanged(account: after.state), in: transaction)
        }
        try outbox.publish(
            RefundPosted(
                refundID: id, chargeID: chargeID, saleID: sale, personID: child, amount: amount, kind: kind, what: what,
                reason: reason, askedBy: asker, confirmedBy: by, postedAt: now, account: after.state, month: month,
                budget: budget.isEmpty ? nil : budget, lines: request.lines, subsidised: toSubsidies == .zero ? nil : toSubsidies),
            in: transaction)
    }
}

extension Transaction {
    /// The account of the supplier or provider that a charge paid, and its school.
    fileprivate func payee(of charge: UUID) throws -> (UUID, UUID)? {
        try first(
            """
            select a.id, a.school_id from (select account_id from leg where movement_id = \(charge) and amount > 0 offset 0) l
            cross join lateral (select id, school_id from account where id = l.account_id offset 0) a
            """, as: UUID.self, UUID.self)
    }
}

/// A request for a refund as it stands once its account is locked.
private struct AskedRefund: Record {
    let state: String
    let chargeID: UUID
    let amount: Money
    let reason: String
    let askedBy: UUID
    let lines: [RefundedLine]?

    init(row: DatabaseRow) throws {
        state = try row["state"]
        chargeID = try row["charge_id"]
        amount = try row["amount"]
        reason = try row["reason"]
        askedBy = try row["asked_by"]
        lines = try row["lines", as: JSON<[RefundedLine]>?.self]?.value
    }
}

/// The charge that a refund gives back.
private struct PostedCharge: Record {
    let saleID: UUID
    let purchase: String
    let what: String
    let device: UUID?
    let refundable: Money
    let accountID: UUID
    /// A day of its accounting month.
    let month: Day

    init(row: DatabaseRow) throws {
        saleID = try row["sale_id"]
        purchase = try row["purchase"]
        what = try row["what"]
        device = try row["device_id"]
        refundable = try row["refundable"]
        accountID = try row["account_id"]
        month = try row["month"]
    }
}
