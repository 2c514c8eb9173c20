import Events
import Foundation
import Kernel
import Postgres

/// The sum of a report on free meals by budget. A rate's percentages divide its sum, and any other sum is its paying budget's.
struct BudgetShares: Sendable, Equatable {
    private var amounts: [MealBudget: Money] = [:]
    /// Whether percentages have divided any of it.
    private(set) var isDivided: Bool = false

    /// The budgets that take part, in their usual order.
    var budgets: [MealBudget] { MealBudget.allCases.filter { amounts[$0] != nil } }

    subscript(budget: MealBudget) -> Money { amounts[budget] ?? .zero }

    static func + (left: BudgetShares, right: BudgetShares) -> BudgetShares {
        BudgetShares(amounts: left.amounts.merging(right.amounts, uniquingKeysWith: +), isDivided: left.isDivided || right.isDivided)
    }
}

extension BudgetShares {
    /// Divides a sum to the kopeck. The kopecks that are left go to the largest remainders, and of equal ones to the higher budget.
    init(dividing sum: Money, by percentages: BudgetPercentages) {
        let whole: Int64 = Int64(BudgetPercentages.whole)
        let exact: [(budget: MealBudget, share: Int64)] = zip(MealBudget.allCases, percentages.all).filter { $1 > 0 }
            .map { ($0, sum.absolute.kopecks * Int64($1)) }
        let left: Int64 = sum.absolute.kopecks - exact.reduce(0) { $0 + $1.share / whole }
        self.init(isDivided: true)
        for (place, one) in exact.sorted(by: { $0.share % whole > $1.share % whole }).enumerated() {
            let share: Money = Money(kopecks: one.share / whole + (place < left ? 1 : 0))
            amounts[one.budget] = sum < .zero ? -share : share
        }
    }

    /// Divides each school's months one by one and adds them up, in one statement. A closed month keeps the percentages of its closing.
    ///
    /// - Parameter entries: a subquery of `BudgetReport.entries` with the further columns `school_id` and `month`.
    static func bySchool(of entries: SQL, in tx: borrowing Transaction) throws -> [UUID: BudgetShares] {
        let found: [(UUID, BudgetShares)] = try tx.records(
            """
            select school_id, percentages, case when percentages is null then budget end as payer, sum(amount)::bigint as amount
            from (
                select paid.school_id, paid.month, paid.budget, paid.amount, terms_on(
                    case when closed.wording is null then (select rates from meal_category where id = paid.category_id)
                    else (
                        select rates from jsonb_to_recordset(closed.wording -> 'categories') kept (id uuid, rates jsonb)
                        where id = paid.category_id) end, paid.day) -> 'percentages' as percentages
                from (
                    select school_id, month, category_id, budget, day, divided_in, sum(amount) as amount from \(entries) entry
                    group by 1, 2, 3, 4, 5, 6
                ) paid
                left join lateral (
                    select wording from closed_month where school_id = paid.school_id and month >= paid.divided_in order by month limit 1
                ) closed on true
                offset 0
            ) rated group by school_id, month, 2, 3
            """
        ) { row in
            let school: UUID = try row["school_id"]
            let amount: Money = try row["amount"]
            if let percentages = try row["percentages", as: JSON<BudgetPercentages>?.self] {
                return (school, BudgetShares(dividing: amount, by: percentages.value))
            }
            return try (school, BudgetShares(amounts: [MealBudget(stored: row["payer"]): amount]))
        }
        return Dictionary(found, uniquingKeysWith: +)
    }
}

extension MealBudget {
    /// Reads `budget_part.paying_budget`, whose constraint admits only these cases.
    init(stored: String) { self = MealBudget(rawValue: stored) ?? .municipal }
}
