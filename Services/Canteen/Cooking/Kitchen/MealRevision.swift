import Foundation
import Kernel

/// A meal as the kitchen has sent it, reconciled with what its table showed before.
///
/// The page sends every cell. When the cook types another name over a dish, the cells that she left alone still describe the old dish, so
/// they are replaced by the new dish's own, or emptied if it is unknown. The price stays as typed.
struct MealRevision {
    let meal: DraftMeal
    /// Whether a row now holds another dish than before.
    let isDishReplaced: Bool

    /// - Parameters:
    ///   - typed: the meal as it was sent.
    ///   - rows: the row of the table in which each of its dishes stands.
    ///   - before: the dishes that the table showed, row by row.
    ///   - known: the dishes of other days.
    init(_ typed: DraftMeal, rows: [Int], before: [DraftDish], known: KnownDishes) {
        var meal = typed
        var isDishReplaced = false
        meal.dishes = zip(typed.dishes, rows).map { sent, row in
            let shown = row < before.count ? before[row] : nil
            let own = before.first { FoodName.key($0.name) == FoodName.key(sent.name) }
            let record = own ?? known.dish(named: sent.name)
            if let shown, FoodName.key(shown.name) == FoodName.key(sent.name) || record == nil && Self.isRespelt(shown.name, as: sent.name)
            {
                return Self.edited(sent, was: shown)
            }
            var dish = sent
            if let shown {
                isDishReplaced = true
                dish = Self.withoutCells(of: shown, in: sent, isPortionKnown: record?.yieldGrams.isEmpty == false)
            }
            dish = dish.completed(from: record)
            if (dish.section ?? "").isEmpty || dish.section == shown?.section {
                // An unknown dish takes the place of the old one, and so its section.
                dish.section = own?.section ?? known.section(of: dish.name, in: typed.kind) ?? dish.section ?? shown?.section
            }
            return own.map { Self.edited(dish, was: $0) } ?? dish
        }
        (self.meal, self.isDishReplaced) = (meal, isDishReplaced)
    }

    /// Returns an edited dish with the old values that the form cannot carry: decimals of kcal and an unsent section.
    ///
    /// Cells that were cleared stay empty.
    private static func edited(_ sent: DraftDish, was old: DraftDish) -> DraftDish {
        var dish = sent
        if sent.kilocalories == old.kilocalories?.rounded() { dish.kilocalories = old.kilocalories }
        if sent.section == nil { dish.section = old.section }
        return dish
    }

    /// Returns the sent dish without the values left over from the old dish that it replaces.
    private static func withoutCells(of old: DraftDish, in sent: DraftDish, isPortionKnown: Bool) -> DraftDish {
        var dish = sent
        if isPortionKnown, sent.yieldGrams == old.yieldGrams { dish.yieldGrams = "" }
        if sent.kilocalories?.rounded() == old.kilocalories?.rounded() { dish.kilocalories = nil }
        if sent.nutrients == old.nutrients { (dish.protein, dish.fat, dish.carbohydrates) = (nil, nil, nil) }
        if sent.recipe == old.recipe { dish.recipe = "" }
        if sent.allergens == old.allergens { dish.allergens = "" }
        return dish
    }

    /// Whether one letter was added, removed or changed: «Борш» to «Борщ» corrects a name and replaces nothing.
    private static func isRespelt(_ old: String, as new: String) -> Bool {
        var one = Array(old.foldedLine)[...]
        var other = Array(new.foldedLine)[...]
        guard min(one.count, other.count) >= 4 else { return false }
        while let first = one.first, first == other.first { (one, other) = (one.dropFirst(), other.dropFirst()) }
        while let last = one.last, last == other.last { (one, other) = (one.dropLast(), other.dropLast()) }
        return one.count <= 1 && other.count <= 1 && !(Array(one) + Array(other)).contains(where: \.isNumber)
    }
}
