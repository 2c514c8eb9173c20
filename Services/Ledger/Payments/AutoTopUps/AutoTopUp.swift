import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A payer's consent to automatic top-ups of one account, as it stands. The account's row is its lock.
struct AutoTopUp: Equatable, Sendable {
    enum State: String, Sendable { case linking, active, paused, ended }

    /// The three sums that the payer chooses.
    struct Sums: Equatable, Sendable {
        let below: Money
        let amount: Money
        /// For a month's debits with their fees.
        let cap: Money
    }

    let id: UUID
    let accountID: UUID
    let child: UUID
    let payer: UUID
    let schoolID: UUID
    let shop: String
    let sums: Sums
    /// The most that a debit may add to the amount.
    let fee: Money
    /// The sentences that he agreed to, one a line.
    let terms: String
    let agreedAt: Date
    let receiptEmail: String?
    let state: State
    let isBySBP: Bool
    /// The acquirer's name of the saved card or account.
    let method: String?
    /// The card's last four digits.
    let card: String?
    /// Where the payer goes to save it.
    let linkAt: String?
    /// How many debits in a row his bank has refused.
    let refusals: Int
    /// Debits since then may be missing from the database.
    let lostFrom: Date?
    let cause: AutoTopUpCause?
    /// When it ends, while an order about the pupil or the payer keeps it from holding.
    var suspendedUntil: Date?
    /// What has paused or ended it; nil for a pause after a restore, and for an end that has a `cause`.
    var intervention: AutoTopUpIntervention?

    /// Whether it is agreed and has a saved method.
    var stands: Bool { state == .active || state == .paused }
}

extension AutoTopUp: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], accountID: row["account_id"], child: row["person_id"], payer: row["by_id"],
            schoolID: row["school_id"], shop: row["shop"],
            sums: Sums(below: row["below"], amount: row["amount"], cap: row["cap"]), fee: row["fee"],
            terms: row["terms"], agreedAt: row["agreed_at"], receiptEmail: row["receipt_email"],
            state: State(rawValue: row["state"]) ?? .ended, isBySBP: row["by_sbp"], method: row["method"],
            card: row["card"], linkAt: row["link_at"], refusals: row["refusals"], lostFrom: row["lost_from"],
            cause: row["cause", as: String?.self].flatMap(AutoTopUpCause.init),
            suspendedUntil: row["suspended_until"],
            intervention: row["intervention", as: String?.self].flatMap(AutoTopUpIntervention.init))
    }
}

extension AutoTopUp {
    static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [AutoTopUp] {
        try tx.records(
            """
            select id, account_id, person_id, by_id, school_id, shop, below, amount, cap, fee, terms, agreed_at,
                receipt_email, state, by_sbp, method, card, link_at, refusals, lost_from, cause, suspended_until, intervention
            from auto_top_up where \(condition) order by agreed_at, id
            """, as: AutoTopUp.self)
    }

    static func one(_ id: UUID, in tx: borrowing Transaction) throws -> AutoTopUp? {
        try all(where: "id = \(id)", in: tx).first
    }

    /// Those of a payer for a child that have not ended: one that stands and one that is being linked, at most.
    static func unended(of payer: UUID, for child: UUID, in tx: borrowing Transaction) throws -> [AutoTopUp] {
        try all(where: "person_id = \(child) and by_id = \(payer) and state <> 'ended'", in: tx)
    }

    /// The payer's one press.
    static func stop(of payer: UUID, for child: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date)
        throws
    {
        guard let account = try tx.lockedAccount(.child(child), at: now) else { return }
        for topUp in try unended(of: payer, for: child, in: tx) {
            try topUp.end(.stopped, of: account, in: tx, outbox, at: now)
        }
    }

    /// The payer's yes after a pause.
    static func resume(of payer: UUID, for child: UUID, in tx: borrowing Transaction) throws {
        _ = try tx.lock(accounts: [Account.id(of: child)])
        try tx.execute(
            """
            update auto_top_up set state = 'active', intervention = null, is_untold = false
            where person_id = \(child) and by_id = \(payer) and state = 'paused'
            """)
    }

    /// Locks its account, and reads both anew.
    func locked(in tx: borrowing Transaction, at now: Date) throws -> (topUp: AutoTopUp, account: Account)? {
        guard let account = try tx.lockedAccount(.child(child), at: now), let topUp = try Self.one(id, in: tx) else {
            return nil
        }
        return (topUp, account)
    }

    /// Ends it with its unsent debit, forgets the saved method and the address, and tells a payer who relied on it.
    func end(_ cause: AutoTopUpCause, of account: Account, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date)
        throws
    {
        guard state != .ended else { return }
        // Lost debits are recognised by the method, so it stays until they were looked for.
        try tx.execute(
            """
            update auto_top_up set state = 'ended', cause = \(cause.rawValue), ended_at = \(now), check_at = null,
                receipt_email = null, link_at = null, method = case when lost_from is not null then method end,
                intervention = null, is_untold = false
            where id = \(id)
            """)
        try dropUnsentDebit(cause, in: tx)
        guard stands, cause != .replaced else { return }
        try outbox.publish(news(.ended, id: .derived(from: id, "ended"), of: account, cause: cause, at: now), in: tx)
    }

    /// Ends it by an accountant's decision. Its account must be locked.
    func stop(by accountant: UUID, in tx: borrowing Transaction, at now: Date) throws {
        try tx.execute(
            """
            update auto_top_up
            set state = 'ended', intervention = \(AutoTopUpIntervention.stoppedBySchool.rawValue), is_untold = \(stands),
                ended_by = \(accountant), ended_at = \(now), check_at = null, receipt_email = null, link_at = null,
                method = case when lost_from is not null then method end
            where id = \(id) and state <> 'ended'
            """)
        try dropUnsentDebit(.stopped, in: tx)
    }

    /// Tells the payers of a locked account, once, of the interventions that have paused or ended their consents.
    static func tellInterventions(on account: Account, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        for topUp in try all(where: "account_id = \(account.id) and is_untold and state <> 'linking'", in: tx) {
            try tx.execute("update auto_top_up set is_untold = false where id = \(topUp.id)")
            // A suspended consent has nothing to confirm, and its payer knows that nothing is debited.
            guard topUp.state == .ended || topUp.state == .paused && topUp.suspendedUntil == nil else { continue }
            let news: AutoTopUpStepped = topUp.news(
                topUp.state == .ended ? .ended : .paused, id: .v7(at: now), of: account, intervention: topUp.intervention, at: now)
            try outbox.publish(news, in: tx)
        }
    }

    /// Drops its unsent debit and tells the payer, once, that it does not hold. Its terms and the saved method stay.
    func suspend(_ cause: AutoTopUpCause, of account: Account, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try dropUnsentDebit(cause, in: tx)
        guard suspendedUntil == nil else { return }
        try tx.execute("update auto_top_up set suspended_until = \(now + AutoTopUpRules.suspension) where id = \(id)")
        try outbox.publish(news(.paused, id: .v7(at: now), of: account, cause: cause, at: now), in: tx)
    }

    private func dropUnsentDebit(_ cause: AutoTopUpCause, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update auto_debit set state = 'dropped', reason = \(cause.rawValue), next_at = null
            where account_id = \(accountID) and top_up_id = \(id) and state in ('announced', 'warned')
            """)
    }

    /// A step for the payer to read. Without `amount` it names what a debit takes at most.
    func news(
        _ step: AutoTopUpStep, id: UUID, of account: Account, amount: Money? = nil, dueAt: Date? = nil,
        cause: AutoTopUpCause? = nil, intervention: AutoTopUpIntervention? = nil, at now: Date
    ) -> AutoTopUpStepped {
        AutoTopUpStepped(
            stepID: id, step: step, personID: child, payerID: payer, schoolID: account.schoolID,
            amount: amount ?? sums.amount + fee, below: sums.below, card: card, dueAt: dueAt, cause: cause,
            intervention: intervention, at: now)
    }

    /// What a debit's receipt says; nil where the school makes none.
    func receipt(for account: Account, _ terms: CardTerms) -> CardReceipt? {
        guard terms.receipts, let taxSystem = terms.taxSystem, let receiptEmail else { return nil }
        return CardReceipt(
            email: receiptEmail, line: "Аванс, лицевой счёт \(account.number)", taxSystem: taxSystem,
            vat: terms.vat, mode: terms.receiptMode)
    }
}
