import Foundation
import Kernel
import Postgres

/// The dishes of the cyclic menu and of recent days. To serve one again, the kitchen types only its name and price.
struct KnownDishes: Sendable {
    /// For how many days after it was served a dish outside the cycle stays known.
    private static let remembered = 120

    private let dishes: [String: DraftDish]
    /// Each dish's section, by meal and name: bread is «хлеб» at breakfast and «хлеб бел.» at lunch.
    private let sections: [[String]: String]
    /// The dishes' names, sorted, for autocompletion.
    let names: [String]

    init(of school: UUID, _ cycle: CyclicMenu, before day: Day, in transaction: borrowing Transaction) throws {
        let recent = MenuOfDay.dishes(of: [school], from: day - Self.remembered, until: day)
        let served = try transaction.records(
            """
            select distinct on (dish.name) dish.name, yield_grams, kilocalories, protein_grams, fat_grams, carbohydrate_grams, recipe,
                allergens
            from \(recent)
            order by dish.name, day desc, meal.position
            """
        ) { row in
            try DraftDish(
                name: row["name"], yieldGrams: row["yield_grams"], kilocalories: DraftDish.possible(row["kilocalories"]),
                protein: DraftDish.possible(row["protein_grams"]), fat: DraftDish.possible(row["fat_grams"]),
                carbohydrates: DraftDish.possible(row["carbohydrate_grams"]), recipe: row["recipe"], allergens: row["allergens"])
        }
        let planned = cycle.days.sorted { $0.key < $1.key }.flatMap { $0.value.flatMap(\.dishes) }
        // What was served last is what is known best.
        dishes = Dictionary((planned + served).map { (FoodName.key($0.name), $0) }, uniquingKeysWith: { $1 })
        names = dishes.values.map(\.name).sorted()
        var sections: [[String]: String] = [:]
        for meal in cycle.days.sorted(by: { $0.key < $1.key }).flatMap(\.value) {
            for dish in meal.dishes where dish.section != nil { sections[[meal.kind.rawValue, FoodName.key(dish.name)]] = dish.section }
        }
        let named = try transaction.rows(
            """
            select distinct on (meal.meal, dish.name) meal.meal, dish.name, section
            from \(recent) where section <> ''
            order by meal.meal, dish.name, day desc, meal.position
            """, as: String.self, String.self, String.self)
        for (meal, name, section) in named { sections[[meal, FoodName.key(name)]] = section }
        self.sections = sections
    }

    func dish(named name: String) -> DraftDish? { dishes[FoodName.key(name)] }

    func section(of name: String, in meal: MealKind) -> String? { sections[[meal.rawValue, FoodName.key(name)]] }
}

extension DraftDish {
    /// The dish with its empty cells filled from an earlier record of it. The price is never filled in.
    func completed(from known: DraftDish?) -> DraftDish {
        guard let known else { return self }
        var dish = self
        if dish.yieldGrams.isEmpty { dish.yieldGrams = known.yieldGrams }
        if dish.recipe.isEmpty { dish.recipe = known.recipe }
        if (dish.allergens ?? "").isEmpty { dish.allergens = known.allergens }
        // Another portion has other figures.
        if dish.yieldGrams == known.yieldGrams, dish.kilocalories == nil, dish.nutrients.isEmpty {
            dish.kilocalories = known.kilocalories
            (dish.protein, dish.fat, dish.carbohydrates) = (known.protein, known.fat, known.carbohydrates)
        }
        return dish
    }

    /// Proteins, fats and carbohydrates in grams as kitchens write them: «5,2/7,1/30».
    var nutrients: String {
        let all = [protein, fat, carbohydrates]
        guard all.contains(where: { $0 != nil }) else { return "" }
        return all.map { $0.map(Self.written) ?? "" }.joined(separator: "/")
    }

    private static func written(_ grams: Double) -> String {
        let text = "\((grams * 100).rounded() / 100)"
        return (text.hasSuffix(".0") ? String(text.dropLast(2)) : text).replacing(".", with: ",")
    }

    /// Sets protein, fat and carbohydrates from a text like «5,2/7,1/30»; an empty text clears them.
    ///
    /// - Returns: false if the text cannot be read; then nothing is changed.
    mutating func take(nutrients text: String) -> Bool {
        if text.isEmpty {
            (protein, fat, carbohydrates) = (nil, nil, nil)
            return true
        }
        let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { $0.trimmingCharacters(in: .whitespaces) }
        let grams = parts.map(Self.amount)
        guard parts.count == 3, zip(parts, grams).allSatisfy({ $0.isEmpty || $1 != nil }) else { return false }
        (protein, fat, carbohydrates) = (grams[0], grams[1], grams[2])
        return true
    }

    /// Parses grams or kilocalories, with a comma or a point; nil for an invalid or impossible figure.
    static func amount(_ text: String) -> Double? { possible(Double(text.replacing(",", with: "."))) }
}
