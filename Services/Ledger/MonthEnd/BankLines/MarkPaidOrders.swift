import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres

/// Sets the «paid» mark of each order that the bank has paid with the right sum.
enum MarkPaidOrders {
    /// The caller holds the lock of the registers. That of the payouts and those of the accounts follow it.
    ///
    /// - Returns: how many orders were marked.
    static func run(_ context: ListDoor.Context, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        try tx.lockPayouts(of: context.school)
        let orders: [BankOrder] = try BankOrder.unsettled(of: context.school, in: tx).filter(\.needsMark)
        guard !orders.isEmpty else { return 0 }
        let cashOuts: [(UUID, UUID)] = try tx.rows(
            "select id, account_id from cash_out where id = any(\(orders.map(\.id)))", as: UUID.self, UUID.self)
        if !cashOuts.isEmpty { _ = try tx.lock(accounts: cashOuts.map(\.1)) }
        var count: Int = 0
        for order in orders {
            let isCashOut: Bool = cashOuts.contains { $0.0 == order.id }
            guard try isCashOut ? payCashOut(order, context, in: tx, outbox) : mark(order, context, in: tx) else { continue }
            try order.noteMark(at: context.school, in: tx)
            count += 1
        }
        return count
    }

    /// A request that cannot be paid, as when its money is spent, stays a difference for the accountant.
    private static func payCashOut(
        _ order: BankOrder, _ context: ListDoor.Context, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws -> Bool {
        do {
            try EndCashOut(id: order.id, end: .paid(paper: "\(order.number)"), by: context.viewer.personID, school: context.school)
                .run(in: tx, outbox, at: context.now)
            return true
        } catch is CashOutRefused {
            return false
        }
    }

    private static func mark(_ order: BankOrder, _ context: ListDoor.Context, in tx: borrowing Transaction) throws -> Bool {
        let mark: SQL = "marked_by = \(context.viewer.personID), marked_at = \(context.now)"
        switch order.kind {
        case .holder: return try tx.execute("update holder_order set \(mark) where id = \(order.id) and marked_at is null") == 1
        case .provider: return try tx.execute("update provider_order set \(mark) where id = \(order.id) and marked_at is null") == 1
        case .payout:
            let paid: SQL = "set paid = \(order.amount), paper = \(String(order.number)), \(mark) where id = \(order.id) and paid is null"
            return try tx.execute("update compensation \(paid)") + tx.execute("update compensation_rest \(paid)") > 0
        case .supplier, .certificates, .incoming: return false
        }
    }
}
