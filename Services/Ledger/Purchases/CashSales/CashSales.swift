import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The books of sales for cash. The supplier has that money, so it is in his act and in no debt to him.
enum CashSales {
    static let hearing = Hearing(
        queue: "ledger.cash-sales",
        [
            .each(CashSaleChanged.self) { heard, tx, _ in try book(heard.event, in: tx, at: Date()) },
            .each(CashShareChanged.self) { heard, tx, outbox in try CashShares.book(heard.event, in: tx, outbox, at: Date()) },
        ])

    /// The amount of a row of `cash_movement`; below zero for an undoing.
    static let signedAmount: SQL = "case target when 'drawer' then amount else -amount end"

    /// Books a sale and its undoing, each once and in the sale's month or the first open one.
    ///
    /// An undoing that comes first books both, so the order of messages changes nothing.
    /// - Throws: `Unacceptable` for a sum that is none, and for a known sale with another school or sum.
    static func book(_ sale: CashSaleChanged, in tx: borrowing Transaction, at now: Date) throws {
        let id: UUID = sale.saleID
        guard sale.amount > .zero else {
            throw Unacceptable("cash sale \(id.text) is of \(sale.amount.kopecks) kopecks")
        }
        try tx.openBooks(of: sale.schoolID, version: 0, zone: .moscow, at: now)
        // Waits for a month that is being closed; the next statement then sees that it is.
        try tx.execute("select from school_books where school_id = \(sale.schoolID) for share")
        try tx.execute(
            """
            insert into cash_movement (sale_id, source, target, school_id, amount, day, month, what, portions, made_at)
            select \(id), 'buyers', 'drawer', b.school_id, \(sale.amount), sold.day, open_month(b.school_id, sold.day),
                \(sale.what), \(sale.portions.map { JSON($0) }), \(now)
            from school_books b
            cross join lateral (select least(\(sale.day), (\(now) at time zone b.time_zone)::date) as day) sold
            where b.school_id = \(sale.schoolID)
            on conflict do nothing
            """)
        let isSame: Bool? = try tx.first(
            """
            select school_id = \(sale.schoolID) and amount = \(sale.amount) from cash_movement
            where sale_id = \(id) and source = 'buyers'
            """, as: Bool.self)
        guard isSame == true else { throw Unacceptable("cash sale \(id.text) was booked with another school or sum") }
        guard sale.ended else { return }
        try tx.execute(
            """
            insert into cash_movement (sale_id, source, target, school_id, amount, day, month, what, portions, made_at)
            select sale_id, target, source, school_id, amount, day, open_month(school_id, month), what, portions, \(now)
            from cash_movement where sale_id = \(id) and source = 'buyers'
            on conflict do nothing
            """)
    }
}
