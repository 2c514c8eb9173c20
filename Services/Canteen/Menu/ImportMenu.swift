import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// The kinds of meal a school serves, in the order of a day.
enum MealKind: String, Sendable, CaseIterable, Codable {
    case breakfast, secondBreakfast, lunch, snack

    /// The word in the sheets that kitchens fill in.
    init?(written text: String) {
        switch text.trimmingCharacters(in: .whitespaces).lowercased() {
        case "завтрак": self = .breakfast
        case "завтрак 2", "второй завтрак": self = .secondBreakfast
        case "обед": self = .lunch
        case "полдник": self = .snack
        default: return nil
        }
    }

    /// English; shown through the catalogue.
    var title: String {
        switch self {
        case .breakfast: "Breakfast"
        case .secondBreakfast: "Second breakfast"
        case .lunch: "Lunch"
        case .snack: "Afternoon snack"
        }
    }

    var position: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}

/// A kitchen's daily menus: `ration,shift,date,meal,dish,yield_g,…,recipe_no,price_rub`, one dish a row, in the layout of
/// appendix 8 to SanPiN 2.3/2.4.3590-20.
///
/// Repeatable: a day that is imported again is replaced as a whole if anything differs, and untouched if nothing does. A day is taken whole
/// or not at all: without the line that cannot be read its lunch would be sold for less. The meal may stand in the first row of its block only.
struct ImportMenu {
    struct Dish: Sendable, Equatable {
        let name: String
        let yieldGrams: String
        let kilocalories: Double?
        let protein: Double?
        let fat: Double?
        let carbohydrates: Double?
        let recipe: String
        let price: Money
        /// «молоко, глютен»
        var allergens = ""
        /// «Раздел» of the federal forms; empty where the school has named none.
        var section = ""
    }

    /// A meal of a ration and shift.
    struct Meal: Sendable, Equatable {
        let kind: MealKind
        let ration: String
        let shift: String
        var dishes: [Dish]

        var price: Money { dishes.reduce(.zero) { $0 + $1.price } }
    }

    struct BadLine: Error, Equatable, Codable {
        let line: Int
        let why: Sentence
        var reason: String { "\(why)" }

        init(line: Int, why: Sentence) {
            self.line = line
            self.why = why
        }

        init(line: Int, reason: String) { self.init(line: line, why: Sentence(reason)) }
    }

    struct Report: Sendable, Equatable, Codable {
        var days = 0
        var unchangedDays = 0
        var dishes = 0
        var bad: [BadLine] = []
    }

    let school: UUID
    /// The meals of each day, in the order of the file.
    let days: [Day: [Meal]]
    private let bad: [BadLine]

    private init(school: UUID, days: [Day: [Meal]], bad: [BadLine]) {
        self.school = school
        self.days = days
        self.bad = bad
    }

    /// Without the days that are over: their menus stay as they were.
    func beginning(_ first: Day) -> ImportMenu { ImportMenu(school: school, days: days.filter { $0.key >= first }, bad: bad) }

    /// - Parameter shift: days to add to every date, so that a menu of last spring can be served again.
    init(_ table: NamedRows, school: UUID, movedBy shift: Int = 0) {
        self.school = school
        var days: [Day: [Meal]] = [:]
        var bad = table.damage.map { BadLine(line: $0.line, why: $0.why) }
        if let missing = ["date", "meal", "dish", "price_rub"].first(where: { !table.columns.contains($0) }) {
            bad.append(BadLine(line: 1, why: Sentence("there is no column «%@»", missing)))
        } else {
            var held: Set<Day> = []
            var last: (day: Day, ration: String, shift: String, kind: MealKind)?
            for row in table.rows {
                let day = Day(row["date"])
                do throws(BadLine) {
                    let block = row["meal"].isEmpty && Self.isSame(row, day, last) ? last?.kind : nil
                    let (day, kind, dish) = try Self.read(row, in: block)
                    last = (day, row["ration"], row["shift"], kind)
                    var meals = days[day.adding(days: shift)] ?? []
                    let (ration, shiftName) = (row["ration"], row["shift"])
                    if let at = meals.firstIndex(where: { $0.kind == kind && $0.ration == ration && $0.shift == shiftName }) {
                        meals[at].dishes.append(dish)
                    } else {
                        meals.append(Meal(kind: kind, ration: ration, shift: shiftName, dishes: [dish]))
                    }
                    days[day.adding(days: shift)] = meals
                } catch {
                    bad.append(error)
                    // A line without a date belongs to the day around it.
                    if let day = day ?? last?.day { held.insert(day.adding(days: shift)) }
                }
            }
            // A row that could not be taken apart belongs to the days around it.
            for broken in table.damage {
                let around = [table.rows.last { $0.line < broken.line }, table.rows.first { $0.line > broken.line }]
                held.formUnion(around.compactMap { row in row.flatMap { Day($0["date"]) }?.adding(days: shift) })
            }
            for day in held { days[day] = nil }
        }
        self.days = days
        self.bad = bad
    }

    private static func isSame(
        _ row: Table.Row, _ day: Day?, _ last: (day: Day, ration: String, shift: String, kind: MealKind)?
    ) -> Bool {
        last.map { $0.day == day && $0.ration == row["ration"] && $0.shift == row["shift"] } ?? false
    }

    /// - Parameter block: the meal of the rows before, where this one names none.
    private static func read(_ row: Table.Row, in block: MealKind?) throws(BadLine) -> (Day, MealKind, Dish) {
        guard let day = Day(row["date"]) else { throw BadLine(line: row.line, why: Sentence("«%@» is no day: write it like 14.05.2026.", row["date"])) }
        guard let kind = block ?? MealKind(written: row["meal"]) else {
            throw BadLine(line: row.line, why: Sentence("«%@» is no meal: Завтрак, Второй завтрак, Обед or Полдник.", row["meal"]))
        }
        guard let price = Money(row["price_rub"]), price >= .zero else {
            throw BadLine(
                line: row.line,
                why: row["price_rub"].isEmpty
                    ? Sentence("The dish has no price, so its day is not loaded.") : Sentence("«%@» is no price.", row["price_rub"]))
        }
        let name = row["dish"].split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard !name.isEmpty else { throw BadLine(line: row.line, why: Sentence("The dish has no name.")) }
        guard row["ration"].count <= 80, row["shift"].count <= 80 else {
            throw BadLine(line: row.line, why: Sentence("A ration and a shift are named in up to 80 letters."))
        }
        func number(_ column: String) -> Double? { DraftDish.amount(row[column]) }
        let dish = Dish(
            name: name, yieldGrams: row["yield_g"], kilocalories: number("kcal"), protein: number("protein_g"),
            fat: number("fat_g"), carbohydrates: number("carbs_g"), recipe: row["recipe_no"], price: price, allergens: row["allergens"],
            section: row["section"])
        return (day, kind, dish)
    }

    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Report {
        var report = Report(bad: bad)
        for (day, meals) in days.sorted(by: { $0.key < $1.key }) {
            if try MenuOfDay.meals(school: school, day: day, in: transaction) == meals {
                report.unchangedDays += 1
                continue
            }
            try Self.save(day, meals, school: school, in: transaction, outbox: outbox)
            report.days += 1
            report.dishes += meals.reduce(0) { $0 + $1.dishes.count }
        }
        return report
    }

    /// Replaces what a day has.
    static func save(_ day: Day, _ meals: [Meal], school: UUID, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let saved = try transaction.first(
            """
            insert into menu (id, school_id, day) values (\(UUID.derived(from: school, "menu \(day)")), \(school), \(day))
            on conflict on constraint menu_one_per_day do update set version = menu.version + 1
            returning id, version
            """, as: UUID.self, Int64.self)
        guard let (menu, own) = saved else { return }
        let version = try WithdrawMenu.resume(menu, in: transaction) ?? own
        try transaction.execute("delete from meal where menu_id = \(menu)")
        for (index, meal) in meals.enumerated() {
            let id = UUID.derived(from: menu, "\(meal.kind.rawValue)/\(meal.ration)/\(meal.shift)")
            try transaction.execute(
                """
                insert into meal (id, menu_id, meal, ration, shift, position)
                values (\(id), \(menu), \(meal.kind.rawValue), \(meal.ration), \(meal.shift), \(index))
                """)
            try transaction.execute(
                """
                insert into dish (meal_id, position, name, yield_grams, kilocalories, protein_grams, fat_grams,
                    carbohydrate_grams, recipe, price_kopecks, allergens, section)
                select \(id), position, name, yield_grams, kilocalories, protein, fat, carbohydrates, recipe, price, allergens, section
                from unnest(\(Array(meal.dishes.indices)), \(meal.dishes.map(\.name)), \(meal.dishes.map(\.yieldGrams)),
                    \(meal.dishes.map(\.kilocalories)), \(meal.dishes.map(\.protein)), \(meal.dishes.map(\.fat)),
                    \(meal.dishes.map(\.carbohydrates)), \(meal.dishes.map(\.recipe)), \(meal.dishes.map(\.price)),
                    \(meal.dishes.map(\.allergens)), \(meal.dishes.map(\.section)))
                    as served (position, name, yield_grams, kilocalories, protein, fat, carbohydrates, recipe, price, allergens, section)
                """)
        }
        let told = try MenuOfDay.told(menu, version: version, school: school, day: day, meals: meals, in: transaction)
        try RemindOfMenu.settle(school, day: day, in: transaction, outbox)
        // What was served on an earlier day is history, and news to nobody.
        let isHistory = try day < Directory.zone(of: school, in: transaction).day(of: Date())
        if isHistory { try outbox.publish(history: [told], in: transaction) } else { try outbox.publish(told, in: transaction) }
    }
}
