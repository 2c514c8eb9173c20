import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a contract's supplier is owed and owes as a holder of a school's parents' money. It is no part of the debt for meals.
struct SupplierBalances: Sendable {
    /// The sum of the claims between two holders, as `supply_contract.claims` stores it.
    private struct StoredClaim: Codable, Sendable {
        let debtor: MoneyHolder
        let creditor: MoneyHolder
        let amount: Money
    }

    /// How old stored claims may be before they are counted again.
    private static let life: TimeInterval = 600

    let owedToHim: [HolderDebt]
    let owedByHim: [HolderDebt]

    var owed: Money { owedToHim.map(\.unpaid).total }
    var owing: Money { owedByHim.map(\.unpaid).total }
    var isEmpty: Bool { owedToHim.isEmpty && owedByHim.isEmpty }

    /// Of several contracts of one supplier and caterer, the last has the debts, so that no sum counts them twice.
    init(of contract: MealContract, under terms: SupplyTerms, among debts: [HolderDebt]) {
        let inn: String? = contract.supplier?.details.inn
        let last: MealContract? = terms.contracts.last { $0.supplier?.details.inn == inn && $0.enteredCaterer == contract.enteredCaterer }
        let open: [HolderDebt] = terms.hasSupplierAsHolder && last?.id == contract.id ? debts.filter { $0.unpaid > .zero } : []
        owedToHim = open.filter { $0.creditor.supplies(contract, at: terms.school) }
        owedByHim = open.filter { $0.debtor.supplies(contract, at: terms.school) }
    }

    /// Reads them from the books, as they stand on the school's `today` or stood at an earlier month's `end`.
    init(of contract: MealContract, under terms: SupplyTerms, today: Day, end: Day? = nil, in tx: borrowing Transaction) throws {
        var debts: [HolderDebt] = []
        if terms.hasSupplierAsHolder {
            let claims: [HolderClaim] = try HolderClaims(terms: terms, today: today).all(in: tx).filter { $0.day <= end ?? $0.day }
            debts = try HolderDebt.all(claims, HolderOrder.all(of: terms.school, in: tx).filter { $0.day <= end ?? $0.day })
        }
        self.init(of: contract, under: terms, among: debts)
    }

    /// Returns those of each contract of any number of schools, from stored claims and present orders, in two statements at most.
    static func stored(under all: [SupplyTerms], in tx: borrowing Transaction) throws -> [UUID: SupplierBalances] {
        let held: [SupplyTerms] = all.filter(\.hasSupplierAsHolder)
        guard !held.isEmpty else { return [:] }
        let rows: [(UUID, JSON<[StoredClaim]>)] = try tx.rows(
            "select id, claims from supply_contract where school_id = any(\(held.map(\.school))) and claims is not null",
            as: UUID.self, JSON<[StoredClaim]>.self)
        let stored: [UUID: [StoredClaim]] = rows.reduce(into: [:]) { $0[$1.0] = $1.1.value }
        let orders: [HolderOrder] = try HolderOrder.all(ofEach: held.map(\.school), in: tx)
        var found: [UUID: SupplierBalances] = [:]
        for terms in held {
            let own: [HolderOrder] = orders.filter { $0.debtor.school == terms.school || $0.creditor.school == terms.school }
            for contract in terms.contracts {
                guard let sums: [StoredClaim] = stored[contract.id] else { continue }
                let claims: [HolderClaim] = sums.map {
                    HolderClaim(debtor: $0.debtor, creditor: $0.creditor, day: SupplyTerms.beginning, ground: .handover, amount: $0.amount)
                }
                found[contract.id] = SupplierBalances(of: contract, under: terms, among: HolderDebt.all(claims, own))
            }
        }
        return found
    }

    /// Returns the schools whose stored claims a caterer reads, and which are due for a count.
    static func dueSchools(at now: Date, _ database: Database) async throws -> Set<UUID> {
        let schools: [UUID] = try await database.read { tx in
            try tx.rows(
                """
                select c.school_id from supply_contract c
                where c.caterer_id is not null and not c.is_cancelled and coalesce(c.claims_counted_at <= \(now - life), true)
                    and exists (select from money_holder h where h.school_id = c.school_id and h.kind = 'supplier')
                """, as: UUID.self)
        }
        return Set(schools)
    }

    /// Counts a school's claims and stores them with its contracts. It holds no lock while it counts, so call it after a commit.
    static func store(of school: UUID, at now: Date, _ database: Database) async throws {
        let counted: [(UUID, [StoredClaim])] = try await database.read { tx in
            let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
            guard terms.hasSupplierAsHolder else { return [] }
            let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
            let sums: [StoredClaim] = try HolderDebt.all(HolderClaims(terms: terms, today: today).all(in: tx), []).map {
                StoredClaim(debtor: $0.debtor, creditor: $0.creditor, amount: $0.unpaid)
            }
            return terms.contracts.map { contract in
                (contract.id, sums.filter { $0.debtor.supplies(contract, at: school) || $0.creditor.supplies(contract, at: school) })
            }
        }
        for (contract, claims) in counted {
            try await database.transaction { tx in
                _ = try tx.execute(
                    "update supply_contract set claims = \(JSON(claims)), claims_counted_at = \(now) where id = \(contract)")
            }
        }
    }

    /// Returns a sentence for each debt, for the reconciliation statement.
    func sentences(on day: Day, _ visit: Visit) -> [String] {
        (owedToHim + owedByHim).map { debt in
            visit.tr(
                "On %@ there is a debt of %@ for the parents' balances, apart from acts. Debtor: %@. Creditor: %@.", day.dotted,
                visit.money(debt.unpaid), visit.name(of: debt.debtor), visit.name(of: debt.creditor))
        }
    }
}

extension MoneyHolder {
    fileprivate func supplies(_ contract: MealContract, at place: UUID) -> Bool {
        school == place && organisation == contract.supplier?.details.inn
    }
}
