import Kernel

/// A dish of a published menu.
struct PublishedDish: Sendable, Equatable {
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
struct PublishedMeal: Sendable, Equatable {
    let kind: MealKind
    let ration: String
    let shift: String
    var dishes: [PublishedDish]

    var price: Money { dishes.reduce(.zero) { $0 + $1.price } }
}
