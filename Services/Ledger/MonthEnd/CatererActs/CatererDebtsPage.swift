import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The sums of a caterer's debts of the parents' balances, as his overview and a school's page show them.
struct BalanceDebts: Encodable, Sendable, Equatable {
    let owed: Money
    let owedText: String
    let owing: Money
    let owingText: String

    init(_ all: [SupplierBalances], _ visit: Visit) {
        owed = all.map(\.owed).total
        owedText = visit.money(owed)
        owing = all.map(\.owing).total
        owingText = visit.money(owing)
    }
}

/// What each school owes a caterer, or has paid him ahead (CT-6). It reads stored sums of all schools together (CT-8).
struct CatererDebtsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let schoolName: String
        /// The contract's number and days.
        let term: String
        let address: String
        /// Up to which month the school's acts are closed, in words.
        let closed: String
        /// What he is owed; zero if he was paid ahead.
        let debt: Money
        let debtText: String
        let ahead: Money
        let aheadText: String
        /// What he is owed and owes of the parents' balances; nil for nothing.
        let balancesOwedText: String?
        let balancesOwingText: String?
        /// The page of the accounts' balances, for his accountant while he holds the parents' money.
        let accounts: String?
    }

    static let section: String = "caterer-acts"
    static let template: String = "caterer/debts"
    let title: String
    let section: String = Self.section
    let catererName: String
    let rows: [Row]
    let debt: Money
    let debtText: String
    let ahead: Money
    let aheadText: String
    let unfinished: String?
    /// Nil unless a supplier has held the parents' money at one of the schools.
    let balances: BalanceDebts?
    let nothing: StateBlock
}

extension CatererDebtsPage {
    private struct Reading: Sendable {
        let name: String
        let terms: [SupplyTerms]
        let debts: [UUID: ContractDebt]
        let balances: [UUID: SupplierBalances]
        let zones: [UUID: SchoolZone]
        let isAccountant: Bool
        /// The names of the schools that have removed his admission. They are read only if no link counts.
        let unadmitting: [String]

        init(of caterer: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
            name = try Directory.school(caterer, in: tx)?.name ?? ""
            terms = try SupplyTerms.all(ofCaterer: caterer, in: tx)
            debts = try SupplierAccounts.debts(under: terms, in: tx)
            balances = try SupplierBalances.stored(under: terms, in: tx)
            zones = try Directory.schools(terms.map(\.school), in: tx).reduce(into: [:]) { $0[$1.id] = $1.zone }
            isAccountant = try visit.isAccountant(ofCaterer: caterer, in: tx)
            unadmitting = terms.isEmpty ? try SupplyTerms.all(ofCaterer: caterer, withLapsedLinks: true, in: tx).map(\.schoolName) : []
        }
    }

    init(for visit: Visit, _ database: Database) async throws {
        let caterer: UUID = try visit.uuid("caterer")
        let read: Reading = try await database.read { try Reading(of: caterer, visit, in: $0) }
        rows = read.terms.flatMap { terms -> [Row] in
            let today: Day = read.zones[terms.school]?.day(of: visit.now) ?? visit.today
            return terms.contracts.reversed().filter { $0.caterer == caterer }.compactMap { contract -> Row? in
                let isShown: Bool = read.isAccountant && HeldAccounts.areShown(to: caterer, under: contract.id, terms, on: today)
                return read.debts[contract.id].map {
                    Row(contract, at: terms.schoolName, $0, read.balances[contract.id], caterer: caterer, isHeld: isShown, visit)
                }
            }
        }
        title = visit.tr("Acts and debts")
        catererName = read.name
        debt = rows.map(\.debt).total
        debtText = visit.money(debt)
        ahead = rows.map(\.ahead).total
        aheadText = visit.money(ahead)
        let isFinal: Bool = rows.allSatisfy { read.debts[$0.id]?.isFinal == true }
        unfinished = isFinal ? nil : visit.tr("With months that are not closed: their acts may still change.")
        let isHolder: Bool = read.terms.contains { $0.hasSupplierAsHolder }
        balances = isHolder ? BalanceDebts(rows.compactMap { read.balances[$0.id] }, visit) : nil
        nothing =
            read.unadmitting.isEmpty
            ? .empty(visit.tr("No contract is linked to you"), visit.tr("A school's acts appear when its director links the contract."))
            : .empty(
                visit.tr("A school has removed your admission (%@)", read.unadmitting.joined(separator: ", ")),
                visit.tr("Its acts appear again when its director restores the admission."))
    }
}

extension CatererDebtsPage.Row {
    fileprivate init(
        _ contract: MealContract, at school: String, _ owed: ContractDebt, _ balances: SupplierBalances?, caterer: UUID, isHeld: Bool,
        _ visit: Visit
    ) {
        id = contract.id
        schoolName = school
        term = CatererContractPage.term(of: contract, visit)
        address = Routes.address("/ledger/caterers/{caterer}/contract", caterer, query: ["contract-id": contract.id])
        closed = owed.lastClosed.map { visit.tr("last closed month: %@", visit.monthWithYear($0)) } ?? visit.tr("no month is closed")
        debt = max(owed.amount, .zero)
        debtText = visit.money(debt)
        ahead = max(-owed.amount, .zero)
        aheadText = visit.money(ahead)
        balancesOwedText = balances.flatMap { $0.owed > .zero ? visit.money($0.owed) : nil }
        balancesOwingText = balances.flatMap { $0.owing > .zero ? visit.money($0.owing) : nil }
        accounts = isHeld ? HeldAccountsPage.address(of: caterer, contract.id) : nil
    }
}
