import Events
import Foundation
import Kernel
import Postgres

/// The sum of a report on free meals by budget. A part's percentages divide it, and any other part is its paying budget's.
struct BudgetShares: Sendable, Equatable {
    private var amounts: [MealBudget: Money] = [:]
    /// The percentages that have divided some of it.
    private(set) var percentages: Set<BudgetPercentages> = []

    var isDivided: Bool { !percentages.isEmpty }

    /// The budgets that take part, in their usual order.
    var budgets: [MealBudget] { MealBudget.allCases.filter { amounts[$0] != nil } }

    subscript(budget: MealBudget) -> Money { amounts[budget] ?? .zero }

    static func + (left: BudgetShares, right: BudgetShares) -> BudgetShares {
        BudgetShares(
            amounts: left.amounts.merging(right.amounts, uniquingKeysWith: +), percentages: left.percentages.union(right.percentages))
    }
}

extension BudgetShares {
    /// Divides a sum to the kopeck. The kopecks that are left go to the largest remainders, and of equal ones to the higher budget.
    init(dividing sum: Money, by percentages: BudgetPercentages) {
        let whole: Int64 = Int64(BudgetPercentages.whole)
        let exact: [(budget: MealBudget, share: Int64)] = zip(MealBudget.allCases, percentages.all).filter { $1 > 0 }
            .map { ($0, sum.absolute.kopecks * Int64($1)) }
        let left: Int64 = sum.absolute.kopecks - exact.reduce(0) { $0 + $1.share / whole }
        self.init(percentages: [percentages])
        for (place, one) in exact.sorted(by: { $0.share % whole > $1.share % whole }).enumerated() {
            let share: Money = Money(kopecks: one.share / whole + (place < left ? 1 : 0))
            amounts[one.budget] = sum < .zero ? -share : share
        }
    }

    /// Divides each school's months one by one and adds them up, in one statement.
    ///
    /// - Parameter entries: a subquery of `BudgetReport.entries` with the further columns `school_id` and `month`.
    static func bySchool(of entries: SQL, in tx: borrowing Transaction) throws -> [UUID: BudgetShares] {
        let found: [(UUID, BudgetShares)] = try tx.records(
            """
            select school_id, percentages::text, case when percentages = '{}' then budget end as payer, sum(amount)::bigint as amount
            from \(entries) entry group by school_id, month, entry.percentages, 3
            """
        ) { row in
            let school: UUID = try row["school_id"]
            let amount: Money = try row["amount"]
            if let percentages = try BudgetPercentages(stored: row["percentages"]) {
                return (school, BudgetShares(dividing: amount, by: percentages))
            }
            return try (school, BudgetShares(amounts: [MealBudget(stored: row["payer"]): amount]))
        }
        return Dictionary(found, uniquingKeysWith: +)
    }
}

extension BudgetPercentages {
    /// Reads the text of `budget_part.percentages`; nil for an empty array.
    init?(stored: String) {
        let all: [Int] = stored.split { !$0.isNumber }.compactMap { Int($0) }
        guard all.count == MealBudget.allCases.count else { return nil }
        self.init(federal: all[0], regional: all[1], municipal: all[2])
    }

    /// Returns the text for `budget_part.percentages`.
    static func stored(_ percentages: BudgetPercentages?) -> String {
        "{" + (percentages?.all ?? []).map(String.init).joined(separator: ",") + "}"
    }
}

extension MealBudget {
    /// Reads `budget_part.paying_budget`, whose constraint admits only these cases.
    init(stored: String) { self = MealBudget(rawValue: stored) ?? .municipal }
}
