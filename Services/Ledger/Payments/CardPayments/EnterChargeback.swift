import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// An accountant enters that the payer's bank has taken a payment back. The acquirer's API does not tell of it.
struct EnterChargeback {
    let id: UUID
    let paymentID: UUID
    /// The school that was paid, or the one where the pupil is now.
    let schoolID: UUID
    /// What the payer has got back, the fee included.
    let total: Money
    let reason: String
    let by: UUID

    /// - Throws: ``CardRefundRefused``; nothing was changed then.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try DirectPayment.lock([CardPayment.transferID(of: paymentID)], in: tx)
        guard let payment = try tx.cardPayment(.id(paymentID)), payment.state == .credited,
            let account = try tx.lockedAccount(.child(payment.child), at: now),
            [payment.schoolID, account.schoolID].contains(schoolID)
        else { throw CardRefundRefused.noPayment }
        if let known = try tx.cardRefund(id) {
            guard known.origin == .chargeback, known.paymentID == paymentID, known.total == total else {
                throw CardRefundRefused.repeatedWithOtherContents
            }
            return
        }
        let refunds: [CardRefund] = try tx.cardRefunds(of: [paymentID])
        guard !refunds.contains(where: { $0.state == .asked }) else { throw CardRefundRefused.waitsAlready }
        let left = RefundShare(leftOf: payment, after: refunds)
        guard total > .zero, total <= left.total else { throw CardRefundRefused.tooMuch(left.total) }
        try OutsideRefund(
            id: id, origin: .chargeback, payment: payment,
            share: RefundShare(amount: min(total, left.amount), total: total), reason: reason, by: by
        ).post(on: account, in: tx, outbox, at: now)
    }
}

/// The form of a chargeback on a payment's page.
struct ChargebackForm: Sendable {
    let database: Database
    let outbox: Outbox
    let settle: SettleCardPayment?

    static let total: Input<Money> = Input.sum("taken", .tr("How much the bank has taken"), upTo: .mostWritten)
        .explained(.tr("Write a sum above zero."))
    static let reason: Input<String> = Input.recorded(
        "notice", .tr("Number and date of the bank's notice"), maximumLength: AskCardRefund.longestReason)

    func enter(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("payment")
        let found = try await database.read { try $0.cardPayments(.id(id), schools: [school]).first }
        guard let payment = found?.payment else { throw Problem.notFound }
        let form = try await visit.formReader()
        let (total, reason) = try form.read(Self.total, Self.reason)
        // She may have taken a refund in the cabinet for a chargeback.
        if try await settle?.cabinetRefunds.run(payment.orderID ?? id, at: visit.now) ?? 0 > 0 {
            throw FieldErrors([
                "id": visit.tr("A refund in the shop's dashboard was just found and taken off. Check the sum once more.")
            ])
        }
        let chargeback = EnterChargeback(
            id: try await FormKey.cardRefund.of(form.form, school: school, visit, database), paymentID: id,
            schoolID: school, total: total, reason: reason, by: visit.viewer.personID)
        do {
            try await database.transaction { [outbox] in try chargeback.run(in: $0, outbox, at: visit.now) }
        } catch CardRefundRefused.tooMuch(let most) {
            throw FieldErrors([Self.total.name: visit.tr("Only %@ of the payment is left.", visit.money(most))])
        } catch let refusal as CardRefundRefused {
            throw try CardRefundForm.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/card-payments/{payment}", school, id))
    }
}
