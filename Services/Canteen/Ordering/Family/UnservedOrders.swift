import Directory
import Foundation
import Kernel
import Web

/// A family's orders for which a day's menu has no meal, because the menu is withdrawn or lacks that meal.
///
/// Such an order is kept, and counts again when the meal is published. So the family sees it, and can cancel it.
enum UnservedOrders {
    /// Stands in for the missing meals: one of each kind for everybody, without dishes.
    static let menu: [MenuOfDay.Served] = MealKind.allCases.map {
        MenuOfDay.Served(id: .v7(), meal: PublishedMeal(kind: $0, ration: "", shift: "", dishes: []))
    }

    /// Returns the places of `menu` that are ordered and not served, and the one whose order the reader has just changed.
    static func among(_ possible: [Place], besides served: [Place], _ visit: Visit) -> [Place] {
        possible.filter { place in
            let isServed: Bool = served.contains { $0.child.id == place.child.id && $0.meal == place.meal }
            let isChanged: Bool = visit.query(OrderDone.query.child) == place.child.id && visit.query(OrderDone.query.meal) == place.meal
            return !isServed && place.bill == nil && place.atTill == nil && (place.isExpected || isChanged)
        }
    }

    /// Says what becomes of such an order; nil if it is cancelled.
    static func note(on place: Place, hasMenu: Bool, _ visit: Visit) -> String? {
        guard place.isExpected else { return nil }
        return hasMenu
            ? visit.tr("The child's menu of this day lacks this meal, so it is neither cooked nor charged.")
            : visit.tr("The order is kept and will hold with the new menu, whose dishes and price may differ.")
    }
}
