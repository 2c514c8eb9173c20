import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A sale whose food is handed out whatever Ledger answers: one made offline, or one whose family's share is paid in cash.
///
/// It is stored with `is_offline`, so nobody gives it up, and its charge is posted whatever the balance.
struct ServedSale {
    struct Settled: Sendable, Equatable {
        let sale: Sale
        /// Whether the till may delete its copy; it must resend the sale while an earlier online attempt is pending.
        let isKept: Bool
    }

    let sale: SellGoods
    let priced: Basket.Priced
    let person: UUID
    let soldAt: Date
    let day: Day
    /// Why the cashier took it back before it was sent: then it is stored as undone, and nothing is charged.
    var undoneBecause: String?
    var allowance: UUID?
    /// The family's share, if it was paid in cash.
    var cash: Money?
    /// `soldAt` for a sale that was made with the network; by default the moment at which it is stored.
    var receivedAt: Date?

    /// Stores the sale and asks for its charge, once.
    ///
    /// - Throws: `SellGoods.Refused.differs`.
    func store(in transaction: borrowing Transaction, outbox: Outbox) throws -> Settled {
        let meal = priced.meal?.rawValue ?? "buffet"
        let (had, meals) = try sale.servings(priced, of: person, on: day, isLate: true, in: transaction)
        let state: Sale.State = undoneBecause == nil ? .pending : .undone
        let isNew =
            try transaction.execute(
                """
                insert into sale (id, school_id, till_id, till_name, local_sequence, person_id, kind, meal, amount_kopecks, items, basket,
                    sold_by, sold_at, day, state, is_offline, portions, benefit, undone_because, received_at)
                values (\(sale.saleID), \(sale.school), \(sale.till?.id), \(sale.till?.name ?? ""), \(sale.localSequence), \(person),
                    \(sale.kind.rawValue), \(meal), \(priced.amount), \(JSON(priced.items)), \(JSON(sale.basket.lines)), \(sale.soldBy),
                    \(soldAt), \(day), \(state.rawValue), true, \(meals.storedPortions), \(meals.storedBenefit),
                    \(undoneBecause), coalesce(\(receivedAt), now()))
                on conflict (id) do nothing
                """) == 1
        if !isNew || state == .undone {
            guard let known = try Sale.locked(sale.saleID, in: transaction) else { throw NotYet("the sale is being written") }
            _ = try sale.same(known, person, in: transaction)
            let isOffline = try transaction.first("select is_offline from sale where id = \(sale.saleID)", as: Bool.self) ?? false
            guard known.state == .refused, !isOffline, state != .undone else {
                return Settled(sale: known, isKept: known.state != .pending || isOffline)
            }
            // It was tried as the network went, and the till never heard that it was refused: the child has eaten all the same.
            try transaction.execute(
                """
                update sale set state = 'pending', reason = null, available_kopecks = null, limit_left_kopecks = null, banned = null,
                    is_offline = true, amount_kopecks = \(priced.amount), items = \(JSON(priced.items)), sold_at = \(soldAt), day = \(day),
                    local_sequence = \(sale.localSequence), portions = \(meals.storedPortions), benefit = \(meals.storedBenefit),
                    sold_by = coalesce(\(sale.soldBy), sold_by)
                where id = \(sale.saleID)
                """)
        }
        try ReturnDoubleCharges.note(had, tillSale: sale.saleID, in: transaction)
        try RepeatedMeal.note(sale.saleID, repeating: had, secondPortions: sale.secondPortions, in: transaction)
        try charge(meals, in: transaction, outbox: outbox)
        guard let stored = try Sale.sale(sale.saleID, in: transaction) else { throw NotYet("the sale is being written") }
        return Settled(sale: stored, isKept: true)
    }

    private func charge(_ meals: SoldMeals, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let number =
            1 + (try transaction.first("select coalesce(max(number), 0) from attempt where sale_id = \(sale.saleID)", as: Int.self) ?? 0)
        let charge = Attempt.chargeID(of: sale.saleID, number: number)
        try transaction.execute(
            "insert into attempt (charge_id, sale_id, number, state) values (\(charge), \(sale.saleID), \(number), 'asked')")
        let share: CashShareChanged? = try takeCash(meals, in: transaction, outbox: outbox)
        try outbox.publish(
            Charge(
                chargeID: charge, saleID: sale.saleID, attempt: number, personID: person, amount: priced.amount, kind: sale.kind,
                what: priced.description, tillID: sale.till?.id, by: sale.soldBy, soldAt: soldAt, expiresAt: nil, offlineDay: day,
                allowanceID: allowance, mealDay: day, portions: meals.portions,
                benefit: meals.benefit, schoolID: sale.school, cash: share),
            in: transaction)
    }

    private func takeCash(_ meals: SoldMeals, in transaction: borrowing Transaction, outbox: Outbox) throws -> CashShareChanged? {
        guard let cash else { return nil }
        let coverage: Coverage? = try meals.benefit == nil ? nil : Coverage.of(person, at: sale.school, on: day, in: transaction)
        let had: [Serving] = try Serving.of([person], on: day, in: transaction)[person]?.filter { $0.sale != sale.saleID } ?? []
        let budget: [MealKind: Money] = CashShare.budget(for: priced, by: coverage, had: had)
        return try CashShare.take(CashShare.parts(of: cash, for: priced, budget: budget), for: sale.saleID, in: transaction, outbox: outbox)
    }
}
