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
        ) { row in
            try Self.wish(
                child: row["person_id"], school: row["school_id"], meal: row["meal"], side: row["side"],
                isWanted: row["is_wanted"])
        }
        self.init(rows)
    }

    /// Returns the orders of each of some days, and on which of them a note has cancelled each child's meals.
    static func ofDays(
        _ days: [Day], of children: [UUID], at schools: [UUID], in transaction: borrowing Transaction
    ) throws -> (orders: [Day: MealOrders], away: [UUID: Set<Day>]) {
        var wishes: [Day: [Wish?]] = [:]
        var away: [UUID: Set<Day>] = [:]
        let rows: [(day: Day, wish: Wish?, isAway: Bool)] = try transaction.records(
            """
            select distinct on (asked.day, w.person_id, w.school_id, w.meal, w.side)
                asked.day, w.person_id, w.school_id, w.meal, w.side, w.is_wanted,
                exists (
                    select from absence a where a.person_id = w.person_id and a.day = asked.day and a.is_in_time
                ) as is_away
            from unnest(\(days)) as asked (day)
            join meal_wish w on w.from_on = asked.day or w.is_standing and w.from_on < asked.day
            where w.person_id = any(\(children)) and w.school_id = any(\(schools))
            order by asked.day, w.person_id, w.school_id, w.meal, w.side, w.is_standing, w.from_on desc
            """
        ) { row in
            let wish: Wish? = try Self.wish(
                child: row["person_id"], school: row["school_id"], meal: row["meal"], side: row["side"],
                isWanted: row["is_wanted"])
            return try (day: row["day"], wish: wish, isAway: row["is_away"])
        }
        for row in rows {
            wishes[row.day, default: []].append(row.wish)
            if row.isAway, let child = row.wish?.key.child { away[child, default: []].insert(row.day) }
        }
        return (Dictionary(days.map { ($0, MealOrders(wishes[$0] ?? [])) }) { $1 }, away)
    }

    private typealias Wish = (key: Key, side: OrderSide, isWanted: Bool)

    /// Nil for a meal or a side that only a newer version knows.
    private static func wish(child: UUID, school: UUID, meal: String, side: String, isWanted: Bool) -> Wish? {
        guard let meal = MealKind(rawValue: meal), let side = OrderSide(rawValue: side) else { return nil }
        return (Key(child: child, school: school, meal: meal), side, isWanted)
    }

    private init(_ wishes: [Wish?]) {
        var said: [Key: MealOrder] = [:]
        for case let (key, side, isWanted)? in wishes {
            switch side {
            case .schoolClass: said[key, default: MealOrder()].schoolClass = isWanted
            case .family: said[key, default: MealOrder()].family = isWanted
            }
        }
        self.said = said
    }
}
