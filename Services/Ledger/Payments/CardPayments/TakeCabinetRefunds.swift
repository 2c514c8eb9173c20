import Foundation
import Kernel
import Logging
import Messaging
import Postgres

/// Reads a payment's refunds from the acquirer and takes those that we did not ask for off the accounts, each once.
///
/// A notification and the nightly comparison are only reasons to read. While a refund of ours is under way whose ID we
/// do not know, any refund in the list may be that one: nothing is taken then, and the list is read again later.
struct TakeCabinetRefunds: Sendable {
    let database: Database
    let outbox: Outbox
    let shops: CardShops
    let logger: Logger

    /// Reads the refunds of a payment that ``Transaction/recheck(_:at:)`` has named, and ends that if nothing waits.
    ///
    /// - Returns: how many refunds were taken.
    @discardableResult
    func run(_ id: UUID, at now: Date) async throws -> Int {
        let read = try await database.read { tx in
            (
                hints: try tx.first("select hints from card_recheck where id = \(id)", as: Int.self),
                shared: try tx.sharedPayment(of: id)
            )
        }
        guard let first = read.shared?.first else { return 0 }
        do {
            let shop: CardShop = try await database.read { try shops.shop(of: first, in: $0) }
            var told: [AcquirerRefund] = []
            if let payment = first.acquirerID { told = try await shop.acquirer.refunds(of: payment) }
            return try await database.transaction { [told] tx in
                let taken: Int? = try take(told, of: first, shop: shop.number, in: tx, at: now)
                let waits: Bool = taken == nil || told.contains { $0.status == .pending }
                if waits {
                    let next: Date = now + (taken == nil ? 30 : 600)
                    try tx.execute(
                        "update card_recheck set ask_at = \(next) where id = \(id) and hints = \(read.hints)")
                } else {
                    try tx.execute("delete from card_recheck where id = \(id) and hints = \(read.hints)")
                }
                return taken ?? 0
            }
        } catch let failure as AcquirerFailure {
            logger.warning("refunds were not read", metadata: ["payment": "\(id.text)", "error": "\(failure)"])
            if failure.isRefusal {
                try await database.execute("update card_recheck set ask_at = \(now + 3600) where id = \(id)")
            }
            return 0
        }
    }

    /// - Returns: nil when it is too early to say whose the refunds are.
    private func take(
        _ told: [AcquirerRefund], of first: CardPayment, shop: String, in tx: borrowing Transaction, at now: Date
    ) throws -> Int? {
        guard let rows = try tx.sharedPayment(of: first.id)?.rows else { return 0 }
        try DirectPayment.lock(rows.map(\.transferID), and: rows.map(\.accountID), in: tx)
        let accounts: [UUID: Account] = try tx.lockedAccounts(ofChildren: rows.map(\.child), at: now)
        guard let shared = try tx.sharedPayment(of: first.id) else { return 0 }
        let ours: [CardRefund] = try tx.cardRefunds(of: shared.ids)
        let unknown: [AcquirerRefund] = Self.unknown(among: told, shared, ours)
        guard !unknown.isEmpty else { return 0 }
        let pending: Set<String?> = Set(told.filter { $0.status == .pending }.map(\.id))
        guard shared.rows.allSatisfy(\.state.isEnd),
            ours.allSatisfy({ $0.state != .asked || pending.contains($0.acquirerID) })
        else { return nil }
        for refund in unknown {
            let before: [CardRefund] = try tx.cardRefunds(of: shared.ids)
            let left: [RefundShare] = shared.rows.map { RefundShare(leftOf: $0, after: before) }
            let shares: [RefundShare] = RefundShare.divide(refund.amount ?? .zero, among: left)
            for (payment, share) in zip(shared.rows, shares) where share.total > .zero {
                guard let account = accounts[payment.child] else { continue }
                try OutsideRefund(
                    id: .derived(from: payment.id, "ledger.card.cabinet.\(refund.id)"), origin: .cabinet,
                    payment: payment, share: share, reason: "Возврат в кабинете магазина", acquirerID: refund.id
                ).post(on: account, in: tx, outbox, at: now)
                let difference = CardDifference(
                    kind: .cabinetRefund, shop: shop, thing: "\(refund.id) \(account.number)", paymentID: payment.id,
                    accountID: account.id, amount: share.total, happenedAt: refund.madeAt ?? now)
                try difference.raise(at: [payment.schoolID, account.schoolID], in: tx)
            }
        }
        return unknown.count
    }

    /// The refunds that were made and are in none of our rows, oldest first.
    private static func unknown(
        among told: [AcquirerRefund], _ shared: SharedPayment, _ ours: [CardRefund]
    ) -> [AcquirerRefund] {
        let known: Set<String> = Set(
            ours.filter { $0.state != .refused }.compactMap(\.acquirerID) + shared.rows.compactMap(\.refundID))
        var unknown: [AcquirerRefund] = told.filter {
            $0.status == .succeeded && !known.contains($0.id) && ($0.amount ?? .zero) > .zero
        }
        unknown.sort { ($0.madeAt ?? .distantPast, $0.id) < ($1.madeAt ?? .distantPast, $1.id) }
        // Earlier versions did not note the ID of a refund for a closed account.
        for row in shared.rows where row.state == .returned && row.refundID == nil {
            if let index = unknown.firstIndex(where: { $0.amount == row.total }) { unknown.remove(at: index) }
        }
        return unknown
    }
}

extension SettleCardPayment {
    /// What takes refunds that were made in a shop's own cabinet.
    var cabinetRefunds: TakeCabinetRefunds {
        TakeCabinetRefunds(database: database, outbox: outbox, shops: shops, logger: logger)
    }
}

extension Transaction {
    /// Asks for a payment's refunds to be read from the acquirer soon.
    func recheck(_ payment: CardPayment, at now: Date) throws {
        try execute(
            """
            insert into card_recheck (id, ask_at) values (\(payment.orderID ?? payment.id), \(now))
            on conflict (id) do update
            set hints = card_recheck.hints % 1000000 + 1, ask_at = least(card_recheck.ask_at, excluded.ask_at)
            """)
    }
}
