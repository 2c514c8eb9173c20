import Foundation
import Kernel
import Postgres

/// A credited payment whose receipt named an advance. It keeps the payer's address until the advance is used up.
struct CardAdvance: Sendable {
    let paymentID: UUID
    let receipt: CardReceipt

    /// The longest that the address is kept.
    static let longestLife: TimeInterval = 3 * 365 * 86_400
    /// How many receipts the acquirer makes for one payment.
    static let mostReceipts = 30

    /// Writes the receipts that an account's advances are due for the months that have ended, and forgets the advances
    /// that are used up. Returns how many advances were looked at.
    static func offset(of accountID: UUID, in tx: borrowing Transaction, at now: Date) throws -> Int {
        guard let child = try tx.first("select person_id from meals_account where id = \(accountID)", as: UUID.self),
            let account = try tx.lockedAccount(.child(child), at: now)
        else { return 0 }
        let advances: [CardAdvance] = try tx.records(
            "select payment_id, receipt from card_advance where account_id = \(accountID) and due_at <= \(now)",
            as: CardAdvance.self)
        let month = Month(of: account.today)
        let use: AdvanceUse = try use(of: advances, on: account, before: account.zone.start(of: month.first), in: tx)
        for advance in advances {
            if try advance.offset(for: month.previous, use, on: account, in: tx, at: now) {
                try tx.execute("delete from card_advance where payment_id = \(advance.paymentID)")
            } else {
                let next: Date = account.zone.start(of: month.next.first)
                try tx.execute("update card_advance set due_at = \(next) where payment_id = \(advance.paymentID)")
            }
        }
        return advances.count
    }

    /// Reads the account from its oldest advance on.
    private static func use(
        of advances: [CardAdvance], on account: Account, before end: Date, in tx: borrowing Transaction
    ) throws -> AdvanceUse {
        let topUps: [UUID] = advances.map { CardPayment.transferID(of: $0.paymentID) }
        let lines: [(line: AdvanceUse.Line, before: Money)] = try tx.records(
            """
            select l.id, l.purchase, l.returns, l.moved, l.made_at, (l.balance - l.moved)::bigint as before,
                coalesce((select c.subject = 'meal' from correction c where c.id = l.id), false) as is_recount
            from account_line l
            where l.line_of = \(account.id) and l.made_at < \(end) and l.position >= (
                select min(e.position) from entry e
                where e.transfer_id = any(\(topUps)) and e.account_id = \(account.id))
            order by l.position
            """
        ) { row in
            let kind: AdvanceUse.Line.Kind
            if let topUp = try row["returns", as: UUID?.self] {
                kind = .returned(topUp)
            } else if let purchase = try row["purchase", as: String?.self] {
                kind = purchase == Purchase.service.rawValue ? .service : .meals
            } else {
                kind = try row["is_recount", as: Bool.self] ? .meals : .other
            }
            let line = try AdvanceUse.Line(id: row["id"], kind: kind, moved: row["moved"], madeAt: row["made_at"])
            return (line, try row["before"])
        }
        return AdvanceUse(opening: lines.first?.before ?? .zero, lines: lines.map(\.line))
    }

    /// - Returns: whether this was the last time.
    private func offset(
        for month: Month, _ use: AdvanceUse, on account: Account, in tx: borrowing Transaction, at now: Date
    ) throws -> Bool {
        guard let shared = try tx.sharedPayment(of: paymentID),
            let payment = shared.rows.first(where: { $0.id == paymentID }), payment.state == .credited
        else { return true }
        // After a move to a school further east, its month may not have ended yet.
        let creditedAt: Date? = try tx.first(
            "select made_at from transfer where id = \(payment.transferID)", as: Date.self)
        guard let creditedAt, creditedAt < account.zone.start(of: month.next.first) else { return false }
        let offsets: [CardOffset] = try tx.cardOffsets(of: shared.ids)
        let own: [CardOffset] = offsets.filter { $0.paymentID == paymentID }
        let refunds: [CardRefund] = try tx.cardRefunds(of: shared.ids)
        let left = RefundShare(leftOf: payment, after: refunds.filter { $0.state == .returned })
        let isLast: Bool = use.left(of: payment.transferID) == .zero || now > payment.madeAt + Self.longestLife
        // Each child's part keeps one of the payment's receipts for its end.
        let made: Int = 1 + offsets.map(\.attempt).reduce(0, +) + refunds.count { $0.state != .refused }
        guard isLast || made + shared.rows.count < Self.mostReceipts else { return false }
        let given: [AdvanceUse.Use] = use.given(for: payment.transferID)
        let spent: Money = min(given.map(\.amount).total, left.amount)
        // The first receipt had the fee too.
        let due: Money = spent + (isLast && spent > .zero ? left.fee : .zero) - own.map(\.amount).total
        guard due > .zero else { return isLast }
        let since: Date = own.map(\.month).max().map { account.zone.start(of: $0.next.first) } ?? .distantPast
        let recent: [AdvanceUse.Use] = given.filter { $0.madeAt >= since }
        let line: String = Self.line(recent.isEmpty ? given : recent, until: month, on: account)
        let offsetting = CardReceipt(
            email: receipt.email, line: line, taxSystem: receipt.taxSystem, vat: Self.rate(ofAdvance: receipt.vat),
            mode: .fullPayment)
        let isNew: Bool =
            try tx.execute(
                """
                insert into card_offset (id, payment_id, person_id, payer_id, month, amount, receipt, asked_at, ask_at)
                values (\(UUID.derived(from: paymentID, "ledger.card.offset.\(month.iso)")), \(paymentID),
                    \(payment.child), \(payment.by), \(month.first), \(due), \(JSON(offsetting)), \(now), \(now))
                on conflict do nothing
                """) == 1
        return isLast && isNew
    }

    /// «Питание за 11.2026, лицевой счёт 0270000001».
    private static func line(_ given: [AdvanceUse.Use], until month: Month, on account: Account) -> String {
        let hasMeals: Bool = given.contains { $0.kind == .meals }
        let hasServices: Bool = given.contains { $0.kind == .service }
        let what: String = !hasServices ? "Питание" : hasMeals ? "Питание и платные услуги" : "Платные услуги"
        let first: Month = given.map { Month(of: account.zone.day(of: $0.madeAt)) }.min() ?? month
        let months: [String] = (first < month ? [first, month] : [month]).map {
            "\($0.month < 10 ? "0" : "")\($0.month).\($0.year)"
        }
        return "\(what) за \(months.joined(separator: "–")), лицевой счёт \(account.number)"
    }

    /// An advance has a computed rate of VAT, such as 10/110; what is given for it has the rate itself.
    static func rate(ofAdvance code: Int) -> Int { [5: 3, 6: 4, 9: 7, 10: 8, 12: 11][code] ?? code }
}

extension CardAdvance: Record {
    init(row: DatabaseRow) throws {
        try self.init(paymentID: row["payment_id"], receipt: row["receipt", as: JSON<CardReceipt>.self].value)
    }
}

extension Transaction {
    /// Keeps what the monthly receipts need of a payment that is being credited, if its receipt named an advance.
    func keepAdvance(of payment: CardPayment, on account: Account) throws {
        guard let receipt = payment.receipt, receipt.mode != .fullPayment else { return }
        try execute(
            """
            insert into card_advance (payment_id, account_id, person_id, payer_id, receipt, due_at)
            values (\(payment.id), \(account.id), \(payment.child), \(payment.by), \(JSON(receipt)),
                \(account.zone.start(of: Month(of: account.today).next.first)))
            on conflict do nothing
            """)
    }

    func hasAdvance(_ payments: [UUID]) throws -> Bool {
        try !rows("select payment_id from card_advance where payment_id = any(\(payments))", as: UUID.self).isEmpty
    }
}
