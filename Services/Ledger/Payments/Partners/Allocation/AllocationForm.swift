import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form that divides or moves a payment, or takes a bank payment off. It posts only what its preview has shown.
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
    /// A cash or card payment has no partner, and cannot be taken off.
    static let directInputs: any Inputs = inputs.account.and(inputs.amount, inputs.reason, inputs.seen)
    static let rows: ClosedRange<Int> = 1...6

    let database: Database
    let outbox: Outbox
    var kind: AllocatedPayment.Kind = .bank

    func answer(_ visit: Visit) async throws -> Answer {
        let form: FormReader = try await visit.formReader()
        let seen: String? = form[Self.inputs.seen]
        let done: AllocatedPayment? = try await database.transaction { [outbox, kind] tx in
            if kind == .bank {
                try tx.lockRegisters()
            } else if case .direct(let payment) = try AllocatedPayment(kind, partner: nil, visit, in: tx) {
                try DirectPayment.lockRows([payment.topUp], in: tx)
            }
            _ = try tx.lock(accounts: Self.plan(form, kind, in: tx).differences.map(\.account.id))
            let plan: AllocatePayment = try Self.plan(form, kind, in: tx)
            guard !plan.differences.isEmpty else {
                if seen != nil { return plan.payment }
                let whole: String = kind == .bank ? Self.inputs.partner.name : Self.inputs.seen.name
                throw FieldErrors([whole: visit.tr("The payment lies just so already. Change an account or a sum.")])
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
        guard let done else { return .page(try await AllocationPage(for: visit, database, kind, typed: form.form)) }
        guard case .direct(let payment) = done else { return .seeOther(done.address) }
        return .seeOther(payment.addressAfterMove)
    }

    /// Adds the page and the form of a cash or card payment.
    func add(at path: String, to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        book.page(path, .topUpAtDesk, about: school) { try await AllocationPage(for: $0, database, kind) }
        book.form(
            path, .topUpAtDesk, about: school, inputs: Self.directInputs,
            again: { try await AllocationPage(for: $0, database, kind, typed: $0.formReader().form, errors: $1) }
        ) { try await answer($0) }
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
    static func plan(_ form: FormReader, _ kind: AllocatedPayment.Kind, in tx: borrowing Transaction) throws -> AllocatePayment {
        let visit: Visit = form.visit
        let payment = try AllocatedPayment(kind, partner: kind == .bank ? form[inputs.partner] : nil, visit, in: tx)
        let wanted: [AccountPart]
        switch payment {
        case .listed(let listed):
            guard listed.canBeAllocated else { throw settled(visit) }
            // A corrected register may name another sum than was credited.
            let whole: Money = try payment.standing(in: tx)?.amount ?? listed.amount
            wanted = try form[inputs.off] == true ? [] : parts(of: whole, form, at: listed.school, holders: listed.holders, in: tx)
        case .direct(let direct):
            if direct.isReturning {
                throw FieldErrors(inputs.seen, visit.tr("A part of it is on its way back: wait for the bank's answer."))
            }
            guard direct.canBeMoved else { throw FieldErrors(inputs.seen, visit.tr("All of it has gone back.")) }
            wanted = try parts(of: direct.left, form, at: direct.school, holders: direct.parts.map(\.number), in: tx)
        }
        return try AllocatePayment(payment, to: wanted, in: tx, at: visit.now)
    }

    private static func settled(_ visit: Visit) -> FieldErrors {
        FieldErrors(inputs.partner, visit.tr("This payment is settled already. Nothing was changed."))
    }

    /// One account may have no sum: it gets the rest.
    private static func parts(
        of whole: Money, _ form: FormReader, at school: UUID, holders: [String], in tx: borrowing Transaction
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
                try tx.payable([number], at: school).union(holders).contains(number)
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
