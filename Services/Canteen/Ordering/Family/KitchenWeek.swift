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
    /// The days whose menu was withdrawn, and that have no other yet.
    let withdrawn: Set<Day>
    /// Whether one of the children who were asked about changes his place in that week or later.
    let hasMoves: Bool
    /// The last day of the reader's rights, for each of those children for whom they end.
    let rightsEnd: [UUID: Day]

    /// How many days ahead the first one that can be ordered is looked for: beyond the summer holidays.
    private static let lookAhead = 100

    /// Returns the first day with a menu that a class can still order.
    func firstOpenDay(for schoolClass: UUID?, at now: Date, in zone: SchoolZone) -> Day? {
        calendar.served.sorted().first {
            rules.of(schoolClass, on: $0, by: calendar.schoolDays).isOpen($0, at: now, in: zone)
                && !calendar.isDayOff($0, for: schoolClass)
        }
    }

    /// Returns the days from today on whose orders wait for a new menu.
    func waiting(from today: Day) -> Set<Day> { withdrawn.filter { $0 >= today && !calendar.isDayOff($0) } }

    /// Returns the nearest days that have a menu or wait for one, around the day that was asked for or a later one.
    func neighbours(of day: Day, today: Day) -> (before: Day?, after: Day?) {
        let known: [Day] = Array(calendar.served.union(waiting(from: today))) + [neighbours.before, neighbours.after].compactMap(\.self)
        return (known.filter { $0 < day }.max(), known.filter { $0 > day }.min())
    }

    /// Returns the week around a day, and the weeks after it, for each of these schools, by school id.
    static func of(
        _ schools: [UUID], around day: Day, for children: [UUID] = [], reader: UUID? = nil, in transaction: borrowing Transaction
    ) throws -> [UUID: KitchenWeek] {
        guard !schools.isEmpty else { return [:] }
        let endings: SQL = "\(Directory.endsOfGuardianships) e where guardian_id = \(reader)::uuid order by child_id, until_on"
        let rows = try transaction.records(
            """
            select school.id, \(MealCalendar.columns(from: day.monday, through: day.monday + lookAhead)),
                \(MenuOfDay.neighbourColumns(of: day)),
                array(
                    select day from withdrawn_menu
                    where school_id = school.id and day between \(day.monday) and \(day.monday + lookAhead)) as withdrawn_days,
                \(OrderRules.columns), \(Directory.changesPlace(of: children, from: day.monday)) as has_moves,
                array(select child_id from \(endings)) as ending_for, array(select until_on from \(endings)) as ending_on
            from unnest(\(schools)) as school (id) left join order_rules on order_rules.school_id = school.id
            """
        ) { row in
            let week = try KitchenWeek(
                calendar: MealCalendar(row: row), rules: OrderRules(row: row), neighbours: (row["day_before"], row["day_after"]),
                withdrawn: Set(row["withdrawn_days", as: [Day].self]), hasMoves: row["has_moves"],
                rightsEnd: Dictionary(zip(row["ending_for", as: [UUID].self], row["ending_on", as: [Day].self])) { $1 })
            return (try row["id", as: UUID.self], week)
        }
        var weeks = Dictionary(rows, uniquingKeysWith: { first, _ in first })
        for school in schools { weeks[school]?.calendar.schoolDays = try Directory.schoolDays(of: school, in: transaction) }
        return weeks
    }
}
