import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// An accountant ends the wait of a difference. Sent twice, or by two schools of one shop, it counts once.
struct DecideDifference {
    enum Decision: String, CaseIterable, Sendable {
        /// She has seen it or settled it outside; no money moves.
        case close
        /// Puts a payment that was on no account on its accounts.
        case credit
        /// Takes a payment that brought no money off the accounts.
        case takeOff
        /// Asks once more for the receipt that offsets an advance.
        case sendAgain

        /// What can be done about a difference beside closing it.
        init?(mending kind: CardDifference.Kind) {
            switch kind {
            case .notCredited: self = .credit
            case .notPaid, .testPayment: self = .takeOff
            case .offsetRefused: self = .sendAgain
            case .cabinetRefund, .otherSum, .disputed, .notRefunded, .paymentReceipt, .refundReceipt, .offsetReceipt, .transfers:
                return nil
            }
        }
    }

    enum Refused: Error, Equatable {
        /// The school has no such difference, or it takes no such decision.
        case noDifference
        /// No account of the school has that number.
        case noAccount
        /// The pupil has left and owes less.
        case accountClosed
        /// A refund of the payment is under way.
        case refundWaits
        /// The payer's address has been erased.
        case noAddress
    }

    private typealias Part = UncreditedPayment.Part

    let id: UUID
    let schoolID: UUID
    let decision: Decision
    /// The account to credit with what has no account of its own, as it was typed.
    var account = ""
    let by: UUID

    /// - Throws: ``Refused``; the transaction must not commit then.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard let difference = try tx.cardDifference(id, at: schoolID),
            decision == .close || decision == Decision(mending: difference.kind)
        else { throw Refused.noDifference }
        // Each school reads of a refund by itself; anything else is decided for all that share the shop.
        let ended: [UUID] = try tx.rows(
            """
            update card_difference set ended_at = \(now), ended_by = \(by)
            where shop = \(difference.shop) and thing = \(difference.thing) and kind = \(difference.kind.rawValue)
                and ended_at is null and (id = \(id) or kind <> 'cabinetRefund')
            returning id
            """, as: UUID.self)
        guard ended.contains(id) else { return }
        switch decision {
        case .credit: try credit(difference, in: tx, outbox, at: now)
        case .takeOff: try takeOff(difference, in: tx, outbox, at: now)
        case .sendAgain:
            guard let offset = UUID(uuidString: difference.thing), try tx.sendOffsetAgain(offset, at: now) else {
                throw Refused.noAddress
            }
            // So that another failure waits again.
            try tx.execute("delete from card_difference where id = any(\(ended))")
        case .close:
            guard [.offsetRefused, .offsetReceipt].contains(difference.kind),
                let offset = UUID(uuidString: difference.thing)
            else { return }
            try tx.execute(
                "update card_offset set receipt = null, state = 'failed', ask_at = null where id = \(offset)")
        }
    }

    /// Each share goes to its own account. The typed account gets the shares whose accounts are unknown or closed, or the whole of a
    /// payment without shares.
    private func credit(
        _ difference: CardDifference, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        guard try tx.cardPayment(.acquirer(difference.thing)) == nil else { return }
        let found: UncreditedPayment = UncreditedPayment(difference: difference)
        let typedID: UUID? = account.isEmpty ? nil : try tx.accounts(.typed(account), at: now).first?.id
        let accounts: [UUID: Account] = try found.lockedAccounts(with: typedID, in: tx, at: now)
        var parts: [Part] = []
        var rest: [CardShare] = []
        for share in difference.shares {
            guard let own: Account = accounts[share.accountID], try tx.takes(share.amount, on: own) else {
                rest.append(share)
                continue
            }
            let isOfShop: Bool = try tx.ownShop(of: own.schoolID)?.number == tx.ownShop(of: schoolID)?.number
            parts.append(Part(account: own, schoolID: isOfShop ? own.schoolID : schoolID, amount: share.amount, fee: share.fee))
        }
        if parts.isEmpty || !rest.isEmpty {
            guard let typed: Account = typedID.flatMap({ accounts[$0] }),
                typed.schoolID == schoolID || typed.id == difference.accountID || parts.contains(where: { $0.account.id == typed.id })
            else { throw Refused.noAccount }
            let fee: Money = rest.isEmpty ? try feeOfOrder(difference, in: tx) : rest.map(\.fee).total
            let amount: Money = rest.isEmpty ? difference.amount - fee : rest.map(\.amount).total
            let index: Int = parts.firstIndex { $0.account.id == typed.id } ?? parts.count
            if index == parts.count { parts.append(Part(account: typed, schoolID: schoolID, amount: .zero, fee: .zero)) }
            parts[index].amount += amount
            parts[index].fee += fee
            guard try tx.takes(parts[index].amount, on: typed) else { throw Refused.accountClosed }
        }
        try found.credit(parts, by: by, in: tx, outbox, at: now)
    }

    private func feeOfOrder(_ difference: CardDifference, in tx: borrowing Transaction) throws -> Money {
        guard let id = difference.paymentID, let order = try tx.cardPayment(.id(id)), order.total == difference.amount else { return .zero }
        return order.fee
    }

    private func takeOff(
        _ difference: CardDifference, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        guard let id = difference.paymentID, let shared = try tx.sharedPayment(of: id) else { return }
        try DirectPayment.lock(shared.rows.map(\.transferID), and: shared.rows.map(\.accountID), in: tx)
        let accounts: [UUID: Account] = try tx.lockedAccounts(ofChildren: shared.rows.map(\.child), at: now)
        let refunds: [CardRefund] = try tx.cardRefunds(of: shared.ids)
        guard !refunds.contains(where: { $0.state == .asked }) else { throw Refused.refundWaits }
        for payment in shared.rows {
            let left = RefundShare(leftOf: payment, after: refunds)
            guard left.amount > .zero, let account = accounts[payment.child] else { continue }
            try OutsideRefund(
                id: .derived(from: payment.id, "ledger.card.unpaid"), origin: .unpaid, payment: payment, share: left,
                reason: "Сверка с банком", by: by
            ).post(on: account, in: tx, outbox, at: now)
        }
    }
}
