import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Accepts an offline sale and charges it once, under its own day, at the price that the till showed.
///
/// The sale may arrive days later and more than once.
///
/// It is an ordinary sale, with the id that the till made. The charge is posted whatever the balance, and a shortfall
/// becomes a visible debt. If the class has been charged for the same meal meanwhile, that charge is returned
/// (`ReturnDoubleCharges`). If another till has sold it, the accountant decides (`RepeatedMeal`).
struct SettleSale {
    let sale: SellGoods
    /// The id of the price list that the till sold by.
    let prices: UUID
    /// Why the cashier took it back before it was sent: then it is stored as undone, and nothing is charged.
    var undoneBecause: String?

    /// For how many days after a pupil's last one a till may still know him: a move can be entered with an earlier day.
    static let daysAfterMove = 7

    struct Settled: Sendable, Equatable {
        let sale: Sale
        /// Whether the till may delete its copy; it must resend the sale while an earlier online attempt is pending.
        let isKept: Bool
    }

    /// - Throws: `SellGoods.Refused`, also for a bill that was paid in cash.
    func run(now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Settled {
        guard try !CashSale.exists(sale.saleID, in: transaction) else { throw SellGoods.Refused.differs }
        guard let (list, since) = try PriceList.kept(prices, of: sale.school, in: transaction) else {
            throw SellGoods.Refused.unknownPrices
        }
        let priced: Basket.Priced
        do { priced = try list.priced(sale.basket) } catch let refused as Basket.Refused { throw SellGoods.Refused.basket(refused) }
        // The till's time within what can be: after its prices were given out, and not ahead of ours.
        let soldAt = min(max(sale.soldAt ?? now, since), now)
        let day = try Directory.zone(of: sale.school, in: transaction).day(of: soldAt)
        let person = try buyer(at: soldAt, on: day, in: transaction)
        let meal = priced.meal?.rawValue ?? "buffet"
        let (had, meals) = try sale.servings(priced, of: person, on: day, isLate: true, in: transaction)
        let state: Sale.State = undoneBecause == nil ? .pending : .undone
        let isNew =
            try transaction.execute(
                """
                insert into sale (id, school_id, till_id, till_name, local_sequence, person_id, kind, meal, amount_kopecks, items, basket,
                    sold_by, sold_at, day, state, is_offline, portions, benefit, undone_because)
                values (\(sale.saleID), \(sale.school), \(sale.till?.id), \(sale.till?.name ?? ""), \(sale.localSequence), \(person),
                    \(sale.kind.rawValue), \(meal), \(priced.amount), \(JSON(priced.items)), \(JSON(sale.basket.lines)), \(sale.soldBy),
                    \(soldAt), \(day), \(state.rawValue), true, \(meals.storedPortions), \(meals.storedBenefit),
                    \(undoneBecause))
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
                    local_sequence = \(sale.localSequence), portions = \(meals.storedPortions), benefit = \(meals.storedBenefit)
                where id = \(sale.saleID)
                """)
        }
        try ReturnDoubleCharges.note(had, tillSale: sale.saleID, in: transaction)
        try RepeatedMeal.note(sale.saleID, repeating: had, secondPortions: sale.secondPortions, in: transaction)
        let number =
            1 + (try transaction.first("select coalesce(max(number), 0) from attempt where sale_id = \(sale.saleID)", as: Int.self) ?? 0)
        let charge = Attempt.chargeID(of: sale.saleID, number: number)
        try transaction.execute(
            "insert into attempt (charge_id, sale_id, number, state) values (\(charge), \(sale.saleID), \(number), 'asked')")
        try outbox.publish(
            Charge(
                chargeID: charge, saleID: sale.saleID, attempt: number, personID: person, amount: priced.amount, kind: sale.kind,
                what: priced.description, tillID: sale.till?.id, by: sale.soldBy, soldAt: soldAt, expiresAt: nil, offlineDay: day,
                allowanceID: try KnownAllowance.id(of: person, on: day, in: transaction), mealDay: day, portions: meals.portions,
                benefit: meals.benefit, schoolID: sale.school),
            in: transaction)
        guard let stored = try Sale.sale(sale.saleID, in: transaction) else { throw NotYet("the sale is being written") }
        return Settled(sale: stored, isKept: true)
    }

    /// Returns the buyer, who learns or works at the school now, or did when he ate.
    private func buyer(at soldAt: Date, on day: Day, in transaction: borrowing Transaction) throws -> UUID {
        do {
            return try sale.buyerID(at: soldAt, in: transaction)
        } catch SellGoods.Refused.noPupilHere {
            guard case .person(let person) = sale.buyer else { throw SellGoods.Refused.noPupilHere }
            let wasHere = try Directory.stays(ofPupils: [person], in: transaction).contains { stay in
                stay.schoolID == sale.school && (0...Self.daysAfterMove).contains { stay.includes(day - $0) }
            }
            let hasWorkedHere: Bool = try StaffAccount.of([person], in: transaction).first?.school == sale.school
            guard wasHere || hasWorkedHere else { throw SellGoods.Refused.noPupilHere }
            return person
        }
    }
}
