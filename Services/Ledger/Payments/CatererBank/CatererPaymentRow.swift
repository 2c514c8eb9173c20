import Foundation
import Kernel
import Web

/// A payment of a caterer's statement as his accountant reads it. It shows nothing of a pupil but what the payer has written.
struct CatererPaymentRow: Encodable, Sendable, Equatable {
    let number: String
    let partnerName: String
    /// «№ 17 of 20 November».
    let document: String
    let amount: Money
    let amountText: String
    let payer: String
    let purpose: String
    /// Why it waits, or what became of it; empty for one that is ready to be credited.
    let state: String
    let address: String

    init(_ payment: ListedPayment, doubt: CatererQueue.Doubt? = nil, _ schools: HeldSchools, _ visit: Visit) {
        number = payment.number
        partnerName = payment.partnerName
        document = visit.tr("Payment no. %@ of %@", payment.shownNumber, visit.date(payment.day))
        amount = payment.amount
        amountText = visit.money(payment.amount)
        payer = payment.words.payer
        purpose = payment.words.purpose
        state = doubt.map { Self.text(of: $0, payment, schools, visit) } ?? Self.state(of: payment, schools, visit)
        address = Self.address(payment.number, of: payment.partnerName, caterer: schools.caterer)
    }

    /// Returns what to do with the payments of a day for schools that have removed his admission; nil if none has.
    static func advice(on day: Day, _ schools: HeldSchools, _ visit: Visit) -> String? {
        schools.withoutAdmission(on: day).map {
            visit.tr("A school has removed your admission (%@). Send your statement to its accountant, who credits its payments.", $0)
        }
    }

    static func address(_ number: String, of partner: String, caterer: UUID) -> String {
        Routes.address("/ledger/caterers/{caterer}/bank-payments/{number}", caterer, number, query: ["partner": partner])
    }

    private static func state(of payment: ListedPayment, _ schools: HeldSchools, _ visit: Visit) -> String {
        let school: String = schools.name(of: payment.school) ?? visit.tr("another school")
        // Where the school has moved the money since is not the caterer's to read.
        if let account = payment.paidAccount, schools.holds(payment.school, on: payment.day) {
            return visit.tr("credited to the account %@ (%@); only the school can correct it", account.spacedNumber, school)
        }
        if payment.paidAccount != nil { return visit.tr("credited (%@)", school) }
        if payment.school != schools.caterer, payment.waits { return visit.tr("waits at the school (%@)", school) }
        if payment.school != schools.caterer, payment.isDisowned { return visit.tr("the school has not taken it (%@)", school) }
        return PaymentRow(payment, visit).state
    }

    /// The answer depends only on the day, so it does not tell whether the account exists.
    private static func whyNotHeld(_ payment: ListedPayment, _ schools: HeldSchools, _ visit: Visit) -> String {
        let removed: String? = schools.withoutAdmission(on: payment.day).map {
            visit.tr("a school has removed your admission (%@), so only its accountant can credit its pupils' payments", $0)
        }
        if schools.holdsNone(on: payment.day) { return removed ?? visit.tr("on %@ you held no school's money", visit.date(payment.day)) }
        if let removed { return removed + "; " + visit.tr("your other schools have no account %@", payment.account.spacedNumber) }
        let unknown: String = visit.tr("no school whose money you hold on that day has the account %@", payment.account.spacedNumber)
        let others: [String] = schools.terms.filter { !schools.holds($0.school, on: payment.day) }.map(\.schoolName)
        guard !others.isEmpty else { return unknown }
        let names: String = others.prefix(3).joined(separator: ", ") + (others.count > 3 ? "…" : "")
        return unknown + "; " + visit.tr("on %@ you did not hold the money of: %@", visit.date(payment.day), names)
    }

    private static func text(of doubt: CatererQueue.Doubt, _ payment: ListedPayment, _ schools: HeldSchools, _ visit: Visit) -> String {
        switch doubt {
        case .noAccount: PaymentRow(payment, doubt: .noAccount, visit).state
        case .notHeld: whyNotHeld(payment, schools, visit)
        case .closedAccount: visit.tr("the account is closed; hand the payment to its school")
        case .maybeCredited: PaymentRow(payment, doubt: .maybeCredited, visit).state
        case .sharedFormerNumber: PaymentRow(payment, doubt: .sharedFormerNumber, visit).state
        case .setAside(let school):
            visit.tr(
                "its number is among the set-aside rows of the opening balances; hand it to the school (%@)", schools.name(of: school) ?? ""
            )
        case .beyondTotal: PaymentRow(payment, doubt: .beyondTotal, visit).state
        case .beforeOpening: PaymentRow(payment, doubt: .beforeOpening, visit).state
        }
    }
}
