import Foundation
import Kernel
import Postgres

/// A credited payment whose receipt named an advance. It keeps the payer's address until the advance is used up.
struct CardAdvance: Sendable {
    let paymentID: UUID
    let receipt: CardReceipt

    /// The longest that the address is kept.
    static let longestLife: TimeInterval = 3 * 365 * 86_400
    /// How long a spent advance keeps the address after a service has begun or a chargeback was entered: either may be taken back.
    static let correctionTime: TimeInterval = 90 * 86_400
    /// How many receipts the acquirer makes for one payment.
    static let mostReceipts = 30

    /// Writes the receipts that an account's advances are due for the months that have ended, and forgets the advances
    /// that are used up. Returns how many advances were looked at.
    static func offset(of accountID: UUID, in tx: borrowing Transaction, at now: Date) throws -> Int {
        guard let child = try tx.first("select person_id from meals_account where id = \(accountID)", as: UUID.self),
            let account = try tx.lockedAccount(.child(child), at: now)
        else { return 0 }
        try reopen(on: account, in: tx, at: now)
        let advances: [CardAdvance] = try tx.records(
            "select payment_id, receipt from card_advance where account_id = \(accountID) and due_at <= \(now)",
            as: CardAdvance.self)
        let month = Month(of: account.today)
        let use = try AdvanceUse(since: advances.map(\.paymentID), on: account, in: tx)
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
        let paid: [AdvanceUse.Use] = use.given(for: payment.transferID)
        let given: [AdvanceUse.Use] = paid.filter { $0.madeAt < account.zone.start(of: month.next.first) }
        let isTooOld: Bool = now > payment.madeAt + Self.longestLife
        let isLast: Bool = isTooOld || use.left(of: payment.transferID) == .zero && given.count == paid.count
        let mayComeBack: Bool =
            given.contains { $0.kind == .service && now < $0.madeAt + Self.correctionTime }
            || refunds.contains { $0.paymentID == paymentID && $0.origin == .chargeback && now < $0.askedAt + Self.correctionTime }
        let closes: Bool = isTooOld || isLast && !mayComeBack
        let sum: Money = given.map(\.amount).total
        let named: Money = own.map(\.amount).total
        let excess: Money = named - sum - (isLast && sum > .zero ? payment.fee : .zero)
        if excess > .zero {
            let line = "Возврат за неоказанные услуги, лицевой счёт \(account.number)"
            let id: UUID = .derived(from: paymentID, "ledger.card.offset.back.\(own.count)")
            return try write((id, -excess, line), for: month, of: payment, in: tx, at: now) && closes
        }
        // Each child's part keeps one of the payment's receipts for its end.
        let made: Int = 1 + offsets.map(\.attempt).reduce(0, +) + refunds.count { $0.state != .refused }
        guard isLast || made + shared.rows.count < Self.mostReceipts else { return false }
        let spent: Money = min(sum, left.amount)
        // The first receipt had the fee too.
        let due: Money = spent + (isLast && spent > .zero ? left.fee : .zero) - named
        guard due > .zero else { return closes }
        let since: Date = own.map(\.month).max().map { account.zone.start(of: $0.next.first) } ?? .distantPast
        let recent: [AdvanceUse.Use] = given.filter { $0.madeAt >= since }
        let line: String = Self.line(recent.isEmpty ? given : recent, until: month, on: account)
        let id: UUID = .derived(from: paymentID, "ledger.card.offset.\(month.iso)")
        return try write((id, due, line), for: month, of: payment, in: tx, at: now) && closes
    }

    /// - Returns: false if that receipt was written before.
    private func write(
        _ offset: (id: UUID, amount: Money, line: String), for month: Month, of payment: CardPayment, in tx: borrowing Transaction,
        at now: Date
    ) throws -> Bool {
        let offsetting = CardReceipt(
            email: receipt.email, line: offset.line, taxSystem: receipt.taxSystem, vat: Self.rate(ofAdvance: receipt.vat),
            mode: .fullPayment)
        return try tx.execute(
            """
            insert into card_offset (id, payment_id, person_id, payer_id, month, amount, receipt, asked_at, ask_at)
            values (\(offset.id), \(paymentID), \(payment.child), \(payment.by), \(month.first), \(offset.amount),
                \(receipt.email.isEmpty || offset.amount < .zero ? nil : JSON(offsetting)), \(now), \(now))
            on conflict do nothing
            """) == 1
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
