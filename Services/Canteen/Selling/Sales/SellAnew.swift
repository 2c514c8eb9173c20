import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Undoes a till's paid sale and sells its remaining items again, under an id derived from the old one.
///
/// The child has eaten, so the new sale is posted whatever the balance, like an offline sale.
struct SellAnew {
    /// The sale to replace; the caller has locked it and also holds `Serving.lock`.
    let sale: Sale
    /// One portion of this meal is left out.
    var without: MealKind?
    /// The reason shown to the family, in Russian like the accounts.
    let reason: String
    /// The reason that an operator sees in Ledger.
    let note: String

    /// - Returns: `rest`, the new sale's id, nil if no items remain; `isDone` is false if the old sale is not paid.
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> (isDone: Bool, rest: UUID?) {
        guard try UndoSale.withdraw(sale, because: reason, note: note, in: transaction, outbox: outbox) else { return (false, nil) }
        let (items, meals) = rest(of: try SoldMeals.of(sale.id, in: transaction))
        let amount = items.map { $0.price * $0.quantity }.total
        guard amount > .zero else { return (true, nil) }
        let id = UUID.derived(from: sale.id, "anew")
        let charge = Attempt.chargeID(of: id, number: 1)
        let meal = MealKind.allCases.first(where: Serving.meals(among: items).contains)
        let soldBy = try transaction.first(
            """
            insert into sale (id, school_id, till_id, till_name, person_id, kind, meal, amount_kopecks, items, basket, sold_by, sold_at, day,
                state, is_offline, portions, benefit)
            select \(id), school_id, till_id, till_name, person_id, kind, \(meal?.rawValue ?? "buffet"), \(amount), \(JSON(items)), basket,
                sold_by, sold_at, day, 'pending', true, \(meals.storedPortions), \(meals.storedBenefit)
            from sale where id = \(sale.id)
            returning sold_by
            """, as: UUID?.self)
        try RepeatedMeal.carry(from: sale.id, to: id, without: without, in: transaction)
        try transaction.execute("insert into attempt (charge_id, sale_id, number, state) values (\(charge), \(id), 1, 'asked')")
        try outbox.publish(
            Charge(
                chargeID: charge, saleID: id, attempt: 1, personID: sale.personID, amount: amount, kind: sale.kind,
                what: Basket.Priced(items: items, amount: amount, meal: meal, goods: []).description, tillID: sale.tillID,
                by: soldBy ?? nil, soldAt: sale.soldAt, offlineDay: sale.day, mealDay: sale.day, portions: meals.portions,
                benefit: meals.benefit, schoolID: sale.schoolID),
            in: transaction)
        return (true, id)
    }

    private func rest(of meals: SoldMeals) -> (items: [SoldItem], meals: SoldMeals) {
        guard let without, let line = sale.items.firstIndex(where: { Serving.meals(among: [$0]) == [without] }) else {
            return (sale.items, meals)
        }
        var items = sale.items
        var portions = meals.portions ?? []
        let item = items[line]
        items[line] = SoldItem(name: item.name, quantity: item.quantity - 1, price: item.price, parts: item.parts)
        if let place = portions.firstIndex(where: { $0.meal == without.rawValue && $0.price == item.price }) {
            let one = portions[place]
            portions[place] = SoldPortions(meal: one.meal, ration: one.ration, price: one.price, quantity: one.quantity - 1)
        }
        portions.removeAll { $0.quantity <= 0 }
        let covered = meals.benefit?.portions.filter { $0.meal != without.rawValue } ?? []
        let benefit = meals.benefit.flatMap {
            covered.isEmpty ? nil : MealBenefit(schoolID: $0.schoolID, grade: $0.grade, portions: covered)
        }
        return (items.filter { $0.quantity > 0 }, SoldMeals(portions: portions.isEmpty ? nil : portions, benefit: benefit))
    }
}
