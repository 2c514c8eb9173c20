import Events
import Foundation
import Kernel
import Postgres

/// What an accounting month holds for the meals of some days, on all of which the school had one contract and one holder.
struct ServedMeals: Sendable {
    private struct Key: Hashable {
        let month: Day
        let since: Day
    }

    /// SQL for the school whose closed months are read: bound values for one school, columns for many.
    private struct Scope {
        let school: SQL
        let supplier: SQL
        /// The first month that is not read.
        let counted: SQL
        let changes: SQL
        /// The condition on which subsidies are read; nil if no school needs them.
        let needsSubsidies: SQL?
    }

    /// One of many schools, as the statement gets it.
    private struct Place: Codable, Sendable {
        let id: UUID
        let supplier: UUID
        let counted: Day
        let changes: [Day]
        let hasHolder: Bool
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
        let counted: Day = lastSummed.map { Month(of: $0).next.first } ?? SupplyTerms.beginning
        let always: SQL = "true"
        let scope: Scope = Scope(
            school: "\(school)", supplier: "\(OrganisationAccount.supplier.id(of: school))", counted: "\(counted)",
            changes: "\(terms.changes)::date[]", needsSubsidies: terms.hasOutsideHolder ? always : nil)
        let open: SQL = withOpenMonths ? "union all (\(openSums(of: school, since: counted)))" : ""
        let rows: [(Key, Shares)] = try tx.records(sums(in: scope, besides: open)) { try read($0) }
        return served(rows, under: terms, closed: try closings(of: [school], in: tx)[school] ?? [])
    }

    /// Reads all months of any number of schools from stored sums in three statements, with each school's last closed month.
    ///
    /// An open month's `shares` do not say which budget pays.
    static func summed(under all: [SupplyTerms], in tx: borrowing Transaction) throws -> [UUID: (last: Month?, served: [ServedMeals])] {
        let schools: [UUID] = all.map(\.school)
        let summed: [(UUID, Day)] = try tx.rows(
            "select school_id, max(month) from told_month where school_id = any(\(schools)) and is_closed group by school_id",
            as: UUID.self, Day.self)
        let lastMonths: [UUID: Month] = summed.reduce(into: [:]) { $0[$1.0] = Month(of: $1.1) }
        let closings: [UUID: [(Day, Bool)]] = try closings(of: schools, in: tx)
        let places: [Place] = all.map { terms in
            Place(
                id: terms.school, supplier: OrganisationAccount.supplier.id(of: terms.school),
                counted: lastMonths[terms.school]?.next.first ?? SupplyTerms.beginning, changes: terms.changes,
                hasHolder: terms.hasOutsideHolder)
        }
        let hasHolder: SQL = #"place."hasHolder""#
        let scope: Scope = Scope(
            school: "place.id", supplier: "place.supplier", counted: "place.counted", changes: "place.changes", needsSubsidies: hasHolder)
        let rows: [(UUID, (Key, Shares))] = try tx.records(
            """
            select place.id as school_id, own.*
            from jsonb_to_recordset(\(JSON(places))) place (id uuid, supplier uuid, counted date, changes date[], "hasHolder" boolean)
            cross join lateral (\(sums(in: scope, besides: SettledSums.ofOpenMonths))) own
            """
        ) { row in
            let school: UUID = try row["school_id"]
            return (school, try read(row))
        }
        let ofSchools: [UUID: [(Key, Shares)]] = rows.reduce(into: [:]) { $0[$1.0, default: []].append($1.1) }
        return all.reduce(into: [:]) { found, terms in
            let closed: [(Day, Bool)] = closings[terms.school] ?? []
            found[terms.school] = (lastMonths[terms.school], served(ofSchools[terms.school] ?? [], under: terms, closed: closed))
        }
    }

    /// Returns each school's closed months, each with whether it was signed as one act for all contracts.
    private static func closings(of schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: [(Day, Bool)]] {
        let rows: [(UUID, Day, Bool)] = try tx.rows(
            "select school_id, month, wording -> 'holders' is null from closed_month where school_id = any(\(schools)) order by month",
            as: UUID.self, Day.self, Bool.self)
        return rows.reduce(into: [:]) { $0[$1.0, default: []].append(($1.1, $1.2)) }
    }

    private static func sums(in scope: Scope, besides open: SQL) -> SQL {
        """
        select month, coalesce((\(scope.changes))[width_bucket(day, \(scope.changes))], \(SupplyTerms.beginning)) as since,
            source, sum(amount)::bigint as amount, sum(budget)::bigint as budget, sum(subsidies)::bigint as subsidies,
            sum(cash)::bigint as cash
        from (\(closedSums(in: scope)) \(open)) sums (month, day, source, amount, budget, subsidies, cash)
        group by 1, 2, 3
        """
    }

    private static func read(_ row: DatabaseRow) throws -> (Key, Shares) {
        let key: Key = try Key(month: row["month"], since: row["since"])
        var shares: Shares = try Shares(amount: row["amount"], budget: row["budget"], subsidies: row["subsidies"], cash: row["cash"])
        shares.attribute(shares.budget, to: try row["source", as: String?.self].map(MealBudget.init(stored:)))
        return (key, shares)
    }

    private static func served(_ rows: [(Key, Shares)], under terms: SupplyTerms, closed: [(Day, Bool)]) -> [ServedMeals] {
        let signedAsOne: Set<Day> = Set(closed.filter(\.1).map(\.0))
        return Dictionary(rows) { $0 + $1 }.map { key, shares in
            ServedMeals(
                month: Month(of: key.month), since: key.since,
                contract: terms.contract(on: signedAsOne.contains(key.month) ? key.month : key.since).id,
                isClosed: closed.contains { $0.0 >= key.month }, shares: shares.held(by: terms.separateHolders.kind(on: key.since)))
        }
    }

    /// A closed month keeps its cash as one sum, which stands on its last day. What was sold before a change is taken out of it.
    private static func closedSums(in scope: Scope) -> SQL {
        let months: SQL = "c.school_id = \(scope.school) and c.month < \(scope.counted)"
        let lastDay: SQL = "(c.month + interval '1 month')::date - 1"
        let lines: SQL = """
            meal_line l where l.supplier_id = \(scope.supplier) and l.month = c.month
                and l.made_at >= c.month - 2 and l.made_at < c.closed_at + interval '1 day'
            """
        let subsidies: SQL = """
            union all
            select c.month, s.key::date, null, 0, 0, s.value::bigint, 0
            from closed_month c, jsonb_each_text(coalesce(c.subsidies, \(MonthBooks.subsidiesByDay(among: lines)))) s where \(months)
            """
        let shares: SQL = CashShares.sumsByDay(where: "school_id = c.school_id and month = c.month")
        let budgets: SQL = MonthBooks.budgetsByDay(where: "school_id = c.school_id and month = c.month")
        let wanted: SQL = scope.needsSubsidies.map { "\(subsidies) and \($0)" } ?? ""
        return """
            select c.month, s.day, null::text, s.amount, 0, 0, 0
            from told_month c, jsonb_to_recordset(c.sums) s (day date, amount bigint) where \(months) and c.is_closed
            union all
            select c.month, s.day, s.paying_budget, 0, s.amount, 0, 0
            from closed_month c, jsonb_to_recordset(coalesce(c.budgets, \(budgets))) s (day date, paying_budget text, amount bigint)
            where \(months)
            union all
            select c.month, sold.day, null, sold.cash, 0, 0, sold.cash from closed_month c cross join lateral (
                select \(lastDay), coalesce(c.cash, \(StaffAndCash.cashSum(where: "school_id = c.school_id and month = c.month")))
                union all
                select part.day, part.sign * earlier.cash from (
                    select day, \(CashSales.signedAmount) as cash from cash_movement
                    where school_id = c.school_id and month = c.month
                        and day < (select max(change) from unnest(\(scope.changes)) change where change <= \(lastDay))
                ) earlier, lateral (values (earlier.day, 1), (\(lastDay), -1)) part (day, sign)
            ) sold (day, cash) where \(months)
            union all
            select c.month, s.key::date, null, 0, 0, 0, s.value::bigint
            from closed_month c, jsonb_each_text(coalesce(c.cash_shares, \(shares))) s where \(months)
            \(wanted)
            """
    }

    private static func openSums(of school: UUID, since counted: Day) -> SQL {
        """
        with line as materialized (
            select movement_id, kind, month, day, amount, budget, subsidised from meal_line
            where supplier_id = \(OrganisationAccount.supplier.id(of: school)) and month >= \(counted)
                and made_at >= \(SchoolZone.moscow.start(of: counted - 1))
        )
        select month, day, null::text, amount, 0, subsidised, 0 from line
        union all
        select month, day, null, 0, 0, 0, amount from cash_share where school_id = \(school) and month >= \(counted)
        union all
        select month, day, paying_budget, 0, amount, 0, 0 from budget_part
        where school_id = \(school) and month >= \(counted)
            and movement_id in (select movement_id from line where budget <> 0 or kind <> 'charge')
        union all
        select month, day, null, \(CashSales.signedAmount), 0, 0, \(CashSales.signedAmount) from cash_movement
        where school_id = \(school) and month >= \(counted)
        """
    }
}
