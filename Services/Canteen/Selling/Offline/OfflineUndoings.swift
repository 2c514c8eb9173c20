import Directory
import Foundation
import HTTPTypes
import Messaging
import Postgres
import Web

/// Accepts what a cashier took back without the network, each separately and idempotently.
struct OfflineUndoings {
    struct Request: Decodable, Sendable {
        struct Undone: Decodable, Sendable {
            let saleID: UUID
            let reason: String
            let undoneAt: Date
            /// Who made it, which may not be its sender.
            let cashier: UUID?
        }

        let sales: [Undone]
    }

    /// For how long after the press an undoing is believed; the offline data last no longer.
    static let maximumDelay: TimeInterval = 7 * 86_400

    let database: Database
    let outbox: Outbox

    func settle(_ visit: Visit) async throws -> Answer {
        let sent: [Request.Undone] = try visit.json(Request.self).sales
        guard sent.count <= OfflineSales.maximumSales else { throw Problem(.contentTooLarge, "Too many sales at once") }
        var results: [OfflineSales.Result.Settled] = []
        for undone in sent {
            guard let reason = UndoSale.reason(from: undone.reason) else {
                results.append(.init(saleID: undone.saleID, isKept: false, wrong: visit.tr("Say why it was a mistake")))
                continue
            }
            let moment: Date = min(max(undone.undoneAt, visit.now - Self.maximumDelay), visit.now)
            do {
                let isKept: Bool = try await database.transaction { [outbox] tx in
                    let school: UUID = try TillForm.place(of: visit, in: tx).school.id
                    let cashier: UUID = try OfflineAuthor.accept(
                        undone.cashier, of: undone.saleID, isUndoing: true, at: school, visit, in: tx)
                    let undo = UndoSale(saleID: undone.saleID, reason: reason, by: cashier)
                    return try undo.settle(at: school, pressedAt: moment, now: visit.now, in: tx, outbox: outbox)
                }
                results.append(.init(saleID: undone.saleID, isKept: isKept, wrong: nil))
            } catch UndoSale.Refused.tooLate {
                results.append(.init(saleID: undone.saleID, isKept: false, wrong: visit.tr(UndoSale.problem.title)))
            }
        }
        return .json(OfflineSales.Result(sales: results))
    }
}
