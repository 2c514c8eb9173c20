import Directory
import Foundation
import Kernel
import Postgres

/// «Scan and go»: what a card alone buys, and when the cashier has to look first.
enum ScannedMeal: Sendable {
    /// The buyer's own portion of the meal is sold at once.
    case sell(person: UUID, item: UUID)
    /// The portion goes onto the bill, and the cashier reads the diet before she sells it.
    case hasDiet(person: UUID, item: UUID)
    case hasHad(person: UUID, Serving)
    /// The buyer's ration has no such meal today.
    case noMeal(person: UUID)
    /// The text is no working card of this school; a name or an account's number buys nothing by itself.
    case noCard

    static func of(
        card: String, _ meal: MealKind, at school: UUID, on day: Day, now: Date, in tx: borrowing Transaction
    ) throws -> ScannedMeal {
        // The second look-up finds out whether the same digits are somebody else's account.
        guard case .one(let buyer) = try FindBuyer.card(card, school: school, at: now, in: tx), !buyer.hasLeft,
            case .one = try FindBuyer.find(card, school: school, at: now, in: tx)
        else { return .noCard }
        let had: [Serving] = try Serving.of([buyer.id], on: day, in: tx)[buyer.id] ?? []
        if let serving = had.first(where: { $0.meal == meal }) { return .hasHad(person: buyer.id, serving) }
        let served: [MenuOfDay.Served] = try MenuOfDay.served(school: school, day: day, in: tx)
        let own: [MenuOfDay.Served] = try Eater.of(buyer, on: day, in: tx).meals(of: served)
        guard let item = own.first(where: { $0.meal.kind == meal })?.id else { return .noMeal(person: buyer.id) }
        let diets: [Diet] = try Diet.of([buyer.id], on: day, in: tx)[buyer.id] ?? []
        return diets.isEmpty ? .sell(person: buyer.id, item: item) : .hasDiet(person: buyer.id, item: item)
    }
}

extension MealKind {
    /// The minute of the day until which the till proposes this meal for «scan and go».
    var usualEnd: Int {
        switch self {
        case .breakfast: 11 * 60
        case .secondBreakfast: 12 * 60
        case .lunch: 15 * 60 + 30
        case .snack: 17 * 60 + 30
        case .dinner: 20 * 60
        case .secondDinner: 24 * 60
        }
    }
}
