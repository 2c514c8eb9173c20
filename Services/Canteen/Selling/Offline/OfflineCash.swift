import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Accepts the cash sales that the cashier's page made without the network, each separately and idempotently.
///
/// The money is in the drawer, so neither a ban, a meal that was had, nor a buyer who has left refuses one.
struct OfflineCash {
    struct Request: Decodable, Sendable {
        struct Sold: Decodable, Sendable {
            let saleID: UUID
            let till: UUID?
            /// Nil for a buyer without a card.
            let buyer: UUID?
            let items: [Basket.Line]
            /// The id of the day's price list, from the till's offline data.
            let prices: UUID
            let soldAt: Date
            /// Who made it, which may not be its sender.
            let cashier: UUID?
            /// What the till left for the budget to pay; the next two fields count only with that.
            let budget: Money?
            let secondPortions: Set<MealKind>?
            let undoneBecause: String?
        }

        let sales: [Sold]
    }

    let database: Database
    let outbox: Outbox

    func settle(_ visit: Visit) async throws -> Answer {
        let sent: [Request.Sold] = try visit.json(Request.self).sales
        guard sent.count <= OfflineSales.maximumSales else { throw Problem(.contentTooLarge, "Too many sales at once") }
        var results: [OfflineSales.Result.Settled] = []
        for sold in sent {
            do {
                try await database.transaction { [outbox] in try Self.store(sold, visit, in: $0, outbox: outbox) }
                results.append(.init(saleID: sold.saleID, isKept: true, wrong: nil))
            } catch let refused as SellGoods.Refused {
                let wrong: String = visit.tr(TillAPI.problem(refused).title)
                results.append(.init(saleID: sold.saleID, isKept: false, wrong: wrong))
            }
        }
        return .json(OfflineSales.Result(sales: results))
    }

    private static func store(
        _ sold: Request.Sold, _ visit: Visit, in tx: borrowing Transaction, outbox: Outbox
    ) throws {
        let (school, chosen) = try TillForm.place(of: visit, in: tx)
        let till: Till? = try Till.everyone(of: school.id, in: tx).first { $0.id == sold.till } ?? chosen
        let sale = SellForCash(
            saleID: sold.saleID, school: school, till: till, person: sold.buyer, basket: Basket(lines: sold.items),
            soldBy: try OfflineAuthor.accept(sold.cashier, of: sold.saleID, at: school.id, visit, in: tx))
        guard try sale.repeated(in: tx) == nil else { return }
        if let child = sold.buyer, let budget = sold.budget, budget > .zero {
            let settle = SettleSale(
                sale: sale.shared(with: child, at: sold.soldAt, secondPortions: sold.secondPortions), prices: sold.prices,
                undoneBecause: sold.undoneBecause.flatMap(UndoSale.reason), budgetBesideCash: budget)
            _ = try settle.run(now: visit.now, in: tx, outbox: outbox)
            return
        }
        guard let (list, since) = try PriceList.kept(sold.prices, of: school.id, in: tx) else {
            throw SellGoods.Refused.unknownPrices
        }
        let priced: Basket.Priced
        do {
            priced = try list.priced(sale.basket)
        } catch let refused as Basket.Refused {
            throw SellGoods.Refused.basket(refused)
        }
        let soldAt: Date = min(max(sold.soldAt, since), visit.now)
        var buyer: UUID?
        if let named = sold.buyer, case .one = try FindBuyer.person(named, school: school.id, at: soldAt, in: tx) { buyer = named }
        _ = try sale.store(priced, buyer: buyer, soldAt: soldAt, isOffline: true, now: visit.now, in: tx, outbox: outbox)
    }
}
