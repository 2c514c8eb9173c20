import Foundation
import Kernel
import Postgres
import Web

/// The menu that comes again every two weeks, or every four: by day of the cycle, a ration at a time.
///
/// Which day of the cycle a date is follows from the weeks since the one with 1 September, as in the federal calendar of meals: the first
/// Monday is 1, the second 6. The kitchen may take another one.
struct CyclicMenu: Sendable {
    static let mostWeeks = 8

    /// By the number of the day: Monday to Friday count five to a week; Saturday and Sunday of week 1 are 106 and 107.
    let days: [Int: [DraftMeal]]

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> CyclicMenu {
        let rows = try transaction.rows(
            "select number, meals from cycle_day where school_id = \(school) order by number, ration", as: Int.self, JSON<[DraftMeal]>.self)
        return CyclicMenu(days: Dictionary(rows.map { number, meals in (number, meals.value) }, uniquingKeysWith: +))
    }

    var weeks: Int { days.keys.map { Self.day(of: $0).week }.max() ?? 0 }

    /// Those of its days, in their order.
    var numbers: [Int] { days.keys.sorted { Self.day(of: $0) < Self.day(of: $1) } }

    /// Nil outside a cycle.
    static func number(week: Int, weekday: Int) -> Int? {
        guard (1...mostWeeks).contains(week), (1...7).contains(weekday) else { return nil }
        return weekday <= 5 ? (week - 1) * 5 + weekday : week * 100 + weekday
    }

    static func day(of number: Int) -> (week: Int, weekday: Int) {
        number > 100 ? (number / 100, number % 100) : ((number - 1) / 5 + 1, (number - 1) % 5 + 1)
    }

    static func title(of number: Int, _ visit: Visit) -> String {
        visit.tr("week %@, day %@", day(of: number).week, day(of: number).weekday)
    }

    /// Those that have a cycle, the youngest first.
    var rations: [String] {
        Set(days.values.joined().map(\.ration)).sorted { one, other in
            (RationName.of(one).grades?.lowerBound ?? .max, one) < (RationName.of(other).grades?.lowerBound ?? .max, other)
        }
    }

    /// The cycle of one ration.
    func of(ration: String) -> CyclicMenu {
        CyclicMenu(days: days.mapValues { $0.filter { $0.ration == ration } }.filter { !$0.value.isEmpty })
    }

    /// The name under which a typed ration is kept: that of a known one, however it is spelt.
    func ration(named typed: String) -> String {
        func key(_ name: String) -> String { name.foldedLine.filter { $0.isLetter || $0.isNumber } }
        let known = rations
        return known.contains(typed) ? typed : known.first { key($0) == key(typed) } ?? typed
    }

    /// The week of the cycle in which a day lies; nil without a cycle.
    func week(of day: Day) -> Int? {
        guard weeks > 0, let first = Day(year: day.month >= 9 ? day.year : day.year - 1, month: 9, day: 1) else { return nil }
        return first.monday.days(until: day.monday) / 7 % weeks + 1
    }

    /// Nil without a cycle.
    ///
    /// - Parameter chosen: another week than the one in which the day lies.
    func number(of day: Day, inWeek chosen: Int? = nil) -> Int? {
        guard let week = chosen ?? week(of: day) else { return nil }
        // On a Saturday without a menu of its own one eats as on a Friday.
        return Self.number(week: week, weekday: day.weekday).flatMap { days[$0] == nil && meals(of: $0).isEmpty ? nil : $0 }
            ?? (week - 1) * 5 + min(day.weekday, 5)
    }

    /// What all rations have on a day of the cycle. A ration with fewer weeks than the others begins again.
    func meals(of number: Int) -> [DraftMeal] {
        let (week, weekday) = Self.day(of: number)
        guard week <= weeks, Self.number(week: week, weekday: weekday) == number else { return [] }
        return rations.map(of(ration:)).flatMap { own in
            Self.number(week: (week - 1) % max(own.weeks, 1) + 1, weekday: weekday).flatMap { own.days[$0] } ?? []
        }
    }

    /// The day as the federal calendar of meals counts it: with Saturdays in the cycle, 6 is the first Saturday.
    func place(of day: Day) -> Int? {
        let length = max(5, days.keys.map { Self.day(of: $0).weekday }.max() ?? 0)
        return number(of: day).map(Self.day).map { ($0.week - 1) * length + $0.weekday }
    }

    /// The rations of the school's recent menus that have no cycle.
    func missingRations(at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [String] {
        let served = try ServedRation.all(of: school, around: day, in: transaction).map { ration(named: $0.ration) }
        return Set(served).subtracting(rations + [""]).sorted()
    }

    /// Whoever changes a school's cycle waits for the others who do.
    static func lock(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext(current_schema() || '.cycle_day'), hashtext(\(school.text)))")
    }

    /// Replaces a ration's cycle.
    static func replace(_ ration: String, with days: [Int: [DraftMeal]], school: UUID, in transaction: borrowing Transaction) throws {
        try lock(school, in: transaction)
        try transaction.execute("delete from cycle_day where school_id = \(school) and ration = \(ration)")
        let days = days.sorted { $0.key < $1.key }
        try transaction.execute(
            """
            insert into cycle_day (school_id, ration, number, meals)
            select \(school), \(ration), * from unnest(\(days.map(\.key)), \(days.map { JSON($0.value) }))
            """)
    }
}
