import Foundation
import Kernel
import Postgres
import Web

/// One payment of a register or a statement, with the accounts that it is likely meant for and the ways to settle it.
struct UnclearPaymentPage: Page {
    struct Proposal: Encodable, Sendable, Equatable {
        let number: String
        let numberText: String
        /// The class, or what a leaver owes.
        let about: String
        let reasons: String
    }

    /// The forms of a payment that waits.
    struct Ways: Encodable, Sendable, Equatable {
        let proposals: [Proposal]
        let assignPath: String
        let returnPath: String
        let disownPath: String
        let account: Field
        let paper: Field
        let isReturnOpen: Bool
    }

    static let template = "desk/payment"
    let title: String
    let section = "desk"
    let partner: String
    let payment: PaymentRow
    let isSettled: Bool
    let ways: Ways?
    /// Lets a payment that was set aside wait again.
    let reopenPath: String?
    /// The next unclear payment, once this one is settled.
    let next: String?
    let wrong: String?
}

extension UnclearPaymentPage {
    private struct Reading: Sendable {
        let payment: ListedPayment
        let queue: PaymentQueue
        let proposals: [LikelyAccounts.Proposal]
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let school: UUID = try visit.uuid("school")
        let number: String = try visit.parameter("number")
        let sent: String? = form.reader?[PaymentForms.partner]
        guard let name = sent ?? visit.query(PaymentForms.partner) else { throw Problem.notFound }
        let read: Reading = try await database.read { tx in
            guard let payment = try ListedPayment.one(number, of: name, at: school, in: tx) else {
                throw Problem.notFound
            }
            return try Reading(
                payment: payment, queue: PaymentQueue(at: school, in: tx, at: visit.now),
                proposals: payment.waits ? LikelyAccounts(payment: payment).proposals(in: tx) : [])
        }
        let listed: ListedPayment = read.payment
        title = visit.tr("Payment of %@", visit.money(listed.amount))
        partner = name
        payment = PaymentRow(listed, doubt: read.queue.unclear.first { $0.payment == listed }?.doubt, visit)
        isSettled = !listed.waits
        ways = listed.waits ? Ways(listed, read.proposals, form, visit) : nil
        reopenPath =
            listed.waits || listed.paidAccount != nil
            ? nil : Routes.address("/ledger/schools/{school}/registers/{number}/reopening", school, number)
        let following: ListedPayment? = listed.waits ? nil : read.queue.unclear.first?.payment
        next = following.map { PaymentRow.address($0.number, of: $0.partnerName, at: school) }
        wrong = listed.waits ? form.errors[PaymentForms.partner] : form.errors.messages.values.min()
    }
}

extension UnclearPaymentPage.Ways {
    fileprivate init(
        _ payment: ListedPayment, _ proposals: [LikelyAccounts.Proposal], _ form: FormRenderer, _ visit: Visit
    ) {
        let school: UUID = payment.school
        self.init(
            proposals: proposals.map { UnclearPaymentPage.Proposal($0, visit) },
            assignPath: Routes.address(
                "/ledger/schools/{school}/registers/{number}/assignment", school, payment.number),
            returnPath: Routes.address("/ledger/schools/{school}/registers/{number}/return", school, payment.number),
            disownPath: Routes.address("/ledger/schools/{school}/registers/{number}/not-ours", school, payment.number),
            account: form.field(PaymentForms.account), paper: form.field(PaymentForms.paper),
            isReturnOpen: form.errors[PaymentForms.paper] != nil)
    }
}

extension UnclearPaymentPage.Proposal {
    fileprivate init(_ proposal: LikelyAccounts.Proposal, _ visit: Visit) {
        let reasons: [String] = proposal.reasons.map { reason in
            switch reason {
            case .named: visit.tr("the payment names it")
            case .samePayer: visit.tr("a payer of this name has paid to it before")
            case .oneDigitOff: visit.tr("the number differs by one slip")
            case .sameDebt: visit.tr("it owes just this sum")
            case .classNamed: visit.tr("the purpose names this class")
            }
        }
        var left: String = visit.tr("the pupil has left, and owes %@", visit.money(proposal.debt))
        if proposal.writtenOff > .zero {
            left += "; " + visit.tr("%@ were written off, and go back to the school", visit.money(proposal.writtenOff))
        }
        self.init(
            number: proposal.number, numberText: proposal.number.spacedNumber,
            about: proposal.isOpen ? proposal.className?.text ?? "" : left,
            reasons: reasons.joined(separator: "; "))
    }
}
