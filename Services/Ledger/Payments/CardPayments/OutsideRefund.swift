import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Money of a payment that has gone back without our asking. It leaves the accounts where the payment lies, whatever is left
/// there (AC-02).
struct OutsideRefund {
    /// The key of idempotence.
    let id: UUID
    let origin: CardRefund.Origin
    let payment: CardPayment
    let share: RefundShare
    let reason: String
    /// The acquirer's ID of the refund, where it has one.
    var acquirerID: String?
    var by: UUID?

    /// Writes it and tells the families; the caller holds ``DirectPayment/lock(_:and:in:)``.
    func post(on account: Account, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let transferID: UUID? = share.amount > .zero ? CardRefund.transferID(of: id) : nil
        let back = DirectPayment.Return(id: id, amount: share.amount, reason: reason, by: by ?? DirectPayment.Return.nobody)
        let cause: PaymentCause = origin == .chargeback ? .disputed : origin == .unpaid ? .reversed : .refunded
        guard try tx.cardRefund(id) == nil else { throw CardRefundRefused.repeatedWithOtherContents }
        let own: Money = try DirectPayment.of(card: payment.id, in: tx)?.collect(back, as: cause, in: tx, outbox, at: now) ?? share.amount
        let isNew: Bool =
            try tx.execute(
                """
                insert into card_refund (id, payment_id, account_id, school_id, amount, total, reason, asked_by,
                    asked_at, state, acquirer_id, ended_at, transfer_id, origin)
                values (\(id), \(payment.id), \(account.id), \(account.schoolID), \(share.amount), \(share.total),
                    \(reason), \(back.by), \(now), 'returned', \(acquirerID), \(now), \(transferID),
                    \(origin.rawValue))
                on conflict (id) do nothing
                """) == 1
        guard isNew else { throw CardRefundRefused.repeatedWithOtherContents }
        if origin == .chargeback { try tx.endAutoTopUps(of: account.id, disputedBy: payment.by, at: now) }
        guard let transferID else { return }
        let intervention: AutoTopUpIntervention = origin == .chargeback ? .chargeback : origin == .unpaid ? .topUpCancelled : .cardRefund
        if own > .zero { try tx.pauseAutoTopUps(of: account.id, because: intervention) }
        try tx.postReturn(transferID, share.amount, of: payment, from: account, by: by, at: now)
        let kind: MovementKind = origin == .unpaid ? .cancelledTopUp : .cardReturn
        if own > .zero {
            try tx.say(kind, transferID, of: payment.child, -own, by: by, isChargeback: origin == .chargeback, outbox, at: now)
        }
        try tx.tell(payment.child, outbox, at: now)
    }
}

extension Transaction {
    /// Moves money of a credited payment back to the account that it came from, also when the pupil is at another
    /// school by now. The child's account must be locked.
    func postReturn(
        _ id: UUID, _ amount: Money, of payment: CardPayment, from account: Account, by: UUID?, at now: Date
    ) throws {
        let source: UUID? = try first(
            "select account_id from entry where transfer_id = \(payment.transferID) and position is null",
            as: UUID.self)
        guard let source else { throw CardRefundRefused.noPayment }
        try post(
            Posting(
                id: id, kind: .return, accountID: account.id, amount: amount, day: account.today,
                what: payment.card ?? "", by: by, returned: .init(topUpID: payment.transferID, method: .bankCard),
                legs: [.meals(account.id, -amount), .organisation(source, amount)]),
            at: now)
    }
}
