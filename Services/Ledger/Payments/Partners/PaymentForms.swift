import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the accountant's forms for payments that wait: all good ones together, or one unclear one (EX-9).
struct PaymentForms: Sendable {
    /// The partner's short name, which with the path's number names a payment.
    static let partner: Input<String> = Input.line("partner", maximumLength: 40)
    static let account: Input<String> = Input.line("account", .tr("Account number or pupil code"), maximumLength: 40)
    static let paper: Input<String?> = Input.line("paper", .tr("Number of the payment order"), maximumLength: 40)
        .optional
    /// How many payments were just credited together.
    static let credited: Input<Int> = Input.whole("credited", in: 0...1_000_000)

    let database: Database
    let outbox: Outbox

    /// Credits each in a transaction of its own, so that no till waits for all of them.
    func creditAll(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let held: UUID? = try await visit.formReader().read(HeldPayments.input)
        if let held {
            try await database.transaction { tx in
                try tx.lockRegisters()
                try PaymentQueue(at: school, in: tx, at: visit.now).held.first { $0.id == held }?
                    .release(by: visit.viewer.personID, in: tx, at: visit.now)
            }
        }
        let queue: PaymentQueue = try await database.read { try PaymentQueue(at: school, in: $0, at: visit.now) }
        var count = 0
        for payment in queue.ready {
            let credit = CreditByRegister(partner: payment.partnerName, number: payment.number, schoolID: school)
            if try await credit.runUnlessRefused(in: database, outbox, at: visit.now) { count += 1 }
        }
        return .seeOther(Routes.address("/ledger/desk/registers", query: ["credited": count]))
    }

    func assign(_ visit: Visit) async throws -> Answer {
        try await decide(.assign(visit.formReader().read(Self.account)), visit)
    }

    func markReturned(_ visit: Visit) async throws -> Answer {
        try await decide(.returned(paper: visit.formReader().read(Self.paper)), visit)
    }

    func decide(_ decision: DecidePayment.Decision, _ visit: Visit) async throws -> Answer {
        guard let partner = try await visit.formReader()[Self.partner] else { throw Problem.notFound }
        let decide = try DecidePayment(
            partner: partner, number: visit.parameter("number"), school: visit.uuid("school"), decision: decision,
            by: visit.viewer.personID)
        do {
            try await database.transaction { [outbox] in try decide.run(in: $0, outbox, at: visit.now) }
        } catch let refusal as DecidePayment.Refusal {
            switch refusal {
            case .noPayment: throw Problem.notFound
            case .noAccount:
                throw FieldErrors(
                    Self.account, visit.tr("No pupil of this school, present or former, has this account."))
            case .settledAlready, .maybeCredited:
                throw FieldErrors(Self.partner, visit.tr("This payment is settled already. Nothing was changed."))
            }
        }
        return .seeOther(PaymentRow.address(decide.number, of: partner, at: decide.school))
    }
}
