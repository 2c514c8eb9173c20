import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Sells a meal anew that Ledger had refunded as not eaten, once two people have agreed there that it was eaten.
///
/// The refunded sale stays as it is. The new one has the id that Ledger names, so a repeated message sells nothing. The child has eaten,
/// so it is posted whatever the balance, like an offline sale of its day.
struct SellRefundedMeal {
    let confirmed: MealRechargeConfirmed

    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try Serving.lock([confirmed.personID], in: tx)
        guard let sale = try Sale.sale(confirmed.refundedSaleID, in: tx), sale.personID == confirmed.personID else { return }
        let id: UUID = confirmed.saleID
        let paid: Set<String> = try mealsPaidSince(sale, in: tx)
        let portions: [SoldPortions] = confirmed.portions.filter { !paid.contains($0.meal) }
        let amount: Money = confirmed.amount - confirmed.portions.filter { paid.contains($0.meal) }.map { $0.price * $0.quantity }.total
        guard amount > .zero else { return }
        let items: [SoldItem] = amount == sale.amount ? sale.items : Self.items(of: sale, portions, within: amount)
        let meal: MealKind? = MealKind.allCases.first { kind in portions.contains { $0.meal == kind.rawValue } }
        let coverage: Coverage? = try Coverage.of(sale.personID, at: sale.schoolID, on: sale.day, in: tx)
        let meals: SoldMeals = SoldMeals(
            portions: portions.isEmpty ? nil : portions, benefit: coverage?.benefit(for: portions))
        let added: Int = try tx.execute(
            """
            insert into sale (id, school_id, till_id, till_name, person_id, kind, meal, amount_kopecks, items, basket, sold_by, sold_at,
                day, state, class_id, is_offline, portions, benefit)
            select \(id), school_id, till_id, till_name, person_id, kind, \(meal?.rawValue ?? "buffet"), \(amount), \(JSON(items)),
                basket, \(confirmed.by), sold_at, day, 'pending', class_id, class_id is null, \(meals.storedPortions),
                \(meals.storedBenefit)
            from sale where id = \(sale.id)
            on conflict (id) do nothing
            """)
        guard added == 1 else { return }
        let charge: UUID = Attempt.chargeID(of: id, number: 1)
        try tx.execute("insert into attempt (charge_id, sale_id, number, state) values (\(charge), \(id), 1, 'asked')")
        let goods: String = Basket.Priced(items: items, amount: amount, meal: meal, goods: []).description
        let what: String = meal.flatMap { items.count == 1 ? AskedMeal.title(of: $0, on: sale.day) : nil } ?? goods
        try outbox.publish(
            Charge(
                chargeID: charge, saleID: id, attempt: 1, personID: sale.personID, amount: amount, kind: sale.kind,
                what: "\(what), списано снова", tillID: sale.tillID, by: confirmed.by, soldAt: sale.soldAt, offlineDay: sale.day,
                mealDay: sale.day, portions: meals.portions, benefit: meals.benefit, schoolID: sale.schoolID),
            in: tx)
    }

    /// Returns the meals of the sale's day that another sale has charged since the refund, such as one that an offline till sent late.
    private func mealsPaidSince(_ sale: Sale, in tx: borrowing Transaction) throws -> Set<String> {
        let servings: [Serving] = try Serving.of([sale.personID], on: sale.day, withRefunded: true, in: tx)[sale.personID] ?? []
        // A meal that is sold anew keeps the time of its refunded sale.
        let refunded: Set<Date> = Set(servings.filter(\.wasRefunded).map(\.soldAt))
        return Set(servings.filter { !refunded.contains($0.soldAt) }.map(\.meal.rawValue))
    }

    /// Returns the items of a part of a sale; all its goods of the buffet are one item.
    private static func items(of sale: Sale, _ portions: [SoldPortions], within amount: Money) -> [SoldItem] {
        let meals: [SoldItem] = portions.map { sold in
            let name: String = MealKind(rawValue: sold.meal).map(SellGoods.russianTitle) ?? sold.meal
            let dishes: [SoldPart] = sale.items.first { $0.name.hasPrefix(name) && !$0.parts.isEmpty }?.parts ?? []
            return SoldItem(name: name, quantity: sold.quantity, price: sold.price, parts: dishes)
        }
        let goods: Money = amount - meals.map { $0.price * $0.quantity }.total
        return meals + (goods > .zero ? [SoldItem(name: "Буфет", quantity: 1, price: goods, parts: [])] : [])
    }
}
