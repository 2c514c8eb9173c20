import Foundation
import Kernel
import Postgres

/// A school's months of meals that are over and not closed.
struct MonthsToClose {
    let school: UUID
    /// The months, oldest first. Each has a booked meal, a cash sale or a right to compensation at home.
    let months: [Month]

    /// Until a school's first closing, compensation counts from its first cash sale or from last month, as earlier months may be left out.
    init(of school: UUID, before current: Month, in tx: borrowing Transaction) throws {
        self.school = school
        months = try tx.rows(
            """
            select month from told_month where school_id = \(school) and month < \(current.first) and not is_closed
            union
            select began::date from generate_series(
                coalesce(
                    (select max(month) from closed_month where school_id = \(school)) + interval '1 month',
                    least((select min(month) from cash_movement where school_id = \(school)), \(current.previous.first)::date)::timestamp),
                \(current.previous.first)::date::timestamp, interval '1 month') began
            where exists (select from cash_movement where school_id = \(school) and month = began::date offset 0)
                or exists (
                    select from meal_category c
                    cross join lateral (select valid_from, valid_until, ended from meal_entitlement where category_id = c.id offset 0) e
                    where c.school_id = \(school) and c.kind = 'home' and not c.ended and not e.ended
                        and e.valid_from < began + interval '1 month' and least(e.valid_until, c.valid_until, began::date) = began::date
                        and exists (select from jsonb_to_recordset(c.rates) r ("from" date) where r."from" < began + interval '1 month'))
            order by 1
            """, as: Day.self
        ).map(Month.init(of:))
    }
}
