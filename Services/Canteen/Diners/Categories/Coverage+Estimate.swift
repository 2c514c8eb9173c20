import Events
import Foundation
import Kernel
import Postgres

extension Coverage {
    /// Estimates what the budget will pay of meals that are not charged yet; Ledger decides it when they are.
    ///
    /// - Parameter prices: of one portion of each meal that the child eats on the day.
    func budgetParts(of prices: [MealKind: Money]) -> [MealKind: Money] {
        let portions: [SoldPortions] = prices.map { SoldPortions(meal: $0.rawValue, ration: "", price: $1, quantity: 1) }
        let sale = BudgetDay.Sale(
            id: school, soldAt: .distantPast, portions: portions, left: portions.map(\.price).total, refunded: [])
        let rests: [BudgetDay.Category] = categories.map {
            BudgetDay.Category(id: $0.id, meals: $0.meals.map(\.rawValue), rate: $0.rate - $0.paid, isByGrade: $0.isFirst)
        }
        let parts: [BudgetPart] = BudgetDay(sales: [sale], categories: rests).parts[sale.id] ?? []
        return Dictionary(
            parts.compactMap { part in MealKind(rawValue: part.meal).map { ($0, part.amount) } }, uniquingKeysWith: +)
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
