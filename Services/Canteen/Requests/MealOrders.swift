import Foundation
import Kernel
import Postgres

/// Who orders or cancels a child's meals.
enum OrderSide: String, Sendable, CaseIterable {
    /// The class's request, by its teacher (CA-06).
    case schoolClass = "class"
    /// The parents or the pupil. Their order overrides the class's, since it is their money.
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
        let school: UUID
        let meal: MealKind
    }

    private let said: [Key: MealOrder]

    /// Returns a child's order for a meal at a school; orders made at another school do not count.
    subscript(child: UUID, meal: MealKind, at school: UUID) -> MealOrder {
        said[Key(child: child, school: school, meal: meal)] ?? MealOrder()
    }

    init(of children: [UUID], at schools: [UUID], on day: Day, in transaction: borrowing Transaction) throws {
        let rows = try transaction.records(
            """
            select distinct on (person_id, school_id, meal, side) person_id, school_id, meal, side, is_wanted from meal_wish
            where person_id = any(\(children)) and school_id = any(\(schools))
                and (not is_standing and from_on = \(day) or is_standing and from_on <= \(day))
            order by person_id, school_id, meal, side, is_standing, from_on desc
            """
        ) { row -> (key: Key, side: OrderSide, isWanted: Bool)? in
            guard let meal = try MealKind(rawValue: row["meal"]), let side = try OrderSide(rawValue: row["side"]) else { return nil }
            return try (Key(child: row["person_id"], school: row["school_id"], meal: meal), side, row["is_wanted"])
        }
        var said: [Key: MealOrder] = [:]
        for case let (key, side, isWanted)? in rows {
            switch side {
            case .schoolClass: said[key, default: MealOrder()].schoolClass = isWanted
            case .family: said[key, default: MealOrder()].family = isWanted
            }
        }
        self.said = said
    }
}
