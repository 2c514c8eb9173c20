import Foundation
import Kernel
import Messaging
import Postgres

/// Applies a caterer's accountant's decision to one payment of his statements. Deciding twice the same way changes nothing.
///
/// A payment is credited as a line of its account's school, under the key that every loading gives it, so it comes once.
struct SettleCatererPayment: Sendable {
    enum Decision: Sendable, Equatable {
        /// Credits the account that the payment names, unless there is a doubt.
        case credit
        /// Credits the account with this number.
        case assign(String)
        /// Leaves the payment, with its payer and purpose, to this school's accountant.
        case hand(UUID)
        case returned(paper: String?)
        case notOurs
        /// Lets it wait with her again.
        case reopen
    }

    enum Refusal: Error, Equatable {
        case noPayment
        /// See `CatererQueue.Doubt.notHeld`.
        case notHeld
        case closedAccount
        case noSchool
        case settledAlready
    }

    let partner: String
    let number: String
    let caterer: UUID
    let decision: Decision
    let by: UUID

    /// - Throws: ``Refusal``; the caller rolls the transaction back.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try tx.lockRegisters()
        guard let payment = try ListedPayment.one(number, of: partner, ofCaterer: caterer, in: tx) else { throw Refusal.noPayment }
        do {
            switch decision {
            case .credit: try credit(payment, to: clearAccount(of: payment, in: tx), in: tx, outbox, at: now)
            case .assign(let account): try credit(payment, to: account, in: tx, outbox, at: now)
            case .hand(let school): try hand(payment, to: school, in: tx, at: now)
            case .returned(let paper): try decide(.returned(paper: paper), at: caterer, in: tx, outbox, at: now)
            case .notOurs: try decide(.notOurs, at: caterer, in: tx, outbox, at: now)
            case .reopen:
                if payment.school == caterer, payment.waits { return }
                guard payment.canReturn(to: caterer) else { throw Refusal.settledAlready }
                try move(payment, to: caterer, in: tx)
                try decide(.reopen, at: caterer, in: tx, outbox, at: now)
            }
        } catch  where error is DecidePayment.Refusal || error is PartnerRefusal {
            throw Refusal.settledAlready
        }
    }

    /// Returns the account that a payment names by its present or former number, beyond doubt.
    private func clearAccount(of payment: ListedPayment, in tx: borrowing Transaction) throws -> String {
        guard payment.school == caterer, payment.waits else { throw Refusal.settledAlready }
        let queue: CatererQueue = try CatererQueue(of: [payment], HeldSchools(of: caterer, in: tx), in: tx)
        switch queue.unclear.first?.doubt {
        case nil: return queue.byFormerNumber[payment.statementKey] ?? payment.account
        case .noAccount, .notHeld, .setAside: throw Refusal.notHeld
        case .closedAccount: throw Refusal.closedAccount
        case .maybeCredited, .sharedFormerNumber, .beforeOpening, .beyondTotal: throw Refusal.settledAlready
        }
    }

    private func credit(_ payment: ListedPayment, to account: String, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        if decision != .credit, payment.paidAccount == account { return }
        guard payment.school == caterer, payment.waits else { throw Refusal.settledAlready }
        // The lock keeps the account at its school until the money is posted.
        guard let locked = try tx.lockedAccount(.number(account), at: now),
            try SupplyTerms(of: locked.schoolID, in: tx).holdingCaterer(on: payment.day) == caterer
        else { throw Refusal.notHeld }
        guard locked.isOpen else { throw Refusal.closedAccount }
        try move(payment, to: locked.schoolID, in: tx)
        // A former number is stored as an assignment: the account's present school may not know it.
        if decision == .credit, account == payment.account {
            _ = try CreditByRegister(partner: partner, number: number, schoolID: locked.schoolID).run(in: tx, outbox, at: now)
        } else {
            try decide(.assign(account), at: locked.schoolID, in: tx, outbox, at: now)
        }
        // The line is the school's now, and the school does not read the caterer's payers.
        try tx.execute("update statement_payment set payer = null, purpose = null, words_until = null where \(Self.key(of: payment))")
    }

    private func hand(_ payment: ListedPayment, to school: UUID, in tx: borrowing Transaction, at now: Date) throws {
        guard let terms = try HeldSchools(of: caterer, in: tx).terms(of: school) else { throw Refusal.noSchool }
        if payment.school == school, !payment.isDisowned { return }
        guard payment.school == caterer, payment.waits else { throw Refusal.settledAlready }
        try move(payment, to: school, in: tx)
        // The school may have another holder on that day, whose claim needs to know who has received the money.
        if let inn = terms.contracts.last(where: { $0.caterer == caterer })?.supplier?.details.inn {
            try tx.execute(
                "update statement_payment set payee_inn = \(inn) where \(Self.key(of: payment)) and payee_inn = '' and payee_account = ''")
        }
        try CashDeposit.claimLines(at: school, in: tx, at: now) { _, line in line == payment.statementKey }
    }

    private func decide(
        _ decision: DecidePayment.Decision, at keeper: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        try DecidePayment(partner: partner, number: number, school: keeper, decision: decision, by: by).run(in: tx, outbox, at: now)
    }

    private func move(_ payment: ListedPayment, to keeper: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update register_line set school_id = \(keeper) where \(Self.key(of: payment))")
    }

    private static func key(of payment: ListedPayment) -> SQL { "partner_id = \(payment.partnerID) and number = \(payment.number)" }
}
