import Foundation
import Kernel
import Postgres

/// Records a payment to the supplier, or money that he has sent back, once however often it is asked.
struct PaySupplier: Sendable {
    enum Refused: Error, Equatable {
        /// Another payment is already recorded under this ID.
        case differs
        /// An order of this number and day is recorded.
        case numberTaken
        /// Only so much is left to pay of the act.
        case beyondAct(left: Money)
        /// Only so much was paid from this source, so no more can come back.
        case beyondPaid(Money)
        /// The source is a payment agent, and the school had none.
        case noAgent
        /// The act waits for the accountant's decision.
        case undecided(ActDisagreement)
    }

    let id: UUID
    let school: UUID
    let amount: Money
    let paidOn: Day
    let number: Int
    /// The month whose act is paid; nil for an advance.
    let month: Month?
    let by: UUID
    /// Whose money it is; nil pays any part of the act.
    var fund: Fund?
    /// Nil for the contract of the act, or of the day of an advance.
    var contract: UUID?
    var isReturn: Bool = false

    /// Records the payment, or throws ``Refused``.
    func run(in tx: borrowing Transaction, at now: Date) throws {
        try tx.lockRegisters()
        try tx.lockSupplierPayments(of: school)
        let all: SupplierAccounts = try SupplierAccounts(of: school, in: tx)
        let chosen: MealContract = try all.terms.contract(contract) ?? all.contract(for: month, on: paidOn)
        let account: SupplierAccount = all.account(of: chosen.id)
        let payment = try SupplierPayment(
            id: id, amount: isReturn ? -amount : amount, paidOn: paidOn, number: number, month: month, reverses: nil, reason: "",
            fund: fund, isReturn: isReturn, contract: chosen.id, payer: payer(under: all.terms), payee: payee(under: chosen, in: tx),
            isAdvance: month.map(account.isOpen) ?? false)
        if let known = all.account(of: nil).payments.first(where: { $0.id == id }) {
            guard known.amount == payment.amount, known.paidOn == paidOn, known.number == number, known.month == month,
                known.fund == fund, contract == nil || known.contract == contract
            else { throw Refused.differs }
            return
        }
        if isReturn {
            guard amount <= account.paid(from: fund) else { throw Refused.beyondPaid(max(.zero, account.paid(from: fund))) }
            return try tx.post(payment, of: school, by: by, at: now)
        }
        // An advance settles the contract's oldest debts, so it may pay any of its acts.
        let undecided: ActDisagreement? = try ActDisagreement.all(under: all.terms, in: tx).first {
            !$0.isDecided && $0.contract == chosen.id && $0.month == month ?? $0.month
        }
        if let undecided { throw Refused.undecided(undecided) }
        guard try !tx.isOrderNumberTaken(number, on: paidOn, at: school, besides: id) else { throw Refused.numberTaken }
        if let month {
            let open: [SupplierAccount.Due] = account.dues.open.filter { $0.month == month }
            let left: Money = open.filter { fund == nil || $0.fund == fund }.map(\.left).total
            guard amount <= left else { throw Refused.beyondAct(left: left) }
        }
        try tx.post(payment, of: school, by: by, at: now)
        try OwnTransfers.claimStored(forOrderOf: paidOn, to: school, by: by, in: tx, at: now)
    }

    private func payer(under terms: SupplyTerms) throws -> SupplyParty? {
        guard fund == .agent else { return terms.payer }
        guard let start = terms.startOfAgent(in: month ?? Month(of: paidOn)) else { throw Refused.noAgent }
        return terms.payerOfBalances(on: start)
    }

    /// The money goes to the supplier's present account, under the number and VAT that his act was signed with.
    private func payee(under contract: MealContract, in tx: borrowing Transaction) throws -> SupplyParty? {
        var payee: SupplyParty? = contract.supplier
        if let month, let signed = try contract.supplier(closedAt: tx.closedMealMonth(month, of: school)?.closedAt) {
            payee?.contract = signed.contract
            payee?.vatPercent = signed.vatPercent
        }
        return payee
    }
}

extension Transaction {
    func lockSupplierPayments(of school: UUID) throws {
        try execute(
            "insert into supplier_paid as p (school_id) values (\(school)) on conflict (school_id) do update set balance = p.balance")
    }

    fileprivate func post(_ payment: SupplierPayment, of school: UUID, by person: UUID, at now: Date) throws {
        let (source, target) = payment.amount > .zero ? ("bank", "supplier") : ("supplier", "bank")
        try execute(
            """
            with paid as (update supplier_paid set balance = balance + \(payment.amount) where school_id = \(school))
            insert into supplier_payment
                (id, school_id, source, target, amount, paid_on, number, month, reverses, reason, fund, made_by, made_at,
                    is_return, contract_id, payer, payee, is_advance)
            values (\(payment.id), \(school), \(source), \(target), \(payment.amount.absolute), \(payment.paidOn), \(payment.number),
                \(payment.month?.first), \(payment.reverses), \(payment.reason), \(payment.fund?.rawValue),
                \(person), \(now), \(payment.isReturn), \(payment.contract), \(payment.payer.map { JSON($0) }),
                \(payment.payee.map { JSON($0) }), \(payment.isAdvance))
            """)
    }
}

extension VerifyBooks {
    static let claimsOfSupplier: [Claim] = [
        Claim(
            text: "what a supplier was paid is the sum of his payments and their reversals",
            firstBreach: """
                select format('school %s says %s, its payments say %s', p.school_id, p.balance, coalesce(written.sum, 0))
                from supplier_paid p
                left join (
                    select school_id, sum(case target when 'supplier' then amount else -amount end) as sum
                    from supplier_payment group by school_id
                ) written on written.school_id = p.school_id
                where p.balance <> coalesce(written.sum, 0)
                order by p.school_id limit 1
                """),
        Claim(
            text: "a reversal gives back one whole payment to the same supplier",
            firstBreach: """
                select format('reversal %s of payment %s', r.id, p.id)
                from supplier_payment r join supplier_payment p on p.id = r.reverses
                where p.reverses is not null or r.paid_on < p.paid_on
                    or (r.school_id, r.amount, r.month) is distinct from (p.school_id, p.amount, p.month)
                order by r.id limit 1
                """),
    ]
}
