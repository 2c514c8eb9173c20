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
    /// What the till counted on from the budget when it took the rest in cash; nil for a sale from the account.
    var budgetBesideCash: Money?

    /// For how many days after a pupil's last one a till may still know him: a move can be entered with an earlier day.
    static let daysAfterMove = 7

    typealias Settled = ServedSale.Settled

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
        let served = ServedSale(
            sale: sale, priced: priced, person: person, soldAt: soldAt, day: day, undoneBecause: undoneBecause,
            allowance: try budgetBesideCash == nil ? KnownAllowance.id(of: person, on: day, in: transaction) : nil,
            cash: budgetBesideCash.map { priced.amount - min($0, priced.amount) })
        return try served.store(in: transaction, outbox: outbox)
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
