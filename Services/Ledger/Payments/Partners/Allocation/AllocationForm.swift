import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form that divides, moves or takes off a bank payment. It posts only what its preview has shown.
struct AllocationForm: Sendable {
    struct Fields: Inputs {
        let partner: Input<String> = PaymentForms.partner
        let account: Input<String?> = Input.line("account-{row}", .tr("Account number or pupil code"), maximumLength: 40).optional
        let amount: Input<Money?> = Input.sum("amount-{row}", .tr("Sum"), in: Money(kopecks: 1)...Money.mostWritten).optional
        /// Takes the payment off all accounts.
        let off: Input<Bool> = .tick("off")
        let reason: Input<String?> = CorrectionPreview.inputs.reason.optional
        let seen: Input<String?> = CorrectionPreview.inputs.seen.optional
    }

    static let inputs = Fields()
    static let rows: ClosedRange<Int> = 1...6

    let database: Database
    let outbox: Outbox

    func answer(_ visit: Visit) async throws -> Answer {
        let form: FormReader = try await visit.formReader()
        let seen: String? = form[Self.inputs.seen]
        let done: ListedPayment? = try await database.transaction { [outbox] tx in
            try tx.lockRegisters()
            _ = try tx.lock(accounts: Self.plan(form, in: tx).differences.map(\.account.id))
            let plan: AllocatePayment = try Self.plan(form, in: tx)
            guard !plan.differences.isEmpty else {
                if seen != nil { return plan.payment }
                throw FieldErrors(Self.inputs.partner, visit.tr("The payment lies just so already. Change an account or a sum."))
            }
            guard let seen else { return nil }
            guard seen == plan.digest else {
                throw FieldErrors(Self.inputs.seen, visit.tr("The payment or a balance has changed meanwhile. Look again and confirm."))
            }
            let reason: String = try plan.standing == nil ? "" : form.read(CorrectionPreview.inputs.reason)
            do {
                try plan.post(reason: reason, by: visit.viewer.personID, in: tx, outbox, at: visit.now)
            } catch is DecidePayment.Refusal {
                throw Self.settled(visit)
            }
            return plan.payment
        }
        guard let done else { return .page(try await AllocationPage(for: visit, database, typed: form.form)) }
        return .seeOther(PaymentRow.address(done.number, of: done.partnerName, at: done.school))
    }

    /// Returns the payment that the path and a partner's name stand for, if it is of the path's school.
    static func payment(of partner: String?, _ visit: Visit, in tx: borrowing Transaction) throws -> ListedPayment {
        guard let partner,
            let payment = try ListedPayment.listedOrSent(visit.parameter("number"), of: partner, at: visit.uuid("school"), in: tx)
        else { throw Problem.notFound }
        return payment
    }

    /// Returns what a form would change.
    ///
    /// - Throws: `FieldErrors`.
    static func plan(_ form: FormReader, in tx: borrowing Transaction) throws -> AllocatePayment {
        let payment: ListedPayment = try payment(of: form[inputs.partner], form.visit, in: tx)
        guard payment.canBeAllocated else { throw settled(form.visit) }
        // A corrected register may name another sum than was credited.
        let whole: Money = try PaymentAllocation(payment.number, of: payment.partnerID, in: tx)?.amount ?? payment.amount
        let wanted: [AccountPart] = try form[inputs.off] == true ? [] : parts(of: whole, form, payment, in: tx)
        return try AllocatePayment(payment, to: wanted, in: tx, at: form.visit.now)
    }

    private static func settled(_ visit: Visit) -> FieldErrors {
        FieldErrors(inputs.partner, visit.tr("This payment is settled already. Nothing was changed."))
    }

    /// One account may have no sum: it gets the rest.
    private static func parts(
        of whole: Money, _ form: FormReader, _ payment: ListedPayment, in tx: borrowing Transaction
    ) throws -> [AccountPart] {
        let visit: Visit = form.visit
        var named: [(row: Int, number: String, amount: Money?)] = []
        for row in rows {
            let field: Input<String?> = inputs.account.row(row)
            let (code, amount): (String?, Money?) = try form.read(field, inputs.amount.row(row))
            guard let code else {
                if amount == nil { continue }
                throw FieldErrors(field, visit.tr("Name the account."))
            }
            guard let number = try tx.accounts(.typed(code), at: visit.now).first?.number,
                try tx.payable([number], at: payment.school).union(payment.holders).contains(number)
            else { throw FieldErrors(field, visit.tr("No pupil of this school, present or former, has this account.")) }
            guard !named.contains(where: { $0.number == number }) else {
                throw FieldErrors(field, visit.tr("This account is named twice."))
            }
            named.append((row, number, amount))
        }
        guard let last = named.last else { throw FieldErrors(inputs.account.row(1), visit.tr("Name the account.")) }
        let open: [Int] = named.filter { $0.amount == nil }.map(\.row)
        let sum: Money = named.compactMap(\.amount).total
        let blamed: Input<Money?> = inputs.amount.row(open.first ?? last.row)
        guard open.count <= 1 else { throw FieldErrors(blamed, visit.tr("Write the sum: only one account can get the rest.")) }
        guard open.isEmpty ? sum == whole : sum < whole else {
            throw FieldErrors(
                blamed, visit.tr("All parts must make %@ together, and those written make %@.", visit.money(whole), visit.money(sum)))
        }
        return named.map { AccountPart(number: $0.number, amount: $0.amount ?? whole - sum) }
    }
}
