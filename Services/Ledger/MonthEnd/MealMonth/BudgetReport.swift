import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The municipality's report on a month: what each category paid, from the books and without names (SM-7, SM-8).
struct BudgetReport: Sendable, Equatable {
    enum Grades: String, Sendable, CaseIterable {
        case primary = "1-4"
        case senior = "5-11"

        var text: String { rawValue.replacing("-", with: "–") }
    }

    /// What a category paid from one budget for one child and day in this month, under the same percentages.
    struct Entry: Sendable, Equatable {
        let account: UUID
        let category: UUID
        let budget: MealBudget
        let day: Day
        let grades: Grades
        let amount: Money
        /// The change in child-days: 1 for a new one, −1 where one of a closed month is taken back, else 0 (SM-4).
        let childDays: Int
    }

    struct Figures: Sendable, Equatable {
        let children: Int
        let childDays: Int
        let amount: Money

        init(_ entries: [Entry]) {
            children = Set(entries.map(\.account)).count
            childDays = entries.reduce(0) { $0 + $1.childDays }
            amount = entries.map(\.amount).total
        }

        /// The mean cost of a day, to the nearest kopeck. It is derived from the sum, and never multiplied back.
        var mean: Money? {
            guard childDays > 0, amount > .zero else { return nil }
            let (whole, rest) = amount.kopecks.quotientAndRemainder(dividingBy: Int64(childDays))
            return Money(kopecks: rest * 2 >= Int64(childDays) ? whole + 1 : whole)
        }
    }

    struct Row: Sendable, Equatable {
        let category: UUID
        /// The category's title; nil until the event of a new category has arrived.
        let named: MonthWording.Category?
        let budget: MealBudget
        let grades: Grades
        let figures: Figures

        fileprivate var order: (String, String, String, String) { (named?.title ?? "", category.text, grades.rawValue, budget.rawValue) }
    }

    let school: UUID
    let month: Month
    let closed: ClosedMealMonth?
    let wording: MonthWording
    let entries: [Entry]
    /// The total by budget, corrections included.
    let shares: BudgetShares

    /// The entries for the month's own days.
    var own: [Entry] { entries.filter { $0.day >= month.first } }
    /// The entries that correct days of closed months.
    var corrections: [Entry] { entries.filter { $0.day < month.first } }
    var total: Money { entries.map(\.amount).total }

    /// Groups entries into rows, ordered by the category's title, then by grades and by budget.
    func rows(of entries: [Entry]) -> [Row] {
        Dictionary(grouping: entries) { RowKey(category: $0.category, budget: $0.budget, grades: $0.grades) }.map { key, entries in
            Row(
                category: key.category, named: wording.categories.first { $0.id == key.category }, budget: key.budget, grades: key.grades,
                figures: Figures(entries))
        }.sorted { $0.order < $1.order }
    }

    private struct RowKey: Hashable {
        let category: UUID
        let budget: MealBudget
        let grades: Grades
    }
}

extension BudgetReport {
    init(of school: UUID, month: Month, in transaction: borrowing Transaction) throws {
        self.school = school
        self.month = month
        closed = try transaction.closedMealMonth(month, of: school)
        wording = try closed?.wording ?? MonthWording(of: school, in: transaction)
        entries = try transaction.records(
            """
            select * from \(Self.entries(of: "\(school)", in: month)) entry order by day, account_id, category_id, budget, amount
            """
        ) { row in
            try Entry(
                account: row["account_id"], category: row["category_id"], budget: MealBudget(stored: row["budget"]), day: row["day"],
                grades: row["is_primary", as: Bool.self] ? .primary : .senior, amount: row["amount"], childDays: row["child_days"])
        }
        let own: SQL = """
            (select \(school)::uuid as school_id, \(month.first)::date as month, * from \(Self.entries(of: "\(school)", in: month)) entry)
            """
        shares = try BudgetShares.bySchool(of: own, in: transaction)[school] ?? BudgetShares()
    }

    /// Returns a subquery of a school's entries, with the columns `account_id, category_id, budget, day, is_primary, amount, child_days`.
    ///
    /// The column `percentages` divides the entry. Of a day's entries that differ only in it, the first has the child-day.
    /// A correction that passes a day from one budget to another takes the child-day with it.
    static func entries(of school: SQL, in month: Month) -> SQL {
        """
        (select p.account_id, p.category_id, p.budget, p.day, p.grade <= 4 as is_primary, p.amount, p.percentages,
            case when p.place > 1 then 0
                else (coalesce(earlier.amount, 0) + p.of_day > 0)::int - (coalesce(earlier.amount, 0) > 0)::int end as child_days
        from (
            select account_id, category_id, paying_budget as budget, day, percentages, max(grade) as grade, sum(amount)::bigint as amount,
                sum(sum(amount)) over same_day as of_day, row_number() over same_day as place
            from budget_part where school_id = \(school) and month = \(month.first) group by 1, 2, 3, 4, 5 having sum(amount) <> 0
            window same_day as (partition by account_id, category_id, paying_budget, day)
        ) p
        left join lateral (
            select * from (
                select case when count(distinct e.paying_budget) filter (where e.month = \(month.first)) > 1
                        then sum(e.amount) filter (where e.month < \(month.first) and e.paying_budget = p.budget)
                        else sum(e.amount) filter (where e.month < \(month.first)) end as amount
                from budget_part e where e.account_id = p.account_id and e.day = p.day and e.category_id = p.category_id offset 0
            ) corrected where p.day < \(month.first) offset 0
        ) earlier on true)
        """
    }
}
