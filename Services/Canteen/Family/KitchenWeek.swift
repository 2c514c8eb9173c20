import Directory
import Foundation
import Kernel
import Postgres

/// When a school feeds its children in the week of a day, and until when its kitchen takes orders.
struct KitchenWeek: Sendable {
    var calendar: MealCalendar
    let rules: OrderRules
    /// The nearest days with a menu around the day.
    let neighbours: (before: Day?, after: Day?)

    /// Returns the week around a day for each of these schools, by school id.
    static func of(_ schools: [UUID], around day: Day, in transaction: borrowing Transaction) throws -> [UUID: KitchenWeek] {
        guard !schools.isEmpty else { return [:] }
        let rows = try transaction.records(
            """
            select school.id, \(MealCalendar.columns(from: day.monday, through: day.monday + 6)), \(MenuOfDay.neighbourColumns(of: day)),
                closes_at, is_day_before, is_uneaten_paid
            from unnest(\(schools)) as school (id) left join order_rules on order_rules.school_id = school.id
            """
        ) { row in
            let week = try KitchenWeek(
                calendar: MealCalendar(row: row), rules: OrderRules(row: row), neighbours: (row["day_before"], row["day_after"]))
            return (try row["id", as: UUID.self], week)
        }
        var weeks = Dictionary(rows, uniquingKeysWith: { first, _ in first })
        for school in schools { weeks[school]?.calendar.schoolDays = try Directory.schoolDays(of: school, in: transaction) }
        return weeks
    }
}
