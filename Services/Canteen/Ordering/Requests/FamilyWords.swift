import Directory
import Foundation
import Kernel
import Postgres

/// A family's choices for one meal of its child on one day; an order replaces them, and undoing restores them.
struct FamilyWords: Sendable, Equatable {
    /// Whether the meal is wanted on that day alone; nil if the family has not chosen.
    var ofDay: Bool?
    /// Whether the meal is wanted on every day from that day on; nil if the family has not chosen.
    var fromDay: Bool?

    /// Leaves out an order that has lapsed with its free meal, which undoing would bring back as a paid one.
    static func of(_ child: ChildRecord, _ meal: MealKind, on day: Day, in tx: borrowing Transaction) throws -> FamilyWords {
        let words = try tx.rows(
            """
            select is_standing, is_wanted from meal_wish
            where \(rows(child.id, meal, day)) and school_id = \(child.schoolID)
                and not (is_wanted and was_free and not exists (
                    select from entitled e
                    where e.person_id = \(child.id) and e.school_id = \(child.schoolID) and e.kind <> 'home'
                        and \(meal.rawValue) = any(e.category_meals) and \(day) between e.from_on and e.until_on))
            """, as: Bool.self, Bool.self)
        return FamilyWords(ofDay: words.first { !$0.0 }?.1, fromDay: words.first { $0.0 }?.1)
    }

    /// Replaces the family's stored choices with these; where one is nil, an earlier standing or class order applies.
    ///
    /// - Throws: `OrderMeals.Refused`.
    func restore(_ child: ChildRecord, _ meal: MealKind, on day: Day, by: UUID, in tx: borrowing Transaction, at now: Date) throws {
        let zone = try Directory.zone(of: child.schoolID, in: tx)
        guard try OrderRules.of(child.schoolID, in: tx).isOpen(day, at: now, in: zone) else { throw OrderMeals.Refused.closed }
        try tx.execute("delete from meal_wish where \(Self.rows(child.id, meal, day))")
        // The standing word first: it takes the word of the day away.
        for case (let isStanding, let isWanted?) in [(true, fromDay), (false, ofDay)] {
            try OrderMeals(
                school: child.schoolID, day: day, isStanding: isStanding, side: .family,
                choices: [.init(child: child.id, meal: meal, isWanted: isWanted)], by: by
            ).run(in: tx, at: now)
        }
        CanteenNews.ordersChanged.note([child.schoolID])
    }

    private static func rows(_ child: UUID, _ meal: MealKind, _ day: Day) -> SQL {
        "person_id = \(child) and meal = \(meal.rawValue) and side = \(OrderSide.family.rawValue) and from_on = \(day)"
    }
}
