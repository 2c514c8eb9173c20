import Events
import Foundation
import Kernel
import Postgres

extension Coverage {
    /// Estimates what the budget will pay of meals that are not charged yet; Ledger decides it when they are.
    ///
    /// - Parameter prices: of one portion of each meal that the child eats on the day.
    func budgetParts(of prices: [MealKind: Money]) -> [MealKind: Money] {
        var left: [Money] = categories.map { max(.zero, $0.rate - $0.paid) }
        var parts: [MealKind: Money] = [:]
        for meal in MealKind.allCases {
            guard let price = prices[meal] else { continue }
            let covering: [Int] = categories.indices.filter { categories[$0].meals.contains(meal) }
            guard let payer = covering.max(by: { min(price, left[$0]) < min(price, left[$1]) }) else { continue }
            let part: Money = min(price, left[payer])
            parts[meal] = part
            left[payer] -= part
        }
        return parts
    }

    /// Estimates what the budget would have paid of a sale that was refused; nil for nothing.
    static func budgetPart(ofRefused sale: UUID, in transaction: borrowing Transaction) throws -> Money? {
        guard let benefit = try SoldMeals.of(sale, in: transaction).benefit,
            let (child, day) = try transaction.first(
                "select person_id, day from sale where id = \(sale)", as: UUID.self, Day.self),
            let coverage = try of(child, at: benefit.schoolID, on: day, in: transaction)
        else { return nil }
        var prices: [MealKind: Money] = [:]
        for portion in benefit.portions {
            if let meal = MealKind(rawValue: portion.meal) { prices[meal] = portion.price }
        }
        let total: Money = Array(coverage.budgetParts(of: prices).values).total
        return total > .zero ? total : nil
    }
}
