import Events
import Foundation
import Kernel
import Postgres

/// What a school's books hold for meals, by accounting month: the lines of its supplier's account.
struct MonthBooks: Sendable {
    let school: UUID
    let supplier: UUID
    let zone: SchoolZone

    static let columns: SQL = "school_id, supplier_id, time_zone"

    /// Returns a school's books; nil if it has none yet.
    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> MonthBooks? {
        try transaction.record("select \(columns) from school_books where school_id = \(school)", as: MonthBooks.self)
    }

    /// The months to which something was added since a moment, oldest first.
    func months(changedSince moment: Date, in transaction: borrowing Transaction) throws -> [Month] {
        try transaction.rows(
            "select distinct month from meal_line where supplier_id = \(supplier) and made_at >= \(moment) order by 1", as: Day.self
        ).map(Month.init(of:))
    }

    /// Returns what each payer was booked for each day; zero for a day whose movements cancel each other.
    ///
    /// - Parameter until: counts only movements made before this time; nil counts all.
    func sums(of month: Month, until: Date? = nil, in transaction: borrowing Transaction) throws -> [MealMonthSum] {
        try transaction.records(
            """
            with line as materialized (
                select l.movement_id as id, l.day, l.amount as moved from \(Transaction.monthOfMeals(month, of: school))
                    and (\(until)::timestamptz is null or l.made_at < \(until))
            ), part as (
                select day, category_id, amount from budget_part
                where school_id = \(school) and month = \(month.first) and movement_id in (select id from line)
            )
            select day, category_id, sum(amount)::bigint as amount from (\(Self.paid)) paid
            group by day, category_id order by day, category_id
            """
        ) { try MealMonthSum(day: $0["day"], categoryID: $0["category_id"], amount: $0["amount"]) }
    }

    /// Returns a month's sums until the end of a period, from its sums until the period's beginning. It reads only that period's lines.
    func sums(
        of month: Month, adding period: Range<Date>, to earlier: [MealMonthSum], in transaction: borrowing Transaction
    ) throws -> [MealMonthSum] {
        try transaction.records(
            """
            with line as materialized (
                select l.movement_id as id, l.day, l.amount as moved from \(Transaction.monthOfMeals(month, of: school))
                    and l.made_at >= \(period.lowerBound) and l.made_at < \(period.upperBound)
            ), part as (
                select p.day, p.category_id, p.amount from (select distinct id from line) movement
                cross join lateral (select * from budget_part where movement_id = movement.id offset 0) p
                where p.school_id = \(school) and p.month = \(month.first)
            )
            select day, category_id, sum(amount)::bigint as amount from (
                \(Self.paid)
                union all select * from unnest(
                    \(earlier.map(\.day))::date[], \(earlier.map(\.categoryID))::uuid[], \(earlier.map(\.amount))::bigint[])
            ) paid group by day, category_id order by day, category_id
            """
        ) { try MealMonthSum(day: $0["day"], categoryID: $0["category_id"], amount: $0["amount"]) }
    }

    /// What each payer paid for the rows `line`, of which budgets paid the rows `part`.
    private static let paid: SQL = """
        select day, category_id, amount from part
        union all select day, null, -amount from part
        union all select day, null, moved from line
        """

    /// What the accounts of the school's pupils held before and after a month, and what was paid in and moved (SM-6).
    ///
    /// An account belongs to the school that had it at the month's end.
    func accounts(in month: Month, _ transaction: borrowing Transaction) throws -> [MealMonthAccount] {
        let start = zone.start(of: month.first)
        let end = zone.start(of: month.next.first)
        return try transaction.records(
            """
            select m.person_id, since.paid_in, m.balance - since.later as balance,
                m.balance - since.whole as opening, since.transferred
            from \(EarlierAccounts.of(school, at: end)) m
            cross join lateral (
                select coalesce(sum(moved) filter (where made_at < \(end) and kind in ('topUp', 'return')), 0)::bigint as paid_in,
                    coalesce(sum(moved) filter (where made_at >= \(end)), 0)::bigint as later,
                    coalesce(sum(moved), 0)::bigint as whole,
                    coalesce(sum(moved) filter (where made_at < \(end) and kind in ('familyTransfer', 'payout')), 0)::bigint
                        as transferred
                from (
                    select moved, made_at, kind from account_line
                    where line_of = m.id and position > (select \(EarlierPlace.ofLines(of: "m.id", before: start)))
                    offset 0
                ) line where made_at >= \(start)
            ) since
            where not m.is_staff order by m.person_id
            """
        ) { row in
            try MealMonthAccount(
                personID: row["person_id"], paidIn: row["paid_in"], balance: row["balance"], opening: row["opening"],
                transferred: row["transferred"])
        }
    }

    /// Returns SQL for a JSON object of what subsidies paid for each day, among these rows `l` of `meal_line`.
    static func subsidiesByDay(among lines: SQL) -> SQL {
        """
        (select coalesce(jsonb_object_agg(day, amount), '{}')
        from (select l.day, sum(l.subsidised) as amount from \(lines) and l.subsidised <> 0 group by l.day) paid)
        """
    }

    /// Returns SQL for a JSON list of what each budget paid for each day, among the rows of `budget_part` that meet a condition.
    static func budgetsByDay(where condition: SQL) -> SQL {
        """
        (select coalesce(jsonb_agg(paid), '[]')
        from (select day, paying_budget, sum(amount) as amount from budget_part where \(condition) group by 1, 2) paid)
        """
    }

    /// The last month that is closed.
    func lastClosed(in transaction: borrowing Transaction) throws -> Month? {
        try transaction.first("select month from closed_month where school_id = \(school) order by month desc limit 1", as: Day.self)
            .map(Month.init(of:))
    }
}

extension MonthBooks: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            school: row["school_id"], supplier: row["supplier_id"], zone: SchoolZone(row["time_zone", as: String.self]) ?? .moscow)
    }
}

extension Transaction {
    /// The rows of `meal_line`, as `l`, that stand in a school's accounting month.
    static func monthOfMeals(_ month: Month, of school: UUID) -> SQL {
        // The moment only lets the index find them: it lies before the month's beginning in every zone.
        """
        meal_line l where l.supplier_id = \(OrganisationAccount.supplier.id(of: school)) and l.month = \(month.first)
            and l.made_at >= \(SchoolZone.moscow.start(of: month.first - 1))
        """
    }
}
