import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The entries of the schools' reports that make up one figure of a municipality's month.
///
/// A meal, and each later correction of it, belongs to the municipality that had the school on the meal's day.
struct TownFigure: Sendable {
    enum Part: String, Sendable, CaseIterable {
        /// The meals that were booked in their own month.
        case own
        case corrections
    }

    let town: UUID
    let months: ClosedRange<Month>
    /// Nil for all schools.
    var school: UUID?
    /// Nil for both parts.
    var part: Part?
    /// The paying budget; nil for all.
    var budget: MealBudget?
    /// The grades of a row of the report; nil for all rows.
    var grades: BudgetReport.Grades?
    /// The title of that row, as in `TownMonth.Subject`. It counts only together with `grades`.
    var title: String?
    /// The budget whose share of the entries is meant, where percentages divide them. It selects no entries.
    var share: MealBudget?

    var days: ClosedRange<Day> { months.lowerBound.first...months.upperBound.last }

    /// Lets the transaction's statements run longer if they read several months.
    func allowTime(in tx: borrowing Transaction) throws {
        if months.all.count > 1 { try tx.setStatementTimeout(.seconds(30 * months.all.count)) }
    }

    /// A subquery with the columns of `BudgetReport.entries`, and `school_id`, `month` (of the report) and `title`.
    var entries: SQL {
        var all: SQL = entries(in: months.lowerBound)
        for month in months.all.dropFirst() { all = "\(all) union all \(entries(in: month))" }
        var condition: SQL = "true"
        if let part { condition = part == .own ? "day >= month" : "day < month" }
        if let budget { condition = "\(condition) and budget = \(budget.rawValue)" }
        if let grades { condition = "\(condition) and is_primary = \(grades == .primary) and title is not distinct from \(title)::text" }
        return "(select * from (\(all)) entry where \(condition))"
    }

    /// A closed month has the titles that were stored at its closing. Only the titles that the municipality has entered are selected.
    private func entries(in month: Month) -> SQL {
        let chosen: SQL = school.map { "placed.school_id = \($0)" } ?? "true"
        return """
            select s.school_id, \(month.first)::date as month, s.titles ->> e.category_id::text as title, e.*
            from (
                select placed.*, (
                    select jsonb_object_agg(c.id, c.title) from jsonb_to_recordset(coalesce(
                        (select wording -> 'categories' from closed_month
                        where school_id = placed.school_id and month >= \(month.first) order by month limit 1),
                        (select jsonb_agg(jsonb_build_object('id', id, 'title', title)) from meal_category
                        where school_id = placed.school_id)
                    )) as c (id uuid, title text)
                    where c.title in (select title from town_category_title where municipality_id = \(town))) as titles
                from \(Directory.placements(inMunicipality: town)) placed where placed.from_on <= \(month.last) and \(chosen) offset 0
            ) s
            cross join lateral \(BudgetReport.entries(of: "s.school_id", in: month)) e
            where e.day between s.from_on and s.until_on
            """
    }
}

extension ClosedRange<Month> {
    var all: [Month] { Array(sequence(first: lowerBound) { $0 < upperBound ? $0.next : nil }) }
}

extension BudgetReport.Figures {
    /// Reads the columns `children`, `child_days` and `amount`.
    init(_ row: borrowing DatabaseRow) throws {
        children = try row["children"]
        childDays = try row["child_days"]
        amount = try row["amount"]
    }
}
