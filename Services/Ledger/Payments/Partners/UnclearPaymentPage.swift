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
        let owner: AccountLabel
        let isOpen: Bool
        /// Whether the account may have got this money from another source.
        let mayBeCredited: Bool
    }

    /// What an account has of the payment, or got from the same payer earlier.
    struct Part: Encodable, Sendable, Equatable {
        let owner: AccountLabel
        let amountText: String
        let dayText: String?
    }

    /// The forms of a payment that waits.
    struct Ways: Encodable, Sendable, Equatable {
        let proposals: [Proposal]
        let assignPath: String
        let returnPath: String
        let disownPath: String
        let supplierPath: String
        let cashPath: String
        /// The same field for the form that first shows whose the account is.
        let checkedAccount: Field
        let paper: Field
        let isReturnOpen: Bool
        let isDisowningOpen: Bool
    }

    static let template = "desk/payment"
    let title: String
    let section = "statements"
    let partner: String
    let payment: PaymentRow
    let isSettled: Bool
    /// Whether it names an account that no pupil of this school has or had.
    let namesUnknownAccount: Bool
    let ways: Ways?
    /// Lets a payment that was set aside wait again.
    let reopenPath: String?
    /// The debts between holders, for a payment that pays one or says so.
    let debtsPath: String?
    /// The next unclear payment, once this one is settled.
    let next: String?
    let wrong: String?
    let parts: [Part]
    let earlier: [Part]
    /// One sentence for each account of each correction.
    let corrections: [String]
    /// Divides the payment or moves it; nil for one that was set aside or cancelled.
    let allocationPath: String?
}

extension UnclearPaymentPage {
    private struct Reading: Sendable {
        let payment: ListedPayment
        let queue: PaymentQueue
        let proposals: [Proposal]
        let parts: [Part]
        let earlier: [Part]
        let changes: [PaymentAllocation.Change]

        init(_ payment: ListedPayment, _ visit: Visit, in tx: borrowing Transaction) throws {
            self.payment = payment
            queue = try PaymentQueue(at: payment.school, in: tx, at: visit.now)
            let likely: [LikelyAccounts.Proposal] =
                try payment.waits && !payment.isHeldRepeat ? LikelyAccounts(payment: payment).proposals(in: tx) : []
            proposals = try likely.map { try Proposal($0, for: payment, visit, in: tx) }
            parts = try Self.parts(of: payment, isDated: false, visit, in: tx)
            earlier = try payment.ofSamePayer(limit: 5, in: tx).flatMap { try Self.parts(of: $0, isDated: true, visit, in: tx) }
            changes = try PaymentAllocation(payment.number, of: payment.partnerID, in: tx)?.changes ?? []
        }

        private static func parts(of payment: ListedPayment, isDated: Bool, _ visit: Visit, in tx: borrowing Transaction) throws -> [Part] {
            guard !payment.isCancelled, let standing = try PaymentAllocation(payment.number, of: payment.partnerID, in: tx) else {
                return []
            }
            return try standing.parts.map {
                try Part(
                    owner: AccountLabel($0.number, at: payment.school, visit, in: tx), amountText: visit.money($0.amount),
                    dayText: isDated ? visit.date(payment.day) : nil)
            }
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let school: UUID = try visit.uuid("school")
        let number: String = try visit.parameter("number")
        let sent: String? = form.reader?[PaymentForms.partner]
        guard let name = sent ?? visit.query(PaymentForms.partner) else { throw Problem.notFound }
        let read: Reading = try await database.read { try Reading(AllocationForm.payment(of: name, visit, in: $0), visit, in: $0) }
        let listed: ListedPayment = read.payment
        title = visit.tr("Payment of %@", visit.money(listed.amount))
        partner = name
        let doubt: PaymentQueue.Doubt? = read.queue.unclear.first { $0.payment == listed }?.doubt
        payment = PaymentRow(listed, doubt: doubt, visit)
        namesUnknownAccount = doubt == .unknownAccount
        isSettled = !listed.waits
        ways = listed.waits ? Ways(listed, read.proposals, form) : nil
        reopenPath =
            listed.waits || listed.paidAccount != nil || listed.paysOrder
            ? nil : Routes.address("/ledger/schools/{school}/registers/{number}/reopening", school, number)
        let isOfHolder: Bool =
            listed.paysHolder || listed.waits && listed.isFromFormerOperator || OwnTransfers.isNamed(in: listed.words.purpose)
        debtsPath = isOfHolder ? Routes.address("/ledger/schools/{school}/holders", school) : nil
        let following: ListedPayment? = listed.waits ? nil : read.queue.unclear.first?.payment
        next = following.map { PaymentRow.address($0.number, of: $0.partnerName, at: school) }
        wrong = listed.waits ? form.errors[PaymentForms.partner] ?? form.errors[PaymentForms.account] : form.errors.messages.values.min()
        parts = read.parts
        earlier = read.earlier
        corrections = read.changes.map {
            visit.tr(
                "%@, account %@: %@. %@", visit.date($0.day), $0.part.number.spacedNumber, visit.format.signed($0.part.amount), $0.reason)
        }
        allocationPath =
            listed.canBeAllocated
            ? Routes.address("/ledger/schools/{school}/registers/{number}/allocation", school, number, query: ["partner": name]) : nil
    }
}

extension UnclearPaymentPage.Ways {
    fileprivate init(
        _ payment: ListedPayment, _ proposals: [UnclearPaymentPage.Proposal], _ form: FormRenderer
    ) {
        let school: UUID = payment.school
        self.init(
            proposals: proposals,
            assignPath: Routes.address(
                "/ledger/schools/{school}/registers/{number}/assignment", school, payment.number),
            returnPath: Routes.address("/ledger/schools/{school}/registers/{number}/return", school, payment.number),
            disownPath: Routes.address("/ledger/schools/{school}/registers/{number}/not-ours", school, payment.number),
            supplierPath: Routes.address("/ledger/schools/{school}/supplier", school),
            cashPath: Routes.address("/ledger/schools/{school}/cash", school),
            checkedAccount: form.field(AllocationForm.inputs.account.row(1)),
            paper: form.field(PaymentForms.paper),
            isReturnOpen: form.errors[PaymentForms.paper] != nil, isDisowningOpen: payment.isHeldRepeat)
    }
}

extension UnclearPaymentPage.Proposal {
    fileprivate init(_ proposal: LikelyAccounts.Proposal, for payment: ListedPayment, _ visit: Visit, in tx: borrowing Transaction) throws {
        let reasons: [String] = proposal.reasons.map { reason in
            switch reason {
            case .formerNumber: visit.tr("the payment names its former or present number")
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
        try self.init(
            number: proposal.number, numberText: proposal.number.spacedNumber,
            about: proposal.isOpen ? proposal.className?.text ?? "" : left,
            reasons: reasons.joined(separator: "; "), owner: AccountLabel(proposal.number, at: payment.school, visit, in: tx),
            isOpen: proposal.isOpen, mayBeCredited: payment.hasTwin(on: proposal.number, in: tx))
    }
}
