import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Undoes one of a cashier's own sales, within an hour and with a reason, so a slip needs no tutor's refund (AC-12).
///
/// The attempt is withdrawn, as for a sale that was given up. The sale is undone once Ledger confirms the withdrawal;
/// a cash sale is undone at once.
struct UndoSale {
    enum Refused: Error, Equatable {
        /// The sale is another cashier's, too old, not paid, or already undone.
        case tooLate
    }

    static let longest: TimeInterval = 3600
    static let maximumReasonLength = 80

    static var problem: Problem {
        Problem(
            .conflict, "Your own sale can be taken back once, within an hour; later it takes a request for a refund")
    }

    let saleID: UUID
    let reason: String
    let by: UUID

    /// Returns a reason that came as JSON in the form in which it is stored; nil for an empty one.
    static func reason(from text: String) -> String? {
        let words: String = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return words.isEmpty ? nil : String(String.UnicodeScalarView(words.unicodeScalars.prefix(maximumReasonLength)))
    }

    /// - Parameter pressedAt: when the cashier took it back, if that was before `now`.
    /// - Returns: the cash to give back; nil for a sale from an account.
    /// - Throws: `Refused`.
    @discardableResult
    func run(in tx: borrowing Transaction, outbox: Outbox, at now: Date, pressedAt: Date? = nil) throws -> Money? {
        let moment: Date = pressedAt ?? now
        let since: Date = moment - Self.longest
        let cash: CashSale? = try tx.record(
            """
            update cash_sale set undone_because = \(reason), undone_at = greatest(\(moment), sold_at),
                undoing_received_at = \(now)
            where id = \(saleID) and sold_by = \(by) and sold_at > \(since) and undone_at is null
            returning \(CashSale.list)
            """, as: CashSale.self)
        if let cash {
            try outbox.publish(cash.event, in: tx)
            return cash.amount
        }
        let own: Sale? = try Sale.found(
            """
            \(Sale.columns) where id = \(saleID) and sold_by = \(by) and sold_at > \(since) and class_id is null
                and state = 'completed' for update
            """, in: tx
        ).first
        guard let own,
            try Self.withdraw(own, because: reason, note: "the cashier undid it: \(reason)", in: tx, outbox: outbox)
        else { throw Refused.tooLate }
        return try CashShare.giveBack(self, at: moment, in: tx, outbox: outbox)
    }

    /// Carries out an undoing that was made without the network; it may come late, and more than once.
    ///
    /// - Returns: false while Ledger has not answered the sale; then it is to be sent again.
    /// - Throws: `Refused`.
    func settle(at school: UUID, pressedAt: Date, now: Date, in tx: borrowing Transaction, outbox: Outbox) throws
        -> Bool
    {
        if let cash = try CashSale.locked(saleID, in: tx) {
            guard cash.schoolID == school, !cash.isUndone else { return true }
        } else {
            // A bill that was dropped after a try without an answer may never have arrived.
            guard let sale = try Sale.locked(saleID, in: tx), sale.schoolID == school else { return true }
            guard sale.state != .pending else { return false }
            guard sale.state == .completed, sale.undoneBecause == nil else {
                // The sale has ended in another way, and its cash has left the drawer all the same.
                try CashShare.giveBack(self, at: pressedAt, in: tx, outbox: outbox)
                return true
            }
        }
        try run(in: tx, outbox: outbox, at: now, pressedAt: pressedAt)
        return true
    }

    /// Asks Ledger to return the money of a sale, which the caller has locked.
    ///
    /// - Parameters:
    ///   - reason: what the family reads.
    ///   - note: what an operator reads in Ledger.
    /// - Returns: false if the sale is not paid, or is being taken back already.
    @discardableResult
    static func withdraw(
        _ sale: Sale, because reason: String, note: String, in tx: borrowing Transaction, outbox: Outbox
    ) throws -> Bool {
        let accepted = try tx.first(
            "update attempt set state = 'withdrawing' where sale_id = \(sale.id) and state = 'accepted' returning charge_id, number",
            as: UUID.self, Int.self)
        guard let (charge, number) = accepted else { return false }
        try tx.execute("update sale set undone_because = \(reason) where id = \(sale.id)")
        try outbox.publish(
            WithdrawCharge(chargeID: charge, saleID: sale.id, attempt: number, personID: sale.personID, reason: note),
            in: tx)
        return true
    }
}
