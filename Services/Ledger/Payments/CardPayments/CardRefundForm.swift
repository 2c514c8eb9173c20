import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Giving back from the page or by a program.
struct CardRefundForm: Sendable {
    let database: Database
    let outbox: Outbox
    let settle: SettleCardPayment?

    func giveBack(_ visit: Visit) async throws -> Answer {
        let (school, payment) = (try visit.uuid("school"), try visit.uuid("payment"))
        guard let settle else { throw Problem.notFound }
        let form = try await visit.formReader()
        let (amount, reason) = try form.read(CardRefundInputs.amount, CardRefundInputs.reason)
        let email = form[CardRefundInputs.email]
        let ask = AskCardRefund(
            id: try await FormKey.cardRefund.of(form.form, school: school, visit, database), paymentID: payment,
            schoolID: school,
            amount: amount, reason: reason, email: email?.isEmpty == false ? email : nil, by: visit.viewer.personID)
        do {
            let refund = try await database.transaction { [outbox] in try ask.run(in: $0, outbox, at: visit.now) }
            if refund.state == .asked { try await settle.refunds.run(refund.id, at: visit.now) }
        } catch let refusal as CardRefundRefused {
            throw try Self.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/card-payments/{payment}", school, payment))
    }

    static func errors(_ refusal: CardRefundRefused, _ visit: Visit) throws -> FieldErrors {
        switch refusal {
        case .noPayment: throw Problem.notFound
        case .tooMuch(let most):
            FieldErrors([
                "amount": visit.tr(
                    "So much cannot go back: %@ of it is free on the account and not returned yet.", visit.money(most))
            ])
        case .belowRouble: FieldErrors(["amount": visit.tr("Give back at least a rouble, and leave nothing or at least a rouble.")])
        case .noReason: FieldErrors(["reason": visit.tr("Say in a sentence why the money goes back.")])
        case .noAddress: FieldErrors(["email": visit.tr("Write an e-mail address: the receipt is sent there.")])
        case .waitsAlready:
            FieldErrors(["id": visit.tr("A part of it is on its way back: wait for the bank's answer.")])
        case .repeatedWithOtherContents:
            FieldErrors([
                "id": visit.tr("This form was already sent with other contents. Nothing was given back a second time.")
            ])
        }
    }
}
