import Kernel
import Web

/// A meal of the menu with its dishes, for the partial `meals/meal`.
struct MealOnPage: Encodable, Sendable, Equatable {
    struct Dish: Encodable, Sendable, Equatable {
        let name: String
        let detail: String
        let price: String
        /// Said where the child should not have it.
        let alarm: String?
        /// For a child with an allergy: nobody has checked what is in it.
        let isUnchecked: Bool
    }

    /// «Обед»: as people say it.
    let title: String
    /// Of whom it is the ration, and in which shift.
    let ration: String
    /// Whether that is said: where one reads his own meals, it is not.
    let saysRation: Bool
    let price: String
    let dishes: [Dish]
    /// Whether it is ordered for the child, in a sentence; nil where it is nobody's in particular.
    let state: String?
    /// Ordering it for the child, or cancelling; nil when the kitchen cooks already, or it is none of the reader's.
    let order: OrderButton?
    /// The names of its dishes in one line.
    let summary: String
    /// The id of its row; nil where it is nobody's in particular.
    var row: String?
    var done: OrderDone?
    /// The budget's part; nil where it has none.
    var shares: String?

    init(_ meal: PublishedMeal, saysRation: Bool, state: String? = nil, order: OrderButton? = nil, diets: [Diet] = [], _ visit: Visit) {
        summary = meal.dishes.map(\.name).joined(separator: ", ")
        self.state = state
        self.order = order
        title = visit.tr(meal.kind.title)
        ration = ServedRation(ration: meal.ration, shift: meal.shift).title
        self.saysRation = saysRation && !ration.isEmpty
        price = visit.format.money(meal.price)
        dishes = meal.dishes.map { dish in
            let grams = dish.yieldGrams.isEmpty ? nil : visit.tr("%@ g", dish.yieldGrams)
            let energy = dish.kilocalories.map { visit.tr("%@ kcal", Int($0.rounded())) }
            let touched = diets.filter { $0.isTouched(by: dish) }.map(\.what)
            return Dish(
                name: dish.name, detail: [grams, energy, dish.contents(visit)].compactMap(\.self).joined(separator: " · "),
                price: visit.format.money(dish.price),
                alarm: touched.isEmpty ? nil : visit.tr("allergy: %@", touched.joined(separator: ", ")),
                isUnchecked: AllergyWarning(dish, for: diets) == .notChecked)
        }
    }
}
