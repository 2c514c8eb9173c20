import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Money goes back to a payer only from the account that he paid. The other accounts' shares are collected there in the same
/// transaction, so their families never see his card or receipt.
extension DirectPayment {
    /// A refund, chargeback or reversal of the payment.
    struct Return: Sendable {
        /// The key of idempotence.
        let id: UUID
        let amount: Money
        let reason: String
        let by: UUID

        /// The author of a refund in the shop's cabinet.
        static let nobody: UUID = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))
    }

    /// The school whose accountant can refund it: the pupil's, or the one that was paid once that has moved the payment.
    func refundingSchool(paid account: Account) -> UUID { changes.isEmpty ? account.schoolID : school }

    /// What the other accounts have given for a return.
    func collected(for id: UUID) -> Money { changes.filter { $0.refund == id && $0.part.number == paid.number }.map(\.part.amount).total }

    /// The largest refund whose shares all accounts can spare.
    func mostRefundable(in tx: borrowing Transaction, at now: Date) throws -> Money {
        var most: Money = left
        for holder in try AllocatePayment.Difference.all(parts, in: tx, at: now) {
            let spare: Money = max(.zero, min(holder.account.available, holder.amount))
            most = min(most, Money(kopecks: spare.kopecks * left.kopecks / holder.amount.kopecks))
        }
        return most
    }

    /// Takes the other accounts' shares of a return, into debt if need be, and tells their families. The payment was read under
    /// ``lock(_:and:in:)``, before the return was stored.
    ///
    /// - Returns: the share of the account that was paid.
    func collect(_ back: Return, as cause: PaymentCause, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Money {
        let losses: [AccountPart] = AccountPart.shares(of: back.amount, like: parts).filter { $0.number != paid.number }.map(\.negated)
        let taken: [AllocatePayment.Difference] = try AllocatePayment.Difference.all(losses, in: tx, at: now)
        for loss in taken {
            let id: UUID = try post(loss, for: back, as: cause, in: tx, at: now)
            let intervention: AutoTopUpIntervention = cause == .refunded ? .cardRefund : cause == .disputed ? .chargeback : .topUpCancelled
            try tx.pauseAutoTopUps(of: loss.account.id, because: intervention)
            try tx.say(
                cause == .reversed ? .cancelledTopUp : .cardReturn, id, of: loss.account.personID, loss.amount,
                by: back.by == Return.nobody ? nil : back.by, isChargeback: cause == .disputed, outbox, at: now)
            try tx.tell(loss.account.personID, outbox, at: now)
        }
        let collected: Money = -taken.map(\.amount).total
        try pass(collected, for: back, as: .collected, in: tx, at: now)
        return back.amount - collected
    }

    /// Gives the other accounts their shares of a return that came to nothing. The payment was read under ``lock(_:and:in:)``, while the
    /// return still counted.
    ///
    /// Each gets what it gave. If the rest of the payment was moved since, the sum follows that rest in proportion.
    ///
    /// - Returns: the share of the account that was paid.
    func restore(_ back: Return, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Money {
        let own: [Change] = changes.filter { $0.refund == back.id }
        let isMovedSince: Bool = changes.contains { $0.refund == nil && $0.step > own.first?.step ?? 0 }
        let shares: [AccountPart] =
            isMovedSince && left > .zero ? AccountPart.shares(of: back.amount, like: parts) : own.map(\.part.negated)
        let gains: [AllocatePayment.Difference] = try AllocatePayment.Difference.all(
            shares.filter { $0.number != paid.number }, in: tx, at: now)
        let passed: Money = gains.map(\.amount).total
        try pass(-passed, for: back, as: .passedOn, in: tx, at: now)
        for gain in gains {
            let id: UUID = try post(gain, for: back, as: .restored, in: tx, at: now)
            try gain.announceGain(id, method: method, by: back.by, in: tx, outbox, at: now)
            try gain.payDebts(key: (topUp, id), by: back.by, in: tx, outbox, at: now)
            try tx.tell(gain.account.personID, outbox, at: now)
        }
        return back.amount - passed
    }

    private func pass(_ amount: Money, for back: Return, as cause: PaymentCause, in tx: borrowing Transaction, at now: Date) throws {
        for own in try AllocatePayment.Difference.all([AccountPart(number: paid.number, amount: amount)], in: tx, at: now) {
            _ = try post(own, for: back, as: cause, in: tx, at: now)
        }
    }

    private func post(
        _ difference: AllocatePayment.Difference, for back: Return, as cause: PaymentCause, in tx: borrowing Transaction, at now: Date
    ) throws -> UUID {
        let id: UUID = .derived(from: back.id, "ledger.part.\(cause.rawValue).\(difference.account.id.text)")
        try difference.post(id, of: origin, cause: cause, grounds: (back.reason, back.by), in: tx, at: now)
        try record(id, difference, refund: back.id, in: tx)
        return id
    }
}

extension AccountPart {
    var negated: AccountPart { AccountPart(number: number, amount: -amount) }

    /// Adds the parts up by account, in the order of the numbers, and leaves out those that come to nothing.
    static func sums(of parts: [AccountPart]) -> [AccountPart] {
        Dictionary(parts.map { ($0.number, $0.amount) }, uniquingKeysWith: +)
            .filter { $0.value != .zero }.map { AccountPart(number: $0.key, amount: $0.value) }.sorted { $0.number < $1.number }
    }

    /// Divides a sum in proportion to the parts. The kopecks that rounding leaves go to the largest remainders.
    static func shares(of sum: Money, like parts: [AccountPart]) -> [AccountPart] {
        let whole: Int64 = parts.map(\.amount).total.kopecks
        guard whole > 0 else { return [] }
        let exact: [(quotient: Int64, remainder: Int64)] = parts.map {
            (sum.kopecks * $0.amount.kopecks).quotientAndRemainder(dividingBy: whole)
        }
        let spare: Int64 = sum.kopecks - exact.map(\.quotient).reduce(0, +)
        let raised: ArraySlice<Int> = parts.indices.sorted { (exact[$1].remainder, $0) < (exact[$0].remainder, $1) }.prefix(Int(spare))
        return parts.indices.map {
            AccountPart(number: parts[$0].number, amount: Money(kopecks: exact[$0].quotient + (raised.contains($0) ? 1 : 0)))
        }
    }
}
