import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// An accountant ends the wait of a difference. Sent twice, or by two schools of one shop, it counts once.
struct DecideDifference {
    enum Decision: String, CaseIterable, Sendable {
        /// She has seen it or settled it outside; no money moves.
        case close
        /// Puts a payment that was on no account on one.
        case credit
        /// Takes a payment that brought no money off the accounts.
        case takeOff
        /// Asks once more for the receipt that offsets an advance.
        case sendAgain

        /// What can be done about a difference beside closing it.
        init?(mending kind: CardDifference.Kind) {
            switch kind {
            case .notCredited: self = .credit
            case .notPaid, .testPayment: self = .takeOff
            case .offsetRefused: self = .sendAgain
            case .cabinetRefund, .otherSum, .disputed, .notRefunded, .paymentReceipt, .refundReceipt, .offsetReceipt, .transfers:
                return nil
            }
        }
    }

    enum Refused: Error, Equatable {
        /// The school has no such difference, or it takes no such decision.
        case noDifference
        /// No account of the school has that number.
        case noAccount
        /// The pupil has left and owes less.
        case accountClosed
        /// A refund of the payment is under way.
        case refundWaits
        /// The payer's address has been erased.
        case noAddress
    }

    let id: UUID
    let schoolID: UUID
    let decision: Decision
    /// The account to credit, as it was typed.
    var account = ""
    let by: UUID

    /// - Throws: ``Refused``; the transaction must not commit then.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard let difference = try tx.cardDifference(id, at: schoolID),
            decision == .close || decision == Decision(mending: difference.kind)
        else { throw Refused.noDifference }
        // Each school reads of a refund by itself; anything else is decided for all that share the shop.
        let ended: [UUID] = try tx.rows(
            """
            update card_difference set ended_at = \(now), ended_by = \(by)
            where shop = \(difference.shop) and thing = \(difference.thing) and kind = \(difference.kind.rawValue)
                and ended_at is null and (id = \(id) or kind <> 'cabinetRefund')
            returning id
            """, as: UUID.self)
        guard ended.contains(id) else { return }
        switch decision {
        case .credit: try credit(difference, in: tx, outbox, at: now)
        case .takeOff: try takeOff(difference, in: tx, outbox, at: now)
        case .sendAgain:
            guard let offset = UUID(uuidString: difference.thing), try tx.sendOffsetAgain(offset, at: now) else {
                throw Refused.noAddress
            }
            // So that another failure waits again.
            try tx.execute("delete from card_difference where id = any(\(ended))")
        case .close:
            guard [.offsetRefused, .offsetReceipt].contains(difference.kind),
                let offset = UUID(uuidString: difference.thing)
            else { return }
            try tx.execute(
                "update card_offset set receipt = null, state = 'failed', ask_at = null where id = \(offset)")
        }
    }

    /// The payment gets a row of its own, so that it is refunded and compared like any other.
    private func credit(
        _ difference: CardDifference, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        guard try tx.cardPayment(.acquirer(difference.thing)) == nil else { return }
        guard let child = try tx.accounts(.typed(account), at: now).first?.personID,
            let account = try tx.lockedAccount(.child(child), at: now),
            account.schoolID == schoolID || account.id == difference.accountID
        else { throw Refused.noAccount }
        var order: CardPayment?
        if let id = difference.paymentID { order = try tx.cardPayment(.id(id)) }
        let fee: Money = order.flatMap { $0.total == difference.amount ? $0.fee : nil } ?? .zero
        let amount: Money = difference.amount - fee
        guard try tx.takes(amount, on: account) else { throw Refused.accountClosed }
        // Under its own name, by which an automatic debit that hears of it later finds it credited.
        var rowID: UUID = .derived(from: id, "ledger.card.found")
        if let own = difference.orderID, try tx.cardPayment(.id(own)) == nil { rowID = own }
        let transferID: UUID = CardPayment.transferID(of: rowID)
        try tx.execute(
            """
            insert into card_payment (id, account_id, person_id, school_id, by_id, amount, fee, state, acquirer_id,
                made_at, ended_at, transfer_id, shop)
            values (\(rowID), \(account.id), \(child), \(schoolID), \(order?.by ?? by), \(amount), \(fee), 'credited',
                \(difference.thing), \(difference.happenedAt), \(now), \(transferID), \(difference.shop))
            """)
        try tx.post(
            TopUp(id: transferID, amount: amount, method: .bankCard, what: "", by: order?.by ?? by), to: account,
            outbox, at: now)
        if let payment = try tx.cardPayment(.id(rowID)) { try tx.recheck(payment, at: now) }
    }

    private func takeOff(
        _ difference: CardDifference, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        guard let id = difference.paymentID, let shared = try tx.sharedPayment(of: id) else { return }
        try DirectPayment.lock(shared.rows.map(\.transferID), and: shared.rows.map(\.accountID), in: tx)
        let accounts: [UUID: Account] = try tx.lockedAccounts(ofChildren: shared.rows.map(\.child), at: now)
        let refunds: [CardRefund] = try tx.cardRefunds(of: shared.ids)
        guard !refunds.contains(where: { $0.state == .asked }) else { throw Refused.refundWaits }
        for payment in shared.rows {
            let left = RefundShare(leftOf: payment, after: refunds)
            guard left.amount > .zero, let account = accounts[payment.child] else { continue }
            try OutsideRefund(
                id: .derived(from: payment.id, "ledger.card.unpaid"), origin: .unpaid, payment: payment, share: left,
                reason: "Сверка с банком", by: by
            ).post(on: account, in: tx, outbox, at: now)
        }
    }
}
