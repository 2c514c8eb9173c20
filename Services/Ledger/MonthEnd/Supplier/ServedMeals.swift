import Foundation
import Kernel
import Postgres

/// What an accounting month holds for the meals of some days, on all of which the school had one contract and one holder.
struct ServedMeals: Sendable {
    private struct Key: Hashable {
        let month: Day
        let since: Day
    }

    let month: Month
    /// The day of the last change of contract or holder before these meals.
    let since: Day
    let contract: UUID
    let isClosed: Bool
    /// Subsidies are told from the parents' money only at a school that has had another holder than itself.
    let shares: Shares

    /// Reads all of a school's months. Nothing is added to a closed one, so its sums are those of its closing.
    ///
    /// - Parameter withOpenMonths: false leaves out the months whose sales would have to be read.
    static func all(under terms: SupplyTerms, withOpenMonths: Bool = true, in tx: borrowing Transaction) throws -> [ServedMeals] {
        let school: UUID = terms.school
        let lastSummed: Day? = try tx.first(
            "select month from told_month where school_id = \(school) and is_closed order by month desc limit 1", as: Day.self)
        guard withOpenMonths || lastSummed != nil else { return [] }
        let budgets: CategoryBudgets = try CategoryBudgets(of: school, in: tx)
        let closed: [(Day, Bool)] = budgets.closedMonths
        let counted: Day = lastSummed.map { Month(of: $0).next.first } ?? SupplyTerms.beginning
        let changes: [Day] = terms.changes
        let open: SQL = withOpenMonths ? "union all (\(openSums(of: school, since: counted)))" : ""
        let rows: [(Key, Shares)] = try tx.records(
            """
            select month, coalesce((\(changes)::date[])[width_bucket(day, \(changes)::date[])], \(SupplyTerms.beginning)) as since,
                category_id, sum(amount)::bigint as amount, sum(budget)::bigint as budget, sum(subsidies)::bigint as subsidies,
                sum(cash)::bigint as cash
            from (\(closedSums(under: terms, before: counted)) \(open)) sums (month, day, category_id, amount, budget, subsidies, cash)
            group by 1, 2, 3
            """
        ) { row in
            let key: Key = try Key(month: row["month"], since: row["since"])
            var shares: Shares = try Shares(amount: row["amount"], budget: row["budget"], subsidies: row["subsidies"], cash: row["cash"])
            if let category = try row["category_id", as: UUID?.self] {
                shares.attribute(shares.budget, to: budgets.budget(of: category, in: Month(of: key.month)))
            }
            return (key, shares)
        }
        let signedAsOne: Set<Day> = Set(closed.filter(\.1).map(\.0))
        return Dictionary(rows) { $0 + $1 }.map { key, shares in
            ServedMeals(
                month: Month(of: key.month), since: key.since,
                contract: terms.contract(on: signedAsOne.contains(key.month) ? key.month : key.since).id,
                isClosed: closed.contains { $0.0 >= key.month }, shares: shares.held(by: terms.separateHolders.kind(on: key.since)))
        }
    }

    /// A closed month keeps its cash as one sum, which stands on its last day. What was sold before a change is taken out of it.
    private static func closedSums(under terms: SupplyTerms, before counted: Day) -> SQL {
        let school: UUID = terms.school
        let months: SQL = "c.school_id = \(school) and c.month < \(counted)"
        let lastDay: SQL = "(c.month + interval '1 month')::date - 1"
        let lines: SQL = """
            meal_line l where l.supplier_id = \(OrganisationAccount.supplier.id(of: school)) and l.month = c.month
                and l.made_at >= c.month - 2 and l.made_at < c.closed_at + interval '1 day'
            """
        let subsidies: SQL = """
            union all
            select c.month, s.key::date, null, 0, 0, s.value::bigint, 0
            from closed_month c, jsonb_each_text(coalesce(c.subsidies, \(MonthBooks.subsidiesByDay(among: lines)))) s where \(months)
            """
        let shares: SQL = CashShares.sumsByDay(where: "school_id = c.school_id and month = c.month")
        let nothing: SQL = ""
        return """
            select c.month, s.day, s."categoryID", s.amount, case when s."categoryID" is null then 0 else s.amount end, 0, 0
            from told_month c, jsonb_to_recordset(c.sums) s (day date, "categoryID" uuid, amount bigint) where \(months) and c.is_closed
            union all
            select c.month, sold.day, null, sold.cash, 0, 0, sold.cash from closed_month c cross join lateral (
                select \(lastDay), coalesce(c.cash, \(StaffAndCash.cashSum(where: "school_id = c.school_id and month = c.month")))
                union all
                select part.day, part.sign * earlier.cash from (
                    select day, \(CashSales.signedAmount) as cash from cash_movement
                    where school_id = c.school_id and month = c.month
                        and day < (select max(change) from unnest(\(terms.changes)::date[]) change where change <= \(lastDay))
                ) earlier, lateral (values (earlier.day, 1), (\(lastDay), -1)) part (day, sign)
            ) sold (day, cash) where \(months)
            union all
            select c.month, s.key::date, null, 0, 0, 0, s.value::bigint
            from closed_month c, jsonb_each_text(coalesce(c.cash_shares, \(shares))) s where \(months)
            \(terms.hasOutsideHolder ? subsidies : nothing)
            """
    }

    private static func openSums(of school: UUID, since counted: Day) -> SQL {
        """
        with line as materialized (
            select movement_id, kind, month, day, amount, budget, subsidised from meal_line
            where supplier_id = \(OrganisationAccount.supplier.id(of: school)) and month >= \(counted)
                and made_at >= \(SchoolZone.moscow.start(of: counted - 1))
        )
        select month, day, null::uuid, amount, 0, subsidised, 0 from line
        union all
        select month, day, null, 0, 0, 0, amount from cash_share where school_id = \(school) and month >= \(counted)
        union all
        select month, day, category_id, 0, amount, 0, 0 from budget_part
        where school_id = \(school) and month >= \(counted)
            and movement_id in (select movement_id from line where budget <> 0 or kind <> 'charge')
        union all
        select month, day, null, \(CashSales.signedAmount), 0, 0, \(CashSales.signedAmount) from cash_movement
        where school_id = \(school) and month >= \(counted)
        """
    }
}
