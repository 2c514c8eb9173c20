import Foundation
import Kernel
import Postgres

/// On which days a school feeds its children.
struct MealCalendar: Sendable, Equatable {
    struct Break: Sendable, Equatable {
        let first: Day
        let last: Day
    }

    /// What the kitchen said: holidays, quarantine, moved days off.
    var breaks: [Break] = []
    /// Days that have a menu, whatever else is said of them.
    var served: Set<Day> = []

    /// Days off of the Labour Code, article 112; those that are moved in a year the kitchen says.
    private static let holidays: Set<String> = Set((1...8).map { "01-0\($0)" } + ["02-23", "03-08", "05-01", "05-09", "06-12", "11-04"])

    func hasMeals(_ day: Day) -> Bool {
        if served.contains(day) { return true }
        return day.weekday <= 5 && day.month != 7 && day.month != 8 && !Self.holidays.contains(String(day.iso.suffix(5)))
            && !breaks.contains { $0.first <= day && day <= $0.last }
    }

    static func of(_ school: UUID, from first: Day, through last: Day, in transaction: borrowing Transaction) throws -> MealCalendar {
        let breaks = try transaction.records(
            "select from_on, until_on from meal_break where school_id = \(school) and until_on >= \(first) and from_on <= \(last) order by from_on"
        ) { row in
            try Break(first: row["from_on"], last: row["until_on"])
        }
        let days = try transaction.rows(
            "select day from menu where school_id = \(school) and day between \(first) and \(last)", as: Day.self)
        return MealCalendar(breaks: breaks, served: Set(days))
    }

    static func add(_ new: Break, for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into meal_break (school_id, from_on, until_on, set_by, set_at) values (\(school), \(new.first), \(new.last), \(person), \(now))
            on conflict (school_id, from_on) do update set until_on = excluded.until_on, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }

    static func end(from day: Day, for school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from meal_break where school_id = \(school) and from_on = \(day)")
    }
}
