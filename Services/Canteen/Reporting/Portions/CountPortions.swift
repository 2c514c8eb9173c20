import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service

/// Stores the portions of today and the coming days for each school that has a municipality or a caterer (CT-8).
///
/// It counts the same places as the kitchen's own page, so the two agree. Past days that it missed are counted afterwards.
struct CountPortions: ScheduledJob {
    static let name: String = "counts of portions"
    /// How many days ahead are counted: enough to see past the winter holidays.
    static let daysAhead: Int = 14
    static let daysKept: Int = 62
    /// How often the days after a school's next day with meals are counted.
    static let pauseOfLaterDays: TimeInterval = 3600
    /// How many missed days with a menu one round counts for a school, so that a long outage does not hold up today's counts.
    static let missedDaysPerRound: Int = 5

    let context: JobContext
    var pause: Duration { .seconds(180) }

    /// - Returns: how many days were counted.
    func round(at now: Date) async throws -> Int {
        let schools: [SchoolRecord] = try await database.read { tx in
            try Directory.openSchools(at: now, in: tx).filter { Self.isRead($0, from: $0.zone.day(of: now) - Self.daysKept) }
        }
        // No zone's day is earlier than yesterday's in Moscow.
        let earliest: Day = SchoolZone.moscow.day(of: now) - 1
        return try await Round.run(in: database) { round in
            try await round.shareSchools(schools, id: \.id) { school in
                try await database.transaction { tx in
                    let isServed: Bool = Self.isRead(school, from: school.zone.day(of: now))
                    let coming: Int = try isServed ? Self.count(school, at: now, in: tx) : 0
                    return try coming + Self.countMissedDays(of: school, at: now, in: tx)
                }
            }
            try await round.cleanUp("old counts") {
                _ = try await Batches().delete(
                    from: "portion_day", where: "day < \(earliest - Self.daysKept)", orderedBy: "day", in: database)
                _ = try await Batches().update(
                    "portion_day", set: "diets = '[]'", where: "day < \(earliest) and diets <> '[]'", orderedBy: "day", in: database)
            }
        }
    }

    /// Counts a day at once whose menu was replaced, so that nobody cooks by its former dishes.
    static func recount(_ day: Day, of school: SchoolRecord, at now: Date, in tx: borrowing Transaction) throws {
        guard day <= school.zone.day(of: now) + daysAhead else { return }
        var count: PortionDay = PortionDay(school: school.id, day: day, state: .counted, countedAt: now)
        try fill(&count, of: school, in: tx)
        try count.save(in: tx)
    }

    /// Deletes the count of a day whose menu is gone. The next round counts the day again, and until then it reads as unknown.
    static func forget(_ day: Day, of school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from portion_day where school_id = \(school) and day = \(day)")
    }

    /// Whether a municipality or a caterer may read the school's counts of a day or of a later one.
    private static func isRead(_ school: SchoolRecord, from day: Day) -> Bool {
        school.has(module: "canteen") && (school.municipalityID != nil || school.admissions.contains { day <= $0.last ?? day })
    }

    private static func count(_ school: SchoolRecord, at now: Date, in tx: borrowing Transaction) throws -> Int {
        let today: Day = school.zone.day(of: now)
        let days: [Day] = (0...daysAhead).map { today + $0 }
        let calendar: MealCalendar = try MealCalendar.of(school.id, from: today, through: today + daysAhead, in: tx)
        let next: Day = days.dropFirst().first(where: calendar.hasMeals) ?? today
        let recent: [(Day, String)] = try tx.rows(
            """
            select day, state from portion_day
            where school_id = \(school.id) and day >= \(today) and counted_at > \(now - pauseOfLaterDays)
            """, as: Day.self, String.self)
        let stored: [Day: String] = Dictionary(recent) { $1 }
        var counted: Int = 0
        for day in days {
            let state: PortionDay.State = Self.state(of: day, by: calendar)
            guard stored[day] != state.rawValue || state == .counted && day <= next else { continue }
            var count: PortionDay = PortionDay(school: school.id, day: day, state: state, countedAt: now)
            if state == .counted { try fill(&count, of: school, in: tx) }
            try count.save(in: tx)
            counted += 1
        }
        return counted
    }

    /// Counts the past days that have no count from their end, or have gained a menu since, the latest first.
    ///
    /// Before the school's first stored day, only days with a menu are counted: it may not have used the canteen then.
    private static func countMissedDays(of school: SchoolRecord, at now: Date, in tx: borrowing Transaction) throws -> Int {
        let today: Day = school.zone.day(of: now)
        let calendar: MealCalendar = try MealCalendar.of(school.id, from: today - daysKept, through: today - 1, in: tx)
        let rows: [(Day, String, Date)] = try tx.rows(
            "select day, state, counted_at from portion_day where school_id = \(school.id) and day < \(today) order by day",
            as: Day.self, String.self, Date.self)
        let settled: [Day] = rows.compactMap { day, state, countedAt in
            let hasGainedMenu: Bool = state == PortionDay.State.noMenu.rawValue && calendar.served.contains(day)
            return !hasGainedMenu && countedAt >= school.zone.date(day + 1, .midnight) - PortionDay.maximumAge ? day : nil
        }
        let first: Day = rows.first?.0 ?? today
        let past: [Day] = (1...daysKept).map { today - $0 }
        var counted: Int = 0
        var filled: Int = 0
        for day in past where !settled.contains(day) && (day >= first || calendar.served.contains(day)) {
            guard filled < missedDaysPerRound else { break }
            var count: PortionDay = PortionDay(school: school.id, day: day, state: state(of: day, by: calendar), countedAt: now)
            if count.state == .counted {
                try fill(&count, of: school, in: tx)
                count.diets = []
                filled += 1
            }
            try count.save(in: tx)
            counted += 1
        }
        return counted
    }

    private static func state(of day: Day, by calendar: MealCalendar) -> PortionDay.State {
        !calendar.hasMeals(day) ? .dayOff : calendar.served.contains(day) ? .counted : .noMenu
    }

    private static func fill(_ count: inout PortionDay, of school: SchoolRecord, in tx: borrowing Transaction) throws {
        let day: Day = count.day
        let places: Places = try Places(of: MealRoll(ofSchool: school.id, on: day, in: tx), in: tx)
        let rules: OrderRules = try OrderRules.of(school.id, in: tx)
        let ordered: [Place] = places.all.filter(\.isOrdered)
        let byRation: [UUID: [Place]] = Dictionary(grouping: ordered, by: \.served.id)
        var seen: Set<UUID> = []
        let served: [MenuOfDay.Served] = ordered.map(\.served).filter { seen.insert($0.id).inserted }
        count.meals = PortionDay.sum(
            served.map { one -> PortionDay.Meal in
                let portions: Int = byRation[one.id]?.count ?? 0
                let dishes: [PortionDay.Dish] = one.meal.dishes.map { dish in
                    let grams: Double? = CookingTotals.grams(ofYield: dish.yieldGrams).map { $0 * Double(portions) }
                    return PortionDay.Dish(name: dish.name, portions: portions, grams: grams)
                }
                return PortionDay.Meal(kind: one.meal.kind, portions: portions, dishes: dishes)
            })
        count.diets = DietCount.all(of: ordered)
        count.closesAt = Set(places.all.map(\.shift)).map { rules.ofShift($0).deadline(for: day, in: school.zone) }.max()
    }
}
