import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Moving the money from the form or by a program.
struct TransferForm {
    struct Fields: Inputs {
        let token = FormKey.token
        let to = Input.identifier("to", .tr("To whom")).explained(.tr("Choose one of your children."))
        let amount = Input.sum("amount", .tr("Sum"), upTo: TransferInFamily.most)
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func move(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let reader = try await visit.formReader()
        let (to, amount) = try reader.read(Self.inputs.to, Self.inputs.amount)
        let transfer = TransferInFamily(
            id: try await FormKey.transfer.of(reader.form, child: child, visit, database), from: child, to: to, amount: amount,
            by: visit.viewer.personID)
        do {
            try await database.once { [outbox] tx in
                // By his rights at this moment, not by what the form offered.
                guard try tx.receivers(of: child, for: visit).contains(where: { $0.personID == to }) else {
                    throw TransferRefused.noAccount
                }
                try transfer.run(in: tx, outbox, at: visit.now)
            }
        } catch let refusal as TransferRefused {
            throw Self.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/children/{child}/statement", child, fragment: "line-\(transfer.id.text)"))
    }

    static func errors(_ refusal: TransferRefused, _ visit: Visit) -> FieldErrors {
        switch refusal {
        case .notAnAmount:
            FieldErrors(inputs.amount, visit.tr("Write a sum above zero and up to %@.", visit.money(TransferInFamily.most)))
        case .notEnough(let available):
            FieldErrors(
                inputs.amount, visit.tr("Not enough money: you can transfer up to %@.", visit.money(max(available, .zero))))
        case .sameChild, .noAccount, .receiverClosed:
            FieldErrors(inputs.to, visit.tr("Choose one of your children."))
        case .repeatedWithOtherContents:
            FieldErrors(inputs.token, visit.tr("This form was already sent with other contents. Nothing was moved a second time."))
        }
    }
}
