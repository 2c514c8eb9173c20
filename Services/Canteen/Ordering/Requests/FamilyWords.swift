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

    /// Leaves out an order that has lapsed with its free meal or its giver's rights, which undoing would bring back.
    static func of(_ child: ChildRecord, _ meal: MealKind, on day: Day, in tx: borrowing Transaction) throws -> FamilyWords {
        let words = try tx.rows(
            """
            select is_standing, is_wanted from \(MealWishes.rows(of: [child.id])) w
            where \(rows(child.id, meal, day)) and school_id = \(child.schoolID) and \(MealWishes.counts(on: "\(day)"))
                and not (is_wanted and was_free and not exists (
                    select from entitled e
                    where e.person_id = \(child.id) and e.school_id = \(child.schoolID) and e.kind <> 'home'
                        and \(meal.rawValue) = any(e.category_meals) and \(day) between e.from_on and e.until_on))
            order by \(MealWishes.precedence)
            """, as: Bool.self, Bool.self)
        return FamilyWords(ofDay: words.first { !$0.0 }?.1, fromDay: words.first { $0.0 }?.1)
    }

    /// Replaces the family's stored choices with these; where one is nil, an earlier standing or class order applies.
    ///
    /// - Throws: `OrderMeals.Refused`.
    func restore(_ child: ChildRecord, _ meal: MealKind, on day: Day, by: UUID, in tx: borrowing Transaction, at now: Date) throws {
        let deadline: Date? = try OrderRules.deadlines(of: child.id, on: [day], otherwiseAt: child.schoolID, in: tx)[day]?.at
        guard let deadline, now < deadline else { throw OrderMeals.Refused.closed }
        // A standing word that is as it was stays its giver's.
        let keepsStanding: Bool = try fromDay != nil && Self.of(child, meal, on: day, in: tx).fromDay == fromDay
        let undone: SQL = """
            \(Self.rows(child.id, meal, day)) and w.school_id = \(child.schoolID) and not (w.is_standing and \(keepsStanding))
                and not \(MealWishes.hasLapsed("w.said_by", on: "\(day)"))
            """
        try MealWishes.keepReplaced(where: undone, at: child.schoolID, by: by, in: tx)
        try tx.execute("delete from meal_wish w where \(undone)")
        // The standing word first: it takes the word of the day away.
        for case (let isStanding, let isWanted?) in [(true, keepsStanding ? nil : fromDay), (false, ofDay)] {
            try OrderMeals(
                school: child.schoolID, day: day, isStanding: isStanding, side: .family,
                choices: [.init(child: child.id, meal: meal, isWanted: isWanted)], by: by
            ).run(in: tx, at: now)
        }
        try StaleOrders.note(pupils: [child.id], in: tx)
        CanteenNews.ordersChanged.note([child.schoolID])
    }

    private static func rows(_ child: UUID, _ meal: MealKind, _ day: Day) -> SQL {
        "person_id = \(child) and meal = \(meal.rawValue) and side = \(OrderSide.family.rawValue) and from_on = \(day)"
    }
}
