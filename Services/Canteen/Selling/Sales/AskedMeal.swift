import Events
import Foundation
import Kernel
import Postgres
import Web

/// A stored attempt to charge a class's meal, which has not been sent to Ledger yet.
struct AskedMeal {
    let sale: UUID
    let number: Int
    let child: UUID
    let amount: Money

    var chargeID: UUID { Attempt.chargeID(of: sale, number: number) }

    /// Returns the name of a meal's sale or charge, always in Russian.
    ///
    /// - Parameter day: statements list a charge under its posting day, so an earlier meal names its own: «Обед за 19 ноября».
    static func title(of meal: MealKind, on day: Day?, isEaten: Bool = true) -> String {
        let title: String = SellGoods.russianTitle(meal) + (day.map { " за \(Format(.russian).date($0))" } ?? "")
        return isEaten ? title : "\(title), не отменён вовремя"
    }

    /// Starts a new attempt for each sale that is still refused, at the sale's original price. The caller holds `Serving.lock`.
    static func retry(_ refused: [UUID], by seller: UUID, in transaction: borrowing Transaction) throws -> [AskedMeal] {
        guard !refused.isEmpty else { return [] }
        // Sales before attempts, always, so that no two wait for each other; whoever comes second finds it pending.
        _ = try transaction.rows("select id from sale where id = any(\(refused)) order by id for update", as: UUID.self)
        let opened: [(UUID, UUID, Money, Int?)] = try transaction.rows(
            """
            update sale set state = 'pending', reason = null, available_kopecks = null, limit_left_kopecks = null, sold_by = \(seller)
            where id = any(\(refused)) and state = 'refused'
            returning id, person_id, amount_kopecks, (select max(number) from attempt where sale_id = sale.id)
            """, as: UUID.self, UUID.self, Money.self, Int?.self)
        let asked: [AskedMeal] = opened.map { AskedMeal(sale: $0.0, number: ($0.3 ?? 0) + 1, child: $0.1, amount: $0.2) }
        try transaction.execute(
            """
            insert into attempt (charge_id, sale_id, number, state)
            select charge, sale, number, 'asked' from unnest(\(asked.map(\.chargeID)), \(asked.map(\.sale)), \(asked.map(\.number)))
                as a (charge, sale, number)
            """)
        return asked
    }

    /// Stores with each sale the portions and the budget's benefit that its attempt names.
    static func store(_ meals: [SoldMeals], of attempts: [AskedMeal], in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update sale set portions = said.portions, benefit = said.benefit
            from unnest(\(attempts.map(\.sale)), \(meals.map(\.storedPortions)), \(meals.map(\.storedBenefit)))
                as said (id, portions, benefit)
            where sale.id = said.id and sale.id = any(\(attempts.map(\.sale)))
            """)
    }
}
