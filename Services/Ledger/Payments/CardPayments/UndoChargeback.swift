import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// An accountant undoes a chargeback that was entered by mistake, or that the bank has decided for the school.
///
/// The payment can then be refunded or disputed again. A consent to automatic top-ups that the chargeback has ended stays ended.
struct UndoChargeback: Sendable {
    let id: UUID
    let paymentID: UUID
    /// The school that was paid, or the one where the pupil is now.
    let schoolID: UUID
    let reason: String
    let by: UUID

    /// Undoing it twice changes nothing.
    ///
    /// - Throws: ``CardRefundRefused/noPayment`` if the school has no such chargeback.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try DirectPayment.lock([CardPayment.transferID(of: paymentID)], in: tx)
        guard let payment = try tx.cardPayment(.id(paymentID)), let account = try tx.lockedAccount(.child(payment.child), at: now),
            [payment.schoolID, account.schoolID].contains(schoolID), let chargeback = try tx.cardRefund(id),
            chargeback.paymentID == paymentID, chargeback.origin == .chargeback
        else { throw CardRefundRefused.noPayment }
        guard chargeback.state == .returned else { return }
        let standing: DirectPayment? = try DirectPayment.of(card: paymentID, in: tx)
        let source: UUID? = try tx.first(
            "select account_id from entry where transfer_id = \(chargeback.transferID) and position is null", as: UUID.self)
        let transferID: UUID = .derived(from: id, "ledger.card.reversal")
        try tx.execute(
            """
            insert into chargeback_reversal (refund_id, account_id, return_id, transfer_id, reason, made_by, made_at)
            values (\(id), \(account.id), \(source == nil ? nil : chargeback.transferID), \(source == nil ? nil : transferID),
                \(reason), \(by), \(now))
            """)
        guard let source else { return }
        let topUp = TopUp(
            id: transferID, amount: chargeback.amount, method: .bankCard, what: payment.card ?? "", by: by,
            chargeback: TopUp.UndoneChargeback(id: id, source: source))
        try tx.postUnannounced(topUp, to: account, at: now)
        let back = DirectPayment.Return(id: id, amount: chargeback.amount, reason: reason, by: by)
        let own: Money = try standing?.restore(back, in: tx, outbox, at: now) ?? chargeback.amount
        if own > .zero {
            try AllocatePayment.Difference(account: account, amount: own)
                .announceGain(transferID, method: .bankCard, by: by, chargeback: id, in: tx, outbox, at: now)
        }
        try WrittenOffDebt.cover(from: (id, "chargeback", own), on: account.number, by: by, in: tx, outbox, at: now)
        try tx.payMonths(ofLeaver: account, outbox, at: now)
        try tx.reviewReceipts(of: account.id, after: transferID)
        try tx.tell(payment.child, outbox, at: now)
    }
}

extension UndoChargeback {
    static let reason: Input<String> = Input.recorded("why", .tr("Why it is undone"), maximumLength: AskCardRefund.longestReason)

    static func answer(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let undoing = try await UndoChargeback(
            id: FormKey.cardRefund.named("refund", visit, database), paymentID: visit.uuid("payment"), schoolID: visit.uuid("school"),
            reason: visit.formReader().read(reason), by: visit.viewer.personID)
        do {
            try await database.transaction { try undoing.run(in: $0, outbox, at: visit.now) }
        } catch is CardRefundRefused {
            throw Problem.notFound
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/card-payments/{payment}", undoing.schoolID, undoing.paymentID))
    }
}
