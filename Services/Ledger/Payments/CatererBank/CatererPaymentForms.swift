import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms of a caterer's accountant: all clear payments together, or one unclear payment.
struct CatererPaymentForms: Sendable {
    static let account: Input<String> = Input.line("account", .tr("Account number"), maximumLength: 40)
    static let recipient: Input<UUID> = Input.identifier("recipient", .tr("School"))

    let database: Database
    let outbox: Outbox

    /// Returns an account's number without the spaces that a person types.
    static func number(typed text: String) -> String { text.filter { !$0.isWhitespace } }

    /// Returns what is said of a refusal beside the form.
    static func text(of refusal: SettleCatererPayment.Refusal, _ visit: Visit) -> String {
        switch refusal {
        case .notHeld: visit.tr("No school whose money you hold on the payment's day has this account.")
        case .closedAccount: visit.tr("This account is closed. Hand the payment to its school.")
        case .noSchool: visit.tr("Choose one of your schools.")
        case .noPayment, .settledAlready: visit.tr("This payment is settled already. Nothing was changed.")
        }
    }

    /// Credits each in a transaction of its own, so that no till waits for all of them.
    func creditAll(_ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let held: UUID? = try await visit.formReader().read(HeldPayments.input)
        if let held {
            try await database.transaction { tx in
                try tx.lockRegisters()
                try CatererQueue(HeldSchools(of: caterer, in: tx), in: tx).held.first { $0.id == held }?
                    .release(by: visit.viewer.personID, in: tx, at: visit.now)
            }
        }
        let queue: CatererQueue = try await database.read { try CatererQueue(HeldSchools(of: caterer, in: $0), in: $0) }
        var count: Int = 0
        for (payment, _) in queue.ready {
            let settle = SettleCatererPayment(
                partner: payment.partnerName, number: payment.number, caterer: caterer, decision: .credit, by: visit.viewer.personID)
            do {
                try await database.transaction { [outbox] in try settle.run(in: $0, outbox, at: visit.now) }
                count += 1
            } catch is SettleCatererPayment.Refusal {
                // It was settled meanwhile, or waits on as an unclear one.
                continue
            }
        }
        return .seeOther(Routes.address("/ledger/caterer/statements", query: ["credited": count]))
    }

    func assign(_ visit: Visit) async throws -> Answer {
        try await decide(.assign(Self.number(typed: visit.formReader().read(Self.account))), visit)
    }

    func hand(_ visit: Visit) async throws -> Answer { try await decide(.hand(visit.formReader().read(Self.recipient)), visit) }

    func markReturned(_ visit: Visit) async throws -> Answer {
        try await decide(.returned(paper: visit.formReader().read(PaymentForms.paper)), visit)
    }

    func decide(_ decision: SettleCatererPayment.Decision, _ visit: Visit) async throws -> Answer {
        guard let partner = try await visit.formReader()[PaymentForms.partner] else { throw Problem.notFound }
        let settle: SettleCatererPayment = try SettleCatererPayment(
            partner: partner, number: visit.parameter("number"), caterer: visit.uuid("caterer"), decision: decision,
            by: visit.viewer.personID)
        do {
            try await database.transaction { [outbox] in try settle.run(in: $0, outbox, at: visit.now) }
        } catch let refusal as SettleCatererPayment.Refusal {
            let text: String = Self.text(of: refusal, visit)
            switch refusal {
            case .noPayment: throw Problem.notFound
            case .notHeld, .closedAccount: throw FieldErrors(Self.account, text)
            case .noSchool: throw FieldErrors(Self.recipient, text)
            case .settledAlready: throw FieldErrors(PaymentForms.partner, text)
            }
        }
        return .seeOther(CatererPaymentRow.address(settle.number, of: partner, caterer: settle.caterer))
    }
}
