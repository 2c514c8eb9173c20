import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Money of a card payment on its way back to the card, as it stands (AC-02).
struct CardRefund: Equatable, Sendable {
    enum State: String, Encodable, Sendable {
        /// Held on the account; the acquirer was asked, or will be.
        case asked
        case returned
        /// The acquirer did not do it, or a chargeback was undone: the money is free again.
        case refused
    }

    /// Who gave the money back.
    enum Origin: String, Encodable, Sendable {
        case ours
        /// Somebody in the shop's own cabinet.
        case cabinet
        /// The payer's bank.
        case chargeback
        /// Nobody: the payment had brought no money.
        case unpaid
    }

    /// Ours; the key of idempotence.
    let id: UUID
    let paymentID: UUID
    let accountID: UUID
    let amount: Money
    /// What comes to the card.
    let total: Money
    let reason: String
    let receipt: CardReceipt?
    let by: UUID
    let askedAt: Date
    let state: State
    let acquirerID: String?
    let asks: Int
    let endedAt: Date?
    /// The acquirer's code of a refusal, or why a chargeback was undone.
    let answer: String?
    let origin: Origin

    /// Of the transfer that it becomes: of its own, so that no form can have taken it before.
    var transferID: UUID { Self.transferID(of: id) }
    static func transferID(of id: UUID) -> UUID { .derived(from: id, "ledger.card.return") }
}

extension CardRefund: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], paymentID: row["payment_id"], accountID: row["account_id"], amount: row["amount"], total: row["total"],
            reason: row["reason"], receipt: row["receipt", as: JSON<CardReceipt>?.self]?.value, by: row["asked_by"],
            askedAt: row["asked_at"], state: CardRefund.State(rawValue: row["state"]) ?? .asked, acquirerID: row["acquirer_id"],
            asks: row["asks"], endedAt: row["ended_at"], answer: row["answer"],
            origin: Origin(rawValue: row["origin"]) ?? .ours)
    }
}

/// Why nothing is given back.
enum CardRefundRefused: Error, Equatable {
    /// There is no such payment at the school, or nobody paid it.
    case noPayment
    /// What of it can still go back: not more than it brought, and not more than is free on the account.
    case tooMuch(Money)
    /// The acquirer neither returns nor leaves less than a rouble.
    case belowRouble
    case noReason
    /// There is no address for the receipt.
    case noAddress
    /// Another part of the payment is on its way back.
    case waitsAlready
    case repeatedWithOtherContents
}

/// An accountant gives money of a card payment back to the card it came from: it is held from this moment, so nobody spends
/// it while the acquirer is asked (AC-02, AC-12).
struct AskCardRefund {
    let id: UUID
    let paymentID: UUID
    let schoolID: UUID
    let amount: Money
    let reason: String
    /// Where the receipt of the return goes, if the school makes them and a part goes back.
    let email: String?
    let by: UUID

    static let longestReason = 200

    /// - Throws: ``CardRefundRefused``; nothing was changed then.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> CardRefund {
        guard !reason.isEmpty, reason.count <= Self.longestReason else { throw CardRefundRefused.noReason }
        try DirectPayment.lock([CardPayment.transferID(of: paymentID)], in: transaction)
        guard let child = try transaction.cardPayment(.id(paymentID))?.child,
            let account = try transaction.lockedAccount(.child(child), at: now),
            let standing = try DirectPayment.of(card: paymentID, in: transaction), standing.refundingSchool(paid: account) == schoolID
        else { throw CardRefundRefused.noPayment }
        if let known = try transaction.cardRefund(id) {
            guard known.paymentID == paymentID, known.amount == amount, known.reason == reason, known.by == by,
                known.origin == .ours
            else {
                throw CardRefundRefused.repeatedWithOtherContents
            }
            return known
        }
        // The acquirer would take it for the payment's own key.
        guard try transaction.cardPayment(.id(id)) == nil else { throw CardRefundRefused.repeatedWithOtherContents }
        guard let payment = try transaction.cardPayment(.id(paymentID)), payment.state == .credited else {
            throw CardRefundRefused.noPayment
        }
        let refunds = try transaction.cardRefunds(of: [paymentID])
        guard !refunds.contains(where: { $0.state == .asked }) else { throw CardRefundRefused.waitsAlready }
        let left = RefundShare(leftOf: payment, after: refunds)
        let most: Money = try standing.mostRefundable(in: transaction, at: now)
        guard amount > .zero, amount <= most else { throw CardRefundRefused.tooMuch(most) }
        let total = CardRules.back(amount, of: left.amount, fee: left.fee)
        let rouble = Money(roubles: 1)
        guard total >= rouble, total == left.total || left.total - total >= rouble else { throw CardRefundRefused.belowRouble }
        // With the whole payment the acquirer repeats its receipt by itself, and wants no other.
        let receipt = total == payment.total && !payment.isShared ? nil : try receipt(payment, account, in: transaction)
        let own: Money = try standing.collect(
            DirectPayment.Return(id: id, amount: amount, reason: reason, by: by), as: .refunded, in: transaction, outbox, at: now)
        let isNew = try transaction.execute(
            """
            insert into card_refund (id, payment_id, account_id, school_id, amount, total, reason, receipt, asked_by, asked_at, ask_at)
            values (\(id), \(paymentID), \(account.id), \(schoolID), \(amount),
                \(total), \(reason), \(receipt.map { JSON($0) }), \(by), \(now),
                \(now + CardRules.pause(afterAsks: 0)))
            on conflict (id) do nothing
            """) == 1
        // Another payment's form has taken the id at this moment.
        guard isNew else { throw CardRefundRefused.repeatedWithOtherContents }
        try transaction.execute(
            "update meals_account set held = held + \(amount), version = version + 1 where id = \(account.id)")
        if own > .zero { try transaction.pauseAutoTopUps(of: account.id, because: .cardRefund) }
        try transaction.tell(child, outbox, at: now)
        guard let made = try transaction.cardRefund(id) else { throw CardRefundRefused.noPayment }
        return made
    }

    /// By the terms of the school that was paid: its shop makes the receipt.
    private func receipt(
        _ payment: CardPayment, _ account: Account, in transaction: borrowing Transaction
    ) throws -> CardReceipt? {
        let terms = try transaction.cardTerms(of: payment.schoolID)
        guard terms.receipts, let taxSystem = terms.taxSystem else { return nil }
        guard let email, StartCardPayment.isAddress(email) else { throw CardRefundRefused.noAddress }
        return CardReceipt(
            email: email, line: "Возврат аванса, лицевой счёт \(account.number)", taxSystem: taxSystem, vat: terms.vat,
            mode: terms.receiptMode)
    }
}

extension Transaction {
    func cardRefund(_ id: UUID, isLocked: Bool = false) throws -> CardRefund? {
        try cardRefunds("id = \(id)", isLocked ? "for update of card_refund" : "").first
    }

    /// Of these payments, in the order in which they were asked for.
    func cardRefunds(of payments: [UUID]) throws -> [CardRefund] { try cardRefunds("payment_id = any(\(payments))", "") }

    private func cardRefunds(_ condition: SQL, _ lock: SQL) throws -> [CardRefund] {
        try records(
            """
            select id, payment_id, account_id, amount, total, reason, receipt, asked_by, asked_at, acquirer_id, asks, origin,
                case when undone_at is null then state else 'refused' end as state, coalesce(undone_at, ended_at) as ended_at,
                coalesce(why_undone, answer) as answer
            from card_refund
            left join (select refund_id, made_at as undone_at, reason as why_undone from chargeback_reversal) u on u.refund_id = id
            where \(condition) order by asked_at, id \(lock)
            """, as: CardRefund.self)
    }
}
