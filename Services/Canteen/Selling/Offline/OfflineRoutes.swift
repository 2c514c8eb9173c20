import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Routes for offline selling: a till downloads its data beforehand and uploads its sales afterwards.
///
/// The cashier's page and third-party tills use the same handlers.
struct OfflineRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let sales = OfflineSales(database: database, outbox: outbox)
        let presented: @Sendable (String) async throws -> PresentedDevice? = Till.door(database)
        book.get("/canteen/till/supply", .sellAtTill, about: .anySchool) { try await sales.supply($0) }
        book.post("/canteen/till/offline-sales", .sellAtTill, about: .anySchool) { try await sales.settle($0) }
        book.page("/canteen/till/shift", .sellAtTill, about: .anySchool) { [database] in try await ShiftPage(for: $0, database) }
        book.form(
            "/canteen/till/shift", .sellAtTill, about: .anySchool, inputs: DrawerForm.inputs,
            again: { [database] in try await ShiftPage(for: $0, database, errors: $1) }
        ) { [database] in try await DrawerForm(database: database).count($0) }
        let cash = OfflineCash(database: database, outbox: outbox)
        book.post("/canteen/till/offline-cash-sales", .sellAtTill, about: .anySchool) { try await cash.settle($0) }
        let undoings = OfflineUndoings(database: database, outbox: outbox)
        book.post("/canteen/till/offline-undoings", .sellAtTill, about: .anySchool) { try await undoings.settle($0) }
        book.open(.get, "/canteen/till-worker.js") { _ in .bytes(try OfflineSales.worker(), type: "text/javascript; charset=utf-8") }
        book.device(.get, "/canteen/tills/self/supply", presented) { try await sales.supply($0) }
        book.device(.post, "/canteen/tills/self/offline-sales", presented) { try await sales.settle($0) }
    }
}

/// Serves a till's offline data, and accepts its offline sales, each separately and idempotently.
struct OfflineSales {
    struct Request: Decodable, Sendable {
        struct Sold: Decodable, Sendable {
            let saleID: UUID
            /// The sale's number in the till's own sequence.
            let sequence: Int64?
            let till: UUID?
            let person: UUID
            let items: [Basket.Line]
            /// The id of the day's price list, from the till's offline data.
            let prices: UUID
            let soldAt: Date
            /// The meals of which the cashier confirmed a second portion.
            let secondPortions: Set<MealKind>?
            /// Why the cashier took the sale back before it was sent.
            let undoneBecause: String?
            /// Who made it, which may not be its sender.
            let cashier: UUID?
        }

        let sales: [Sold]
    }

    struct Result: Encodable, Sendable {
        struct Settled: Encodable, Sendable {
            let saleID: UUID
            /// Whether Canteen has stored the sale; else the till sends it again.
            let isKept: Bool
            /// Why the sale can never be accepted; the till keeps it for the accountant.
            let wrong: String?
        }

        let sales: [Settled]
    }

    /// The maximum number of sales in one request; the cashier's page sends fewer.
    static let maximumSales = 200

    let database: Database
    let outbox: Outbox

    func supply(_ visit: Visit) async throws -> Answer {
        .json(
            try await database.transaction { tx in
                let (school, till) = try Self.place(visit, in: tx)
                return try TillSupply(school: school, till: till, in: tx, visit)
            })
    }

    func settle(_ visit: Visit) async throws -> Answer {
        let sent = try visit.json(Request.self).sales
        guard sent.count <= Self.maximumSales else { throw Problem(.contentTooLarge, "Too many sales at once") }
        let (school, till, tills) = try await database.read { tx in
            let (school, till) = try Self.place(visit, in: tx)
            return (school, till, try Till.everyone(of: school.id, in: tx))
        }
        var results: [Result.Settled] = []
        // In the order in which they were sold, each by itself: one that cannot be taken holds up no other.
        for sold in sent {
            do {
                let settled: SettleSale.Settled = try await database.transaction { [outbox] tx in
                    let isPage: Bool = visit.device == nil
                    let by: UUID? = try isPage ? OfflineAuthor.accept(sold.cashier, of: sold.saleID, at: school.id, visit, in: tx) : nil
                    let sale = SellGoods(
                        saleID: sold.saleID, school: school.id, till: isPage ? tills.first { $0.id == sold.till } ?? till : till,
                        buyer: .person(sold.person), basket: Basket(lines: sold.items), kind: .personal, soldAt: sold.soldAt,
                        localSequence: sold.sequence, soldBy: by, secondPortions: sold.secondPortions)
                    return try SettleSale(sale: sale, prices: sold.prices, undoneBecause: sold.undoneBecause.flatMap(UndoSale.reason))
                        .run(now: visit.now, in: tx, outbox: outbox)
                }
                results.append(.init(saleID: sold.saleID, isKept: settled.isKept, wrong: nil))
            } catch let refused as SellGoods.Refused {
                results.append(.init(saleID: sold.saleID, isKept: false, wrong: visit.tr(TillAPI.problem(refused).title)))
            }
        }
        return .json(Result(sales: results))
    }

    /// Returns the script of the service worker that lets the cashier's page run offline.
    static func worker() throws -> Data {
        try Data(contentsOf: Bundle.module.bundleURL.appendingPathComponent("Views/till/worker.js"))
    }

    private static func place(_ visit: Visit, in tx: borrowing Transaction) throws -> (SchoolRecord, Till?) {
        if let device = visit.device {
            guard let school = try Directory.school(device.schoolID, in: tx) else { throw Problem.notFound }
            return (school, Till(device))
        }
        return try TillForm.place(of: visit, in: tx)
    }
}
