import Foundation
import Kernel
import Postgres
import Web

/// One payment of a caterer's statement, with the ways in which his accountant can settle it.
struct CatererPaymentPage: Page {
    /// An account that she can credit: the one that she has typed, or else the one that the payment names.
    struct Checked: Encodable, Sendable, Equatable {
        let number: String
        let numberText: String
        let schoolName: String
        /// Whether the account may have got this money from another source.
        let mayBeCredited: Bool
    }

    /// The forms of a payment that waits with her.
    struct Ways: Encodable, Sendable, Equatable {
        let checked: Checked?
        /// What to do if it is for a school that has removed his admission. It replaces the advice to return the money.
        let unadmitted: String?
        let checkPath: String
        let assignPath: String
        let handPath: String
        let returnPath: String
        let disownPath: String
        let account: Field
        let recipient: Field
        let paper: Field
        let isReturnOpen: Bool
        let isDisowningOpen: Bool
    }

    static let template = "caterer-bank/payment"
    let title: String
    let section: String = CatererStatementsPage.menuSection
    let partner: String
    let payment: CatererPaymentRow
    let ways: Ways?
    /// Lets a payment that was set aside or handed to a school wait with her again.
    let reopenPath: String?
    let wrong: String?
}

extension CatererPaymentPage {
    private struct Reading: Sendable {
        let payment: ListedPayment
        let schools: HeldSchools
        var doubt: CatererQueue.Doubt?
        var checked: Checked?
        /// Why the typed account cannot be credited.
        var refusal: SettleCatererPayment.Refusal?

        var waitsWithHer: Bool { payment.waits && payment.school == schools.caterer }

        init(_ payment: ListedPayment, of caterer: UUID, typed: String?, in tx: borrowing Transaction) throws {
            self.payment = payment
            schools = try HeldSchools(of: caterer, in: tx)
            guard waitsWithHer else { return }
            let queue: CatererQueue = try CatererQueue(of: [payment], schools, in: tx)
            doubt = queue.unclear.first?.doubt
            guard typed != nil || !payment.isHeldRepeat else { return }
            let number: String = typed ?? queue.byFormerNumber[payment.statementKey] ?? payment.account
            let found: HeldSchools.Destination? = try schools.destination(of: number, on: payment.day, in: tx)
            if let found, found.isOpen {
                checked = try Checked(
                    number: number, numberText: number.spacedNumber, schoolName: schools.name(of: found.school) ?? "",
                    mayBeCredited: payment.hasTwin(on: number, in: tx))
            } else if typed != nil {
                refusal = found == nil ? .notHeld : .closedAccount
            }
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let caterer: UUID = try visit.uuid("caterer")
        let number: String = try visit.parameter("number")
        let sent: String? = form.reader?[PaymentForms.partner]
        guard let name = sent ?? visit.query(PaymentForms.partner) else { throw Problem.notFound }
        let typed: String? = errors == nil ? visit.query(CatererPaymentForms.account).map(CatererPaymentForms.number(typed:)) : nil
        let read: Reading = try await database.read { tx in
            guard let payment = try ListedPayment.one(number, of: name, ofCaterer: caterer, in: tx) else { throw Problem.notFound }
            return try Reading(payment, of: caterer, typed: typed, in: tx)
        }
        title = visit.tr("Payment of %@", visit.money(read.payment.amount))
        partner = name
        payment = CatererPaymentRow(read.payment, doubt: read.doubt, read.schools, visit)
        reopenPath =
            read.payment.canReturn(to: caterer)
            ? Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}/reopening", caterer, number) : nil
        guard read.waitsWithHer else {
            ways = nil
            wrong = form.errors.messages.values.min()
            return
        }
        wrong = read.refusal.map { CatererPaymentForms.text(of: $0, visit) } ?? form.errors[PaymentForms.partner]
        let schools: [(value: UUID, title: String)] = read.schools.terms.map { (value: $0.school, title: $0.schoolName) }
        ways = Ways(
            checked: read.checked, unadmitted: CatererPaymentRow.advice(on: read.payment.day, read.schools, visit),
            checkPath: Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}", caterer, number),
            assignPath: Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}/assignment", caterer, number),
            handPath: Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}/handover", caterer, number),
            returnPath: Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}/return", caterer, number),
            disownPath: Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}/not-ours", caterer, number),
            account: form.field(CatererPaymentForms.account, typed),
            recipient: form.field(CatererPaymentForms.recipient, among: schools, blank: visit.tr("choose")),
            paper: form.field(PaymentForms.paper), isReturnOpen: form.errors[PaymentForms.paper] != nil,
            isDisowningOpen: read.payment.isHeldRepeat)
    }
}
