import Foundation
import Kernel
import Postgres

/// Who orders or cancels a child's meals.
enum OrderSide: String, Sendable, CaseIterable {
    /// The class's request, by its teacher (CA-06).
    case schoolClass = "class"
    /// His parents, or he himself. Their order overrides the class's: it is their money.
    case family
}

/// Whether a child's class and his family have ordered one meal; nil for a side that has said nothing.
struct MealOrder: Sendable, Equatable {
    var schoolClass: Bool?
    var family: Bool?

    var isWanted: Bool { family ?? schoolClass ?? false }
}

/// The meal orders of some children on a day.
struct MealOrders: Sendable, Equatable {
    private struct Key: Hashable {
        let child: UUID
        let meal: MealKind
    }

    private let said: [Key: MealOrder]

    subscript(child: UUID, meal: MealKind) -> MealOrder { said[Key(child: child, meal: meal)] ?? MealOrder() }

    init(of children: [UUID], school: UUID, on day: Day, in transaction: borrowing Transaction) throws {
        let rows = try transaction.rows(
            """
            select distinct on (person_id, meal, side) person_id, meal, side, is_wanted from meal_wish
            where person_id = any(\(children)) and school_id = \(school)
                and (from_on = \(day) or is_standing and from_on < \(day))
            order by person_id, meal, side, is_standing, from_on desc
            """, as: UUID.self, String.self, String.self, Bool.self)
        var said: [Key: MealOrder] = [:]
        for (child, meal, side, isWanted) in rows {
            guard let meal = MealKind(rawValue: meal), let side = OrderSide(rawValue: side) else { continue }
            let key = Key(child: child, meal: meal)
            switch side {
            case .schoolClass: said[key, default: MealOrder()].schoolClass = isWanted
            case .family: said[key, default: MealOrder()].family = isWanted
            }
        }
        self.said = said
    }
}
