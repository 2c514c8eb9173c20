import Foundation
import Kernel
import Postgres

/// The meals that a caterer publishes in a calendar week: those of his cycle, except on the days whose dishes he has changed.
struct CatererPlan: Sendable {
    let caterer: UUID
    let cycle: CyclicMenu
    private let monday: Day
    /// The week of the cycle to use; nil for the one that falls on the calendar week.
    private let week: Int?
    private var changed: [Day: [DraftMeal]] = [:]

    init(of caterer: UUID, around day: Day, cycleWeek: Int? = nil, in tx: borrowing Transaction) throws {
        let cycle: CyclicMenu = try CyclicMenu.of(caterer, in: tx)
        self.caterer = caterer
        self.cycle = cycle
        monday = day.monday
        week = cycleWeek.flatMap { $0 <= cycle.weeks ? $0 : nil }
        try readChanges(in: tx)
    }

    /// The week of the cycle that is used; nil without a cycle.
    var cycleWeek: Int? { week ?? cycle.week(of: monday) }

    /// Monday to Saturday, and Sunday if the cycle has Sundays.
    var days: [Day] {
        let isSundayServed: Bool = isChanged(monday + 6) || cycle.days.keys.contains { CyclicMenu.day(of: $0).weekday == 7 }
        return Array(monday...(monday + (isSundayServed ? 6 : 5)))
    }

    func isChanged(_ day: Day) -> Bool { changed[day] != nil }

    func meals(on day: Day) -> [DraftMeal] { changed[day] ?? cycle.number(of: day, inWeek: week).map(cycle.meals(of:)) ?? [] }

    mutating func readChanges(in tx: borrowing Transaction) throws {
        let rows: [(Day, JSON<[DraftMeal]>)] = try tx.rows(
            "select day, meals from caterer_day where caterer_id = \(caterer) and day between \(monday) and \(monday + 6)",
            as: Day.self, JSON<[DraftMeal]>.self)
        changed = rows.reduce(into: [:]) { $0[$1.0] = $1.1.value }
    }

    /// Stores the meals of a changed day. The caller holds the lock of the caterer's cycle.
    mutating func change(_ day: Day, to meals: [DraftMeal], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into caterer_day (caterer_id, day, meals) values (\(caterer), \(day), \(JSON(meals)))
            on conflict (caterer_id, day) do update set meals = excluded.meals
            """)
        changed[day] = meals
    }

    static func returnToCycle(_ day: Day, of caterer: UUID, in tx: borrowing Transaction) throws {
        try CyclicMenu.lock(caterer, in: tx)
        try tx.execute("delete from caterer_day where caterer_id = \(caterer) and day = \(day)")
    }
}
