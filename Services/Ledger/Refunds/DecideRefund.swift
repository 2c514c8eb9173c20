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
                select state, charge_id, amount, reason, asked_by from refund_request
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
        let paid = try transaction.leftInCharge(chargeID)
        guard let shares = RefundShares(amount, among: paid.payers.map(\.part)), let supplier = paid.supplier else {
            throw RefundRefused.tooMuch(left)
        }
        let places = Dictionary(paid.payers.map { ($0.part.accountID, $0.place) }, uniquingKeysWith: { $1 })
        let month =
            try bought == .service
            ? nil : transaction.first("select open_month(school_id, \(charge.month)) from account where id = \(supplier)", as: Day.self)
        let toBudget = shares.shares.filter { places[$0.accountID] == .organisation }.map(\.left).total
        try transaction.post(
            Posting(
                id: id, kind: .refund, accountID: accountID, amount: amount, day: before.today, what: what, by: by, askedBy: asker,
                refund: .init(chargeID: chargeID, saleID: sale, purchase: bought, device: charge.device, month: month),
                legs: shares.shares.map { .init(accountID: $0.accountID, place: places[$0.accountID] ?? .meals, amount: $0.left) }
                    + [.organisation(supplier, -amount)]),
            at: now)
        let budget = try toBudget > .zero ? transaction.unclaim(toBudget, of: chargeID, by: id, in: month) : nil
        try transaction.execute("update charge set refunded = refunded + \(amount) where id = \(chargeID)")
        try transaction.execute(
            """
            update meals_account m set spent = m.spent - \(amount - toBudget)
            from charge k
            where m.id = \(accountID) and k.id = \(chargeID) and k.purchase = 'personal' and k.business_on = m.spent_on
            """)
        try transaction.execute(
            "update refund_request set state = 'confirmed', decided_by = \(by), decided_at = \(now) where id = \(id)")
        guard let after = try transaction.account(of: child, at: now) else { throw RefundRefused.noCharge }
        guard let kind = bought.kind else {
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
                reason: reason, askedBy: asker, confirmedBy: by, postedAt: now, account: after.state, month: month, budget: budget),
            in: transaction)
    }
}

extension Transaction {
    /// What each account still has in a charge, after its refunds: the payers in the order in which they get money
    /// back, and the supplier that gives it.
    fileprivate func leftInCharge(_ chargeID: UUID) throws -> (
        payers: [(part: RefundShares.Part, place: Posting.Leg.Place)], supplier: UUID?
    ) {
        let rows = try records(
            """
            select e.account_id, a.kind, -sum(e.amount)::bigint as paid
            from (select \(chargeID)::uuid as id union all select t.id from transfer t where t.refunds = \(chargeID)) part
            cross join lateral (select l.account_id, l.amount from leg l where l.movement_id = part.id offset 0) e
            join account a on a.id = e.account_id
            left join subsidy s on s.id = e.account_id
            group by e.account_id, a.kind, s.valid_until
            order by a.kind = 'meals' desc, a.kind = 'municipality', s.valid_until desc, e.account_id desc
            """
        ) { row in
            let kind: String = try row["kind"]
            let place = kind == OrganisationAccount.municipality.rawValue ? .organisation : Posting.Leg.Place(rawValue: kind)
            return try (part: RefundShares.Part(accountID: row["account_id"], left: row["paid"]), place: place)
        }
        let payers = rows.compactMap { part, place in place.map { (part: part, place: $0) } }
        return (payers, rows.first { $0.place == nil }?.part.accountID)
    }
}

/// A request for a refund as it stands once its account is locked.
private struct AskedRefund: Record {
    let state: String
    let chargeID: UUID
    let amount: Money
    let reason: String
    let askedBy: UUID

    init(row: DatabaseRow) throws {
        state = try row["state"]
        chargeID = try row["charge_id"]
        amount = try row["amount"]
        reason = try row["reason"]
        askedBy = try row["asked_by"]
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
