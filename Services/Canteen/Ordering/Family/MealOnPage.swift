import Kernel
import Web

/// A meal of the menu with its dishes, for the partial `meals/meal`.
struct MealOnPage: Encodable, Sendable, Equatable {
    struct Dish: Encodable, Sendable, Equatable {
        let name: String
        let detail: String
        let price: String
        /// The warning shown if the dish matches one of the child's allergies.
        let alarm: String?
        /// The warning shown if the child has an allergy, and the dish is not known to be safe.
        let unchecked: String?
    }

    /// The meal's name, such as «Обед».
    let title: String
    /// The ration and shift for which the meal is cooked.
    let ration: String
    /// Whether the page shows `ration`; it does not on a child's own menu.
    let saysRation: Bool
    let price: String
    let dishes: [Dish]
    /// A sentence on whether the meal is ordered for the child; nil if the menu is for no particular child.
    let state: String?
    /// The button that orders or cancels the meal; nil once ordering has closed or if the user may not order.
    let order: OrderButton?
    /// The names of its dishes in one line.
    let summary: String
    /// The HTML id of the meal's row; nil if the menu is for no particular child.
    var row: String?
    var done: OrderDone?
    /// A text on the budget's share of the price; nil if the budget pays nothing.
    var shares: String?
    /// What the family pays; nil where that is the whole price.
    var share: String?
    /// What becomes of an order for a meal that the menu lacks.
    var unservedNote: String?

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
            let warning: AllergyWarning? = AllergyWarning(dish, for: diets)
            let contents: String? = dish.label.contents(isWarned: warning != nil, visit)
            return Dish(
                name: dish.name, detail: [grams, energy, contents].compactMap(\.self).joined(separator: " · "),
                price: visit.format.money(dish.price),
                alarm: warning?.isMatch == true ? warning?.words(visit) : nil,
                unchecked: warning?.isMatch == false ? warning?.words(visit) : nil)
        }
    }
}
