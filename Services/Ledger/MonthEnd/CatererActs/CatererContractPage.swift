import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One contract's acts, payments and debt for the caterer's office, with the figures that the school's accountant sees (CT-6).
struct CatererContractPage: Page {
    struct Payment: Encodable, Sendable, Equatable {
        let title: String
        let words: String
        let amount: Money
        let amountText: String
    }

    static let template: String = "caterer/contract"
    /// The school's name.
    let title: String
    let section: String = CatererDebtsPage.section
    let back: String
    let term: String
    /// What the caterer is owed with the open months; negative after an advance.
    let debt: Money
    let debtTitle: String
    let debtText: String
    let unfinished: String?
    /// The acts, newest first, like `payments`.
    let acts: [SupplierPage.Row]
    let payments: [Payment]
    /// What he is owed or owes as a holder of the parents' money. It is no part of `debt`.
    let balances: [Payment]
    /// Their sums; nil unless a supplier has held the school's money.
    let balanceDebts: BalanceDebts?
    /// The reconciliation statement, for his accountant.
    let statement: String?
    /// The accounts' balances, for his accountant while he holds the parents' money.
    let accounts: String?
    let nothing: StateBlock

    private struct Reading: Sendable {
        let id: UUID
        let all: SupplierAccounts
        let contract: MealContract
        let balances: SupplierBalances
        let today: Day
        let isAccountant: Bool

        init(of caterer: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
            let linked: LinkedContract = try LinkedContract(for: visit, in: tx)
            id = linked.id
            all = try SupplierAccounts(of: linked.school, in: tx)
            today = try Directory.zone(of: linked.school, in: tx).day(of: visit.now)
            guard let named: MealContract = try all.terms.contract(linked.id) else { throw Problem.notFound }
            contract = named
            balances = try SupplierBalances(of: named, under: all.terms, today: today, in: tx)
            isAccountant = try visit.isAccountant(ofCaterer: caterer, in: tx)
        }
    }

    init(for visit: Visit, _ database: Database) async throws {
        let caterer: UUID = try visit.uuid("caterer")
        let read: Reading = try await database.read { try Reading(of: caterer, visit, in: $0) }
        let id: UUID = read.id
        let all: SupplierAccounts = read.all
        let account: SupplierAccount = all.account(of: id)
        title = all.terms.schoolName
        back = Routes.address("/ledger/caterers/{caterer}/acts", caterer)
        term = Self.term(of: read.contract, visit)
        debt = account.debt()
        debtTitle = debt < .zero ? visit.tr("Advance received") : visit.tr("Owed to you for meals")
        debtText = visit.money(debt.absolute)
        unfinished =
            account.acts.contains { !$0.isClosed } ? visit.tr("With months that are not closed: their acts may still change.") : nil
        acts = SupplierPage.acts(of: account, namingRemainder: true, visit) {
            Routes.address("/ledger/caterers/{caterer}/act", caterer, query: ["month": $0.iso, "contract-id": id])
        }
        payments = account.payments.reversed().map { payment in
            let object: String = visit.object(of: payment)
            return Payment(
                title: visit.title(of: payment),
                words: account.reversal(of: payment.id) == nil ? object : "\(object) · \(visit.tr("reversed by a later entry"))",
                amount: payment.amount, amountText: visit.money(payment.amount))
        }
        balanceDebts = all.terms.hasSupplierAsHolder ? BalanceDebts([read.balances], visit) : nil
        statement = read.isAccountant ? Routes.address("/ledger/caterers/{caterer}/statement", caterer, query: ["contract-id": id]) : nil
        let isHeld: Bool = HeldAccounts.areShown(to: caterer, under: id, all.terms, on: read.today)
        accounts = read.isAccountant && isHeld ? HeldAccountsPage.address(of: caterer, id) : nil
        func row(_ other: MoneyHolder, _ words: String, _ amount: Money) -> Payment {
            Payment(title: visit.name(of: other), words: words, amount: amount, amountText: visit.money(amount.absolute))
        }
        balances =
            read.balances.owedToHim.map { row($0.debtor, visit.tr("Owed to you"), $0.unpaid) }
            + read.balances.owedByHim.map { row($0.creditor, visit.tr("Owed by you"), -$0.unpaid) }
        nothing = .empty(visit.tr("No meals were served yet"), visit.tr("Each month's act appears here, with what is left to pay."))
    }

    /// Returns a contract's number and days.
    static func term(of contract: MealContract, _ visit: Visit) -> String {
        [contract.supplier?.contractTitle ?? "", SupplierPage.days(of: contract, visit)].filter { !$0.isEmpty }.joined(separator: " · ")
    }
}
