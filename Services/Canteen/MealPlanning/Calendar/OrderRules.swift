import Directory
import Foundation
import Kernel
import Postgres

/// Until when a day's meals can be ordered and cancelled: then the kitchen begins to cook.
struct OrderRules: Sendable, Equatable {
    let closesAt: TimeOfDay
    /// Whether `closesAt` falls on the weekday before the meal instead of on the meal's own day.
    let isDayBefore: Bool
    /// Whether a meal that was cooked but not eaten is charged.
    var isUneatenPaid = false

    /// The default for a school without rules of its own: orders close at 9:00 on the day of the meal.
    static let usual = OrderRules(closesAt: TimeOfDay.midnight.adding(minutes: 9 * 60), isDayBefore: false)

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> OrderRules {
        try transaction.record(
            "select closes_at, is_day_before, is_uneaten_paid from order_rules where school_id = \(school)", as: OrderRules.self) ?? usual
    }

    func deadline(for day: Day, in zone: SchoolZone) -> Date {
        // On Friday for a Monday.
        let last = isDayBefore ? (1...3).map { day - $0 }.first { $0.weekday <= 5 } ?? day - 1 : day
        return zone.date(last, closesAt)
    }

    func isOpen(_ day: Day, at now: Date, in zone: SchoolZone) -> Bool { now < deadline(for: day, in: zone) }

    /// Returns the first day whose meals can still be ordered.
    func firstOpenDay(at now: Date, in zone: SchoolZone) -> Day {
        let today: Day = zone.day(of: now)
        return (0...4).map { today + $0 }.first { isOpen($0, at: now, in: zone) } ?? today + 5
    }

    func save(for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into order_rules (school_id, closes_at, is_day_before, is_uneaten_paid, set_by, set_at)
            values (\(school), \(closesAt), \(isDayBefore), \(isUneatenPaid), \(person), \(now))
            on conflict (school_id) do update set closes_at = excluded.closes_at, is_day_before = excluded.is_day_before,
                is_uneaten_paid = excluded.is_uneaten_paid, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }
}

extension OrderRules: Record {
    /// Reads the rules from a row, or takes the default ones if an outer join found none.
    init(row: DatabaseRow) throws {
        guard let closesAt = try row["closes_at", as: TimeOfDay?.self] else {
            self = .usual
            return
        }
        try self.init(closesAt: closesAt, isDayBefore: row["is_day_before"], isUneatenPaid: row["is_uneaten_paid"])
    }
}
