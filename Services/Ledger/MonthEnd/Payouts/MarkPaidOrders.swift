import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Web

/// Sets the «paid» mark of each order that the bank has paid with the right sum.
struct MarkPaidOrders {
    private let school: UUID
    private let person: UUID
    private let now: Date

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
        let marking: MarkPaidOrders = MarkPaidOrders(school: context.school, person: context.viewer.personID, now: context.now)
        var count: Int = 0
        for order in orders {
            let isCashOut: Bool = cashOuts.contains { $0.0 == order.id }
            guard try isCashOut ? marking.payCashOut(order, in: tx, outbox) : marking.mark(order, in: tx) else { continue }
            try order.noteMark(at: context.school, in: tx)
            count += 1
        }
        return count
    }

    /// Marks an order that a request has just recorded, if an earlier statement has paid it. The caller holds the lock of the payouts.
    ///
    /// - Parameter outbox: given only for the order of a cash-out, whose account the caller has locked.
    static func run(forNew id: UUID, _ visit: Visit, in tx: borrowing Transaction, cashOutWith outbox: Outbox? = nil) throws {
        let school: UUID = try visit.uuid("school")
        guard let order = try BankOrder.unsettled(of: school, in: tx).first(where: { $0.id == id && $0.needsMark }) else { return }
        let marking: MarkPaidOrders = MarkPaidOrders(school: school, person: visit.viewer.personID, now: visit.now)
        let isMarked: Bool = if let outbox { try marking.payCashOut(order, in: tx, outbox) } else { try marking.mark(order, in: tx) }
        if isMarked { try order.noteMark(at: school, in: tx) }
    }

    /// A request that cannot be paid, as when its money is spent, stays a difference for the accountant.
    private func payCashOut(_ order: BankOrder, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        do {
            try EndCashOut(id: order.id, end: .paid(paper: "\(order.number)"), by: person, school: school).run(in: tx, outbox, at: now)
            return true
        } catch is CashOutRefused {
            return false
        }
    }

    private func mark(_ order: BankOrder, in tx: borrowing Transaction) throws -> Bool {
        try RecordedOrder(kind: order.kind, id: order.id).mark(payout: (order.amount, "\(order.number)"), by: person, in: tx, at: now)
    }
}
