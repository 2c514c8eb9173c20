import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A cashier takes cash for a basket, from anybody. A child who shows his card pays only what the budget leaves (`CashShare`).
///
/// The page makes the sale's id. Sent again with the same contents it changes nothing; with others it is refused.
struct SellForCash {
    enum Refused: Error, Equatable {
        case banned([BannedGood])
        /// Less was handed over than this price.
        case tooLittle(Money)
    }

    /// What a bill has put into the drawer.
    struct Paid: Sendable, Equatable {
        let cash: Money
        var fromBudget: Money = .zero
        var isUndone: Bool = false
    }

    let saleID: UUID
    let school: SchoolRecord
    let till: Till?
    /// Nil for a buyer without a card.
    let person: UUID?
    let basket: Basket
    let soldBy: UUID

    /// - Parameters:
    ///   - given: what the buyer handed over; nil for the exact sum.
    ///   - secondPortions: the meals of which the cashier has confirmed another portion.
    /// - Throws: `Refused`, `SellGoods.Refused`.
    func run(
        given: Money?, secondPortions: Set<MealKind>, now: Date, in tx: borrowing Transaction, outbox: Outbox
    ) throws -> Paid {
        if let person { try Serving.lock([person], in: tx) }
        if let known = try repeated(in: tx) { return known }
        let day: Day = school.zone.day(of: now)
        guard !school.isClosed(on: day) else { throw SellGoods.Refused.schoolClosed }
        let priced: Basket.Priced
        do {
            priced = try basket.priced(school: school.id, day: day, titles: SellGoods.russianTitle, in: tx)
        } catch let refused as Basket.Refused {
            throw SellGoods.Refused.basket(refused)
        }
        if let person {
            guard case .one = try FindBuyer.person(person, school: school.id, at: now, in: tx) else {
                throw SellGoods.Refused.noPupilHere
            }
            let bans: Bans = try priced.goods.isEmpty ? Bans.none : Bans.holding(for: person, in: tx)
            let banned: [BannedGood] = priced.goods.compactMap { bans.ban(on: $0) }
            guard banned.isEmpty else { throw Refused.banned(banned) }
            let meals: Set<MealKind> = Serving.meals(among: priced.items).subtracting(secondPortions)
            let had: [Serving] = try Serving.of([person], on: day, in: tx)[person] ?? []
            let repeated: [Serving] = had.filter { meals.contains($0.meal) }
            guard repeated.isEmpty else { throw SellGoods.Refused.alreadyServed(repeated) }
            let coverage: Coverage? = try priced.meal == nil ? nil : Coverage.of(person, at: school.id, on: day, in: tx)
            let budget: Money = Array(CashShare.budget(for: priced, by: coverage, had: had).values).total
            if budget > .zero {
                let cash: Money = priced.amount - budget
                guard given ?? cash >= cash else { throw Refused.tooLittle(cash) }
                let sale: SellGoods = shared(with: person, at: now, secondPortions: secondPortions)
                _ = try ServedSale(sale: sale, priced: priced, person: person, soldAt: now, day: day, cash: cash, receivedAt: now)
                    .store(in: tx, outbox: outbox)
                return Paid(cash: cash, fromBudget: budget)
            }
        }
        guard given ?? priced.amount >= priced.amount else { throw Refused.tooLittle(priced.amount) }
        return try store(priced, buyer: person, soldAt: now, isOffline: false, now: now, in: tx, outbox: outbox)
    }

    /// Returns the bill as a sale of which the budget pays a part.
    func shared(with child: UUID, at moment: Date, secondPortions: Set<MealKind>?) -> SellGoods {
        SellGoods(
            saleID: saleID, school: school.id, till: till, buyer: .person(child), basket: basket, kind: .personal, soldAt: moment,
            localSequence: nil, soldBy: soldBy, secondPortions: secondPortions)
    }

    /// Returns what was paid under this id before.
    ///
    /// - Throws: `SellGoods.Refused.differs` if that is another sale, or if the bill was paid from an account.
    func repeated(in tx: borrowing Transaction) throws -> Paid? {
        guard let known = try CashSale.locked(saleID, in: tx) else {
            let charged: Sale? = try Sale.sale(saleID, in: tx)
            if let charged, let person, let cash = try CashShare.taken(for: saleID, in: tx) {
                _ = try shared(with: person, at: charged.soldAt, secondPortions: nil).same(charged, person, in: tx)
                return Paid(cash: cash, fromBudget: charged.amount - cash, isUndone: charged.undoneBecause != nil)
            }
            // One that was taken back before an offline till sent it has left no cash.
            if charged?.state == .undone { return Paid(cash: .zero, isUndone: true) }
            guard charged == nil || charged?.state == .refused else { throw SellGoods.Refused.differs }
            return nil
        }
        guard known.schoolID == school.id, known.basket == basket.lines else { throw SellGoods.Refused.differs }
        return Paid(cash: known.amount, isUndone: known.isUndone)
    }

    /// Stores the sale and tells Ledger.
    func store(
        _ priced: Basket.Priced, buyer: UUID?, soldAt: Date, isOffline: Bool, now: Date,
        in tx: borrowing Transaction, outbox: Outbox
    ) throws -> Paid {
        guard priced.amount > .zero else { throw SellGoods.Refused.basket(.empty) }
        let stored: CashSale? = try tx.record(
            """
            insert into cash_sale (id, school_id, till_id, till_name, person_id, meal, amount_kopecks, items, portions,
                basket, sold_by, sold_at, day, is_offline, received_at)
            values (\(saleID), \(school.id), \(till?.id), \(till?.name ?? ""), \(buyer),
                \(priced.meal?.rawValue ?? "buffet"), \(priced.amount), \(JSON(priced.items)), \(JSON(priced.portions)),
                \(JSON(basket.lines)), \(soldBy), \(soldAt), \(school.zone.day(of: soldAt)), \(isOffline), \(now))
            on conflict (id) do nothing
            returning \(CashSale.list)
            """, as: CashSale.self)
        guard let stored else {
            guard let known = try repeated(in: tx) else { throw NotYet("the sale is being written") }
            return known
        }
        try outbox.publish(stored.event, in: tx)
        return Paid(cash: stored.amount)
    }
}
