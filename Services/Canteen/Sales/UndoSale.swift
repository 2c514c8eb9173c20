import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Undoes a cashier's own last sale, within minutes and with a reason, so a slip needs no tutor's refund (AC-12).
///
/// The attempt is withdrawn, as for a sale that was given up. The sale is undone once Ledger confirms the withdrawal.
struct UndoSale {
    enum Refused: Error, Equatable {
        /// The sale is another cashier's, not the last one, too old, or already undone.
        case tooLate
    }

    static let longest: TimeInterval = 600

    let saleID: UUID
    let reason: String
    let by: UUID

    /// The sale that a cashier can take back now. Refused sales after it do not count.
    static func last(of cashier: UUID, in transaction: borrowing Transaction, at now: Date) throws -> Sale? {
        try Sale.found(
            """
            \(Sale.columns) where sold_by = \(cashier) and sold_at > \(now - longest) and class_id is null and state in ('completed', 'undone')
            order by sold_at desc, id desc limit 1
            """, in: transaction
        ).first { $0.state == .completed && $0.undoneBecause == nil }
    }

    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, outbox: Outbox, at now: Date) throws {
        guard let sale = try Sale.locked(saleID, in: transaction), sale.state == .completed,
            try Self.last(of: by, in: transaction, at: now)?.id == saleID,
            try Self.withdraw(sale, because: reason, note: "the cashier undid it: \(reason)", in: transaction, outbox: outbox)
        else { throw Refused.tooLate }
    }

    /// Asks Ledger to return the money of a sale, which the caller has locked.
    ///
    /// - Parameters:
    ///   - reason: what the family reads.
    ///   - note: what an operator reads in Ledger.
    /// - Returns: false if the sale is not paid, or is being taken back already.
    @discardableResult
    static func withdraw(_ sale: Sale, because reason: String, note: String, in tx: borrowing Transaction, outbox: Outbox) throws -> Bool {
        let accepted = try tx.first(
            "update attempt set state = 'withdrawing' where sale_id = \(sale.id) and state = 'accepted' returning charge_id, number",
            as: UUID.self, Int.self)
        guard let (charge, number) = accepted else { return false }
        try tx.execute("update sale set undone_because = \(reason) where id = \(sale.id)")
        try outbox.publish(
            WithdrawCharge(chargeID: charge, saleID: sale.id, attempt: number, personID: sale.personID, reason: note), in: tx)
        return true
    }
}
