import Directory
import Foundation
import Kernel
import Postgres

/// Until when a day's meals can be ordered and cancelled: then the kitchen begins to cook.
struct OrderRules: Sendable, Equatable {
    /// The deadline of the later shifts, where it differs from that of the first.
    struct SecondShift: Sendable, Equatable {
        let closesAt: TimeOfDay
        let isDayBefore: Bool
    }

    /// The deadline of the first shift. Check a pupil's deadline with the rules that `of(_:on:by:)` or `ofShift` returns.
    let closesAt: TimeOfDay
    /// Whether `closesAt` falls on the weekday before the meal instead of on the meal's own day.
    let isDayBefore: Bool
    /// Whether a meal that was cooked but not eaten is charged.
    var isUneatenPaid = false
    var secondShift: SecondShift?

    /// The columns of `order_rules` that a row needs.
    static let columns: SQL = "closes_at, is_day_before, is_uneaten_paid, second_closes_at, is_second_day_before"

    /// The default for a school without rules of its own: orders close at 9:00 on the day of the meal.
    static let usual = OrderRules(closesAt: TimeOfDay.midnight.adding(minutes: 9 * 60), isDayBefore: false)

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> OrderRules {
        try transaction.record("select \(columns) from order_rules where school_id = \(school)", as: OrderRules.self) ?? usual
    }

    /// Returns the rules with the one deadline of a shift.
    func ofShift(_ shift: Int) -> OrderRules {
        let own: SecondShift? = shift > 1 ? secondShift : nil
        return OrderRules(closesAt: own?.closesAt ?? closesAt, isDayBefore: own?.isDayBefore ?? isDayBefore, isUneatenPaid: isUneatenPaid)
    }

    /// Returns the rules of the shift in which a class learns on a day; a pupil without a class has those of the first shift.
    func of(_ schoolClass: UUID?, on day: Day, by days: SchoolDays) -> OrderRules {
        ofShift(schoolClass.map { days.shift(of: $0, on: day) } ?? 1)
    }

    func deadline(for day: Day, in zone: SchoolZone) -> Date {
        // On Friday for a Monday.
        let last = isDayBefore ? (1...3).map { day - $0 }.first { $0.weekday <= 5 } ?? day - 1 : day
        return zone.date(last, closesAt)
    }

    func isOpen(_ day: Day, at now: Date, in zone: SchoolZone) -> Bool { now < deadline(for: day, in: zone) }

    /// Returns when ordering closes for a child on each of these days, by the school and the shift with which he eats then.
    ///
    /// - Parameter usual: This school counts on a day on which he is in no class.
    static func deadlines(
        of child: UUID, on days: [Day], otherwiseAt usual: UUID, in tx: borrowing Transaction
    ) throws -> [Day: (school: UUID, at: Date)] {
        let places: [Day: DiningPlace] = try DiningPlace.of([child], on: days, in: tx)[child] ?? [:]
        var deadlines: [Day: (school: UUID, at: Date)] = [:]
        for (school, own) in Dictionary(grouping: days, by: { places[$0]?.school ?? usual }) {
            let zone: SchoolZone = try Directory.zone(of: school, in: tx)
            let rules: OrderRules = try OrderRules.of(school, in: tx)
            let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
            for day in own {
                deadlines[day] = (school, rules.of(places[day]?.schoolClass, on: day, by: calendar).deadline(for: day, in: zone))
            }
        }
        return deadlines
    }

    /// Returns the first day whose meals can still be ordered for a child.
    static func firstOpenDay(for child: ChildRecord, at now: Date, in tx: borrowing Transaction) throws -> Day {
        let today: Day = try Directory.zone(of: child.schoolID, in: tx).day(of: now)
        let deadlines = try deadlines(of: child.id, on: (0...4).map { today + $0 }, otherwiseAt: child.schoolID, in: tx)
        return deadlines.filter { now < $0.value.at }.keys.min() ?? today + 5
    }

    func save(for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into order_rules (school_id, closes_at, is_day_before, is_uneaten_paid, set_by, set_at,
                second_closes_at, is_second_day_before)
            values (\(school), \(closesAt), \(isDayBefore), \(isUneatenPaid), \(person), \(now),
                \(secondShift?.closesAt), \(secondShift?.isDayBefore))
            on conflict (school_id) do update set closes_at = excluded.closes_at, is_day_before = excluded.is_day_before,
                is_uneaten_paid = excluded.is_uneaten_paid, set_by = excluded.set_by, set_at = excluded.set_at,
                second_closes_at = excluded.second_closes_at, is_second_day_before = excluded.is_second_day_before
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
        if let second = try row["second_closes_at", as: TimeOfDay?.self] {
            secondShift = try SecondShift(closesAt: second, isDayBefore: row["is_second_day_before", as: Bool?.self] ?? isDayBefore)
        }
    }
}
