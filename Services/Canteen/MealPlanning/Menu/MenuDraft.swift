import Foundation
import Kernel
import Postgres

/// A dish as the kitchen writes it: what is not known yet may be missing.
struct DraftDish: Codable, Sendable, Equatable {
    var name: String
    var yieldGrams = ""
    var price: Money?
    var kilocalories: Double?
    var protein: Double?
    var fat: Double?
    var carbohydrates: Double?
    var recipe = ""
    /// The dish's allergens; nil if the form or file that the dish came from had no such field.
    var allergens: String?
    /// «Раздел» of the federal forms; nil where the school has named none.
    var section: String?

    /// Whether it has a price that is neither negative nor beyond the largest sum.
    var hasPrice: Bool { price.map { $0 >= .zero && $0 <= .mostWritten } ?? false }
}

/// A meal of a ration and shift that is being written.
struct DraftMeal: Codable, Sendable, Equatable {
    var kind: MealKind
    var ration: String
    var shift: String
    var dishes: [DraftDish]

    /// Identifies a meal within a day, by kind, ration and shift.
    var key: String { "\(kind.rawValue)|\(ration)|\(shift)" }
    var price: Money { dishes.compactMap(\.price).total }

    /// A reason why a meal cannot be published; a dish without a price would make the meal sell too cheaply.
    enum Flaw: Sendable, Equatable {
        case noDishes
        case noPrice(String)
    }

    var flaws: [Flaw] { dishes.isEmpty ? [.noDishes] : dishes.filter { !$0.hasPrice }.map { .noPrice($0.name) } }
}

extension DraftMeal {
    init(_ meal: PublishedMeal) {
        self.init(
            kind: meal.kind, ration: meal.ration, shift: meal.shift,
            dishes: meal.dishes.map {
                DraftDish(
                    name: $0.name, yieldGrams: $0.yieldGrams, price: $0.price, kilocalories: $0.kilocalories, protein: $0.protein,
                    fat: $0.fat,
                    carbohydrates: $0.carbohydrates, recipe: $0.recipe, allergens: $0.allergens,
                    section: $0.section.isEmpty ? nil : $0.section)
            })
    }

    /// The meal in the form that `ImportMenu` takes; nil while it has flaws.
    var served: PublishedMeal? {
        guard flaws.isEmpty else { return nil }
        return PublishedMeal(
            kind: kind, ration: ration, shift: shift,
            dishes: dishes.map {
                PublishedDish(
                    name: $0.name, yieldGrams: $0.yieldGrams, kilocalories: $0.kilocalories, protein: $0.protein, fat: $0.fat,
                    carbohydrates: $0.carbohydrates, recipe: $0.recipe, price: $0.price ?? .zero,
                    allergens: $0.allergens ?? "", section: $0.section ?? "")
            })
    }
}

/// The draft of a school's day.
struct MenuDraft: Sendable, Equatable {
    var meals: [DraftMeal]

    /// The names of dishes that have different prices for the same portion, which may be a typing error.
    var unequalPrices: [String] {
        var prices: [String: Set<Money>] = [:]
        for dish in meals.flatMap(\.dishes) {
            if let price = dish.price { prices["\(FoodName.key(dish.name))|\(dish.yieldGrams)", default: []].insert(price) }
        }
        var names: [String] = []
        for dish in meals.flatMap(\.dishes) where (prices["\(FoodName.key(dish.name))|\(dish.yieldGrams)"]?.count ?? 0) > 1 {
            if !names.contains(dish.name) { names.append(dish.name) }
        }
        return names
    }

    static func of(_ school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> MenuDraft? {
        try transaction.first(
            "select meals from menu_draft where school_id = \(school) and day = \(day)", as: JSON<[DraftMeal]>.self
        ).map { MenuDraft(meals: $0.value) }
    }

    /// Returns a school's drafts in a period by day; a day without a draft has no entry.
    static func of(_ school: UUID, from first: Day, until last: Day, in transaction: borrowing Transaction) throws -> [Day: MenuDraft] {
        let rows = try transaction.rows(
            "select day, meals from menu_draft where school_id = \(school) and day between \(first) and \(last)", as: Day.self,
            JSON<[DraftMeal]>.self)
        return Dictionary(rows.map { day, meals in (day, MenuDraft(meals: meals.value)) }, uniquingKeysWith: { $1 })
    }

    /// Stores the draft of a school's day.
    ///
    /// - Returns: false if the day already has a draft and `isReplacing` is false.
    @discardableResult
    func save(
        _ school: UUID, on day: Day, by person: UUID, isReplacing: Bool = true, in transaction: borrowing Transaction, at now: Date
    ) throws -> Bool {
        let meals = meals.enumerated().sorted {
            ($0.element.ration, $0.element.kind.position, $0.offset) < ($1.element.ration, $1.element.kind.position, $1.offset)
        }
        let saved = try transaction.execute(
            """
            insert into menu_draft (school_id, day, meals, changed_by, changed_at)
            values (\(school), \(day), \(JSON(meals.map(\.element))), \(person), \(now))
            on conflict (school_id, day) do update set meals = excluded.meals, changed_by = excluded.changed_by, changed_at = excluded.changed_at
            where \(isReplacing)
            """)
        return saved == 1
    }

    static func drop(_ school: UUID, on day: Day, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from menu_draft where school_id = \(school) and day = \(day)")
    }
}

extension DraftDish {
    /// Returns the figure, or nil if it is negative or too large for any dish.
    static func possible(_ figure: Double?) -> Double? { figure.flatMap { $0 >= 0 && $0 < 100_000 ? $0 : nil } }
}
