public import Foundation
public import Kernel

/// What the budget owes for one child's meals of one day at one school (SM-3, SM-5), whenever the facts came.
///
/// Ledger recounts by it, and Canteen's check of a month names the same differences.
public struct BudgetDay: Sendable, Equatable {
    /// A category that the child has on the day.
    public struct Category: Sendable, Equatable {
        public let id: UUID
        public let meals: [String]
        public let rate: Money
        public let isByGrade: Bool
        /// The budget that pays; it changes no sum, so an estimate leaves it out.
        public let budget: MealBudget?

        public init(id: UUID, meals: [String], rate: Money, isByGrade: Bool, budget: MealBudget? = nil) {
            self.id = id
            self.meals = meals
            self.rate = rate
            self.isByGrade = isByGrade
            self.budget = budget
        }
    }

    /// A paid sale with what was refunded of it.
    public struct Sale: Sendable, Equatable {
        public let id: UUID
        public let soldAt: Date
        public let portions: [SoldPortions]
        /// Its amount less all refunds, whether they name lines or not.
        public let left: Money
        public let refunded: [RefundedLine]

        public init(id: UUID, soldAt: Date, portions: [SoldPortions], left: Money, refunded: [RefundedLine]) {
            self.id = id
            self.soldAt = soldAt
            self.portions = portions
            self.left = left
            self.refunded = refunded
        }

        /// The price of its dearest portion of a meal, as far as that was not refunded; zero if it has none.
        public func price(of meal: String) -> Money {
            portions.enumerated().filter { $0.element.meal == meal }.map { line, sold -> Money in
                min(sold.price, sold.price * sold.quantity - refunded.filter { $0.line == line }.map(\.amount).total)
            }.max() ?? .zero
        }
    }

    /// The meals in the order of the day.
    public static let meals: [String] = ["breakfast", "secondBreakfast", "lunch", "snack", "dinner", "secondDinner"]

    /// What the categories owe, by the id of the sale.
    public private(set) var parts: [UUID: [BudgetPart]] = [:]

    public init(sales: [Sale], categories: [Category]) {
        let sales: [Sale] = sales.sorted { ($0.soldAt, $0.id.text) < ($1.soldAt, $1.id.text) }
        let categories: [Category] = categories.sorted { ($0.meals.count, $0.id.text) < ($1.meals.count, $1.id.text) }
        for meal in Self.meals {
            let prices: [(sale: UUID, price: Money)] = sales.map { sale in
                (sale.id, min(sale.price(of: meal), sale.left - (parts[sale.id]?.amount ?? .zero)))
            }
            guard let first = prices.first(where: { $0.price > .zero }),
                let part = part(of: meal, price: first.price, among: categories)
            else { continue }
            parts[first.sale, default: []].append(part)
        }
    }

    /// What each category owes for the whole day.
    public var totals: [UUID: Money] {
        Dictionary(parts.values.joined().map { ($0.categoryID, $0.amount) }, uniquingKeysWith: +)
    }

    /// A category by grade that has paid nothing yet pays first; else the one that can pay most, of equals the first.
    private func part(of meal: String, price: Money, among categories: [Category]) -> BudgetPart? {
        let paid: [UUID: Money] = totals
        var best: (rank: (Int, Money, Int), id: UUID)?
        for category in categories where category.meals.contains(meal) {
            let amount: Money = min(price, category.rate - (paid[category.id] ?? .zero))
            let isFirst: Bool = category.isByGrade && paid[category.id] == nil
            let rank: (Int, Money, Int) = (isFirst ? 1 : 0, amount, category.isByGrade ? 1 : 0)
            if amount > .zero, best.map({ rank > $0.rank }) ?? true { best = (rank, category.id) }
        }
        return best.map { BudgetPart(categoryID: $0.id, meal: meal, amount: $0.rank.1) }
    }
}
