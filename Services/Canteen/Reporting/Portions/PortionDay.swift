import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A school's portions on one day, as `CountPortions` has stored them (CT-8). It names nobody.
struct PortionDay: Sendable, Equatable {
    enum State: String, APIChoice {
        case counted
        /// The day needs a menu and has none, so its portions are unknown.
        case noMenu
        case dayOff
    }

    struct Dish: Codable, Sendable, Equatable {
        let name: String
        var portions: Int
        /// The weight of all portions; nil if some yield is not a weight.
        var grams: Double?
    }

    struct Meal: Codable, Sendable, Equatable {
        let kind: MealKind
        let portions: Int
        let dishes: [Dish]
    }

    /// How long a count stands for the present. An older one counts as unknown, unless it was made at the end of its day.
    static let maximumAge: TimeInterval = 3 * 3600

    let school: UUID
    let day: Day
    let state: State
    var meals: [Meal] = []
    var diets: [DietCount] = []
    /// When ordering closes for the last shift.
    var closesAt: Date?
    let countedAt: Date

    /// The portions of all meals; nil if they are unknown.
    var portions: Int? { state == .noMenu ? nil : meals.map(\.portions).reduce(0, +) }

    /// Adds up the portions of the same meals and dishes. Names that differ only in case or spaces are one dish.
    static func sum(_ meals: [Meal]) -> [Meal] {
        MealKind.allCases.compactMap { kind -> Meal? in
            let own: [Meal] = meals.filter { $0.kind == kind }
            guard !own.isEmpty else { return nil }
            var positions: [String: Int] = [:]
            var dishes: [Dish] = []
            for dish in own.flatMap(\.dishes) {
                let key: String = FoodName.key(dish.name)
                guard let position = positions[key] else {
                    positions[key] = dishes.count
                    dishes.append(dish)
                    continue
                }
                dishes[position].portions += dish.portions
                dishes[position].grams = dishes[position].grams.flatMap { known in dish.grams.map { known + $0 } }
            }
            return Meal(kind: kind, portions: own.map(\.portions).reduce(0, +), dishes: dishes)
        }
    }

    /// Reads one day of each school in one statement. A school whose figures are unknown is missing from the result.
    static func of(
        _ schools: [SchoolRecord], at now: Date, on day: (SchoolRecord) -> Day, in tx: borrowing Transaction
    ) throws -> [UUID: PortionDay] {
        Dictionary(try of(days: schools.map { ($0, day($0)) }, at: now, in: tx).map { ($0.school, $0) }) { $1 }
    }

    /// Reads any days of any schools in one statement, and leaves out those whose figures are unknown.
    ///
    /// A menu that was published or withdrawn after the count is taken into account at once.
    static func of(days: [(school: SchoolRecord, day: Day)], at now: Date, in tx: borrowing Transaction) throws -> [PortionDay] {
        let feeding: [(school: SchoolRecord, day: Day)] = days.filter { $0.school.has(module: "canteen") }
        let oldest: [Date] = feeding.map { min(now, $0.school.zone.date($0.day + 1, .midnight)) - maximumAge }
        let rows: [PortionDay?] = try tx.records(
            """
            select p.school_id, p.day, p.state, p.meals, p.diets, p.closes_at, p.counted_at,
                exists (select from menu where menu.school_id = p.school_id and menu.day = p.day offset 0) as has_menu
            from unnest(\(feeding.map(\.school.id)), \(feeding.map(\.day)), \(oldest)) as asked (school_id, day, oldest)
            join portion_day p on p.school_id = asked.school_id and p.day = asked.day and p.counted_at >= asked.oldest
            """
        ) { row in
            guard let state = try State(rawValue: row["state"]) else { return nil }
            let stored: PortionDay = try PortionDay(
                school: row["school_id"], day: row["day"], state: state, meals: row["meals", as: JSON<[Meal]>.self].value,
                diets: DietCount.sum(row["diets", as: JSON<[DietCount]>.self].value), closesAt: row["closes_at"],
                countedAt: row["counted_at"])
            let hasMenu: Bool = try row["has_menu"]
            if state == .noMenu, hasMenu { return nil }
            guard state == .counted, !hasMenu else { return stored }
            return PortionDay(school: stored.school, day: stored.day, state: .noMenu, countedAt: stored.countedAt)
        }
        return rows.compactMap(\.self)
    }

    /// Stores the count, unless another replica has stored a later one.
    func save(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into portion_day as known (school_id, day, state, meals, diets, closes_at, counted_at)
            values (\(school), \(day), \(state.rawValue), \(JSON(meals)), \(JSON(diets)), \(closesAt), \(countedAt))
            on conflict (school_id, day) do update set state = excluded.state, meals = excluded.meals, diets = excluded.diets,
                closes_at = excluded.closes_at, counted_at = excluded.counted_at
            where excluded.counted_at >= known.counted_at
            """)
    }
}
