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

    /// What a category paid for one child and day in this month.
    struct Entry: Sendable, Equatable {
        let account: UUID
        let category: UUID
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
        /// The category's title and budget; nil until the event of a new category has arrived.
        let named: MonthWording.Category?
        let grades: Grades
        let figures: Figures
    }

    let school: UUID
    let month: Month
    let closed: ClosedMealMonth?
    let wording: MonthWording
    let entries: [Entry]

    /// The entries for the month's own days.
    var own: [Entry] { entries.filter { $0.day >= month.first } }
    /// The entries that correct days of closed months.
    var corrections: [Entry] { entries.filter { $0.day < month.first } }
    var total: Money { entries.map(\.amount).total }

    /// Groups entries into rows, ordered by the category's title and then by grades.
    func rows(of entries: [Entry]) -> [Row] {
        Dictionary(grouping: entries, by: \.category).flatMap { category, entries in
            Dictionary(grouping: entries, by: \.grades).map { grades, entries in
                Row(category: category, named: wording.categories.first { $0.id == category }, grades: grades, figures: Figures(entries))
            }
        }.sorted {
            ($0.named?.title ?? "", $0.category.text, $0.grades.rawValue) < ($1.named?.title ?? "", $1.category.text, $1.grades.rawValue)
        }
    }

    /// What each budget paid, corrections included.
    var budgets: [(budget: MealBudget, amount: Money)] {
        let rows = rows(of: entries)
        return MealBudget.allCases.compactMap { budget in
            let own = rows.filter { $0.named?.budget == budget }
            return own.isEmpty ? nil : (budget, own.map(\.figures.amount).total)
        }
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
            select account_id, category_id, day, is_primary, amount, child_days from \(Self.entries(of: "\(school)", in: month)) entry
            order by day, account_id, category_id
            """
        ) { row in
            try Entry(
                account: row["account_id"], category: row["category_id"], day: row["day"],
                grades: row["is_primary", as: Bool.self] ? .primary : .senior, amount: row["amount"], childDays: row["child_days"])
        }
    }

    /// Returns a subquery of a school's entries, with the columns `account_id, category_id, day, is_primary, amount, child_days`.
    static func entries(of school: SQL, in month: Month) -> SQL {
        """
        (select p.account_id, p.category_id, p.day, p.grade <= 4 as is_primary, p.amount,
            (earlier.amount + p.amount > 0)::int - (earlier.amount > 0)::int as child_days
        from (
            select account_id, category_id, day, max(grade) as grade, sum(amount)::bigint as amount from budget_part
            where school_id = \(school) and month = \(month.first) group by account_id, category_id, day having sum(amount) <> 0
        ) p
        cross join lateral (
            select case when p.day < \(month.first) then (
                select coalesce(sum(e.amount), 0)::bigint from budget_part e
                where e.account_id = p.account_id and e.day = p.day and e.category_id = p.category_id and e.month < \(month.first))
            else 0 end as amount
        ) earlier)
        """
    }
}
