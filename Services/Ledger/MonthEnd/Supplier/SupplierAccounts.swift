import Foundation
import Kernel
import Postgres

/// What a supplier is owed under one contract, with the months that are not closed.
struct ContractDebt: Sendable {
    /// Below zero after an advance.
    let amount: Money
    /// Whether all its acts are closed.
    let isFinal: Bool
    /// The school's last closed month.
    let lastClosed: Month?
}

/// A school's acts and payments under all its contracts.
struct SupplierAccounts: Sendable {
    let terms: SupplyTerms
    private let served: [ServedMeals]
    private let payments: [SupplierPayment]

    init(of school: UUID, withOpenMonths: Bool = true, in tx: borrowing Transaction) throws {
        terms = try SupplyTerms(of: school, in: tx)
        served = try ServedMeals.all(under: terms, withOpenMonths: withOpenMonths, in: tx)
        payments = try tx.supplierPayments(under: terms)
    }

    private init(terms: SupplyTerms, served: [ServedMeals], payments: [SupplierPayment]) {
        self.terms = terms
        self.served = served
        self.payments = payments
    }

    /// Returns the debt of each contract of any number of schools, from stored sums and in a constant number of statements.
    static func debts(under all: [SupplyTerms], in tx: borrowing Transaction) throws -> [UUID: ContractDebt] {
        let months: [UUID: (last: Month?, served: [ServedMeals])] = try ServedMeals.summed(under: all, in: tx)
        let payments: [UUID: [SupplierPayment]] = try tx.supplierPayments(underEach: all)
        var debts: [UUID: ContractDebt] = [:]
        for terms in all {
            let accounts: SupplierAccounts = SupplierAccounts(
                terms: terms, served: months[terms.school]?.served ?? [], payments: payments[terms.school] ?? [])
            for contract in terms.contracts {
                let account: SupplierAccount = accounts.account(of: contract.id)
                debts[contract.id] = ContractDebt(
                    amount: account.debt(), isFinal: account.acts.allSatisfy(\.isClosed), lastClosed: months[terms.school]?.last)
            }
        }
        return debts
    }

    /// Returns the account of one contract, or for nil the sums of all together.
    func account(of contract: UUID?) -> SupplierAccount {
        let months: [Day: [ServedMeals]] = Dictionary(grouping: served.filter { contract == nil || $0.contract == contract }) {
            $0.month.first
        }
        let acts: [SupplierAccount.Act] = months.sorted { $0.key < $1.key }.map { first, parts in
            .init(month: Month(of: first), shares: parts.reduce(Shares()) { $0 + $1.shares }, isClosed: parts.allSatisfy(\.isClosed))
        }
        return SupplierAccount(
            acts: acts.filter { $0.shares != Shares() }, payments: payments.filter { contract == nil || $0.contract == contract })
    }

    /// Returns the contract that is meant where none is named: the first with something to pay for the month, else that of the day.
    func contract(for month: Month?, on day: Day) -> MealContract {
        guard let month else { return terms.contract(on: day) }
        let owed: [MealContract] = terms.contracts.filter { account(of: $0.id).dues.open.contains { $0.month == month } }
        return owed.first { $0.overlaps(month) } ?? owed.first ?? terms.contract(on: month.first)
    }
}

extension Transaction {
    /// Returns the sums of all of a school's contracts together.
    func supplierAccount(of school: UUID) throws -> SupplierAccount { try SupplierAccounts(of: school, in: self).account(of: nil) }

    /// Counts the closed acts that are not paid in full. It reads the months' published sums instead of every sale.
    func unpaidActs(of school: UUID) throws -> Int {
        let all: SupplierAccounts = try SupplierAccounts(of: school, withOpenMonths: false, in: self)
        return all.terms.contracts.reduce(0) { count, contract in
            let account: SupplierAccount = all.account(of: contract.id)
            guard let last = account.acts.last?.month else { return count }
            let payments: [SupplierPayment] = account.payments.filter { ($0.month ?? last) <= last }
            return count + SupplierAccount(acts: account.acts, payments: payments).unpaid.count { $0.left > .zero }
        }
    }

    func supplierPayments(of school: UUID) throws -> [SupplierPayment] { try supplierPayments(under: SupplyTerms(of: school, in: self)) }

    /// Returns the payments, oldest first. One that was stored without its contract or sides gets those of its time.
    func supplierPayments(under terms: SupplyTerms) throws -> [SupplierPayment] {
        try supplierPayments(underEach: [terms])[terms.school] ?? []
    }

    fileprivate func supplierPayments(underEach all: [SupplyTerms]) throws -> [UUID: [SupplierPayment]] {
        let known: [UUID: SupplyTerms] = all.reduce(into: [:]) { $0[$1.school] = $1 }
        let rows: [(UUID, SupplierPayment?)] = try records(
            """
            select p.id, case p.target when 'supplier' then p.amount else -p.amount end as amount, p.paid_on, p.number, p.month,
                p.reverses, p.reason, o.fund, o.is_return, o.contract_id, o.payer, o.payee, o.made_at, o.is_advance,
                coalesce(o.month, o.paid_on) as about, p.school_id
            from supplier_payment p cross join lateral (select * from supplier_payment where id = coalesce(p.reverses, p.id) offset 0) o
            where p.school_id = any(\(all.map(\.school))) order by p.paid_on, p.made_at, p.reverses is not null, p.number
            """
        ) { row in
            let school: UUID = try row["school_id"]
            guard let terms = known[school] else { return (school, nil) }
            let agents: [String] = terms.separateHolders.compactMap(\.agent?.inn)
            let madeAt: Date = try row["made_at"]
            let named: UUID? = try row["contract_id"]
            let contract: MealContract = try terms.contracts.first { $0.id == named } ?? terms.contract(on: row["about"])
            let payer: SupplyParty? = try row["payer", as: JSON<SupplyParty>?.self]?.value ?? terms.payer(at: madeAt)
            let ofItsTime: SupplyParty? = terms.suppliers.filter { $0.contract == nil || $0.contract == contract.id }.party(at: madeAt)
            var fund: Fund? = try row["fund", as: String?.self].flatMap(Fund.init(rawValue:))
            // An agent may be entered, or cancelled, after he has paid.
            let agentSince: Day? = try terms.startOfAgent(in: Month(of: row["about"]))
            let dueFrom: MoneyHolder? = fund == .agent ? agentSince.map { terms.holder(on: $0) } ?? terms.itself : nil
            if fund == .accounts, let payer, agents.contains(payer.details.inn) { fund = .agent }
            if fund == .agent, agents.isEmpty || agentSince == nil { fund = .accounts }
            let payment: SupplierPayment = try SupplierPayment(
                id: row["id"], amount: row["amount"], paidOn: row["paid_on"], number: row["number"],
                month: row["month", as: Day?.self].map(Month.init(of:)), reverses: row["reverses"], reason: row["reason"], fund: fund,
                isReturn: row["is_return"], contract: contract.id, payer: payer,
                payee: row["payee", as: JSON<SupplyParty>?.self]?.value ?? ofItsTime ?? contract.versions.first?.party, dueFrom: dueFrom,
                isAdvance: row["is_advance"])
            return (school, payment)
        }
        return rows.reduce(into: [:]) { found, row in
            if let payment = row.1 { found[row.0, default: []].append(payment) }
        }
    }
}
