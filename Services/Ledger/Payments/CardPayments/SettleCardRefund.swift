import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres

/// Brings money back to a card: asks the acquirer until it is known what became of the refund, and writes what follows once, under
/// the lock of the account. So nothing is held for ever.
struct SettleCardRefund: Sendable {
    let database: Database
    let outbox: Outbox
    let shops: CardShops
    let logger: Logger

    /// - Returns: how it stands afterwards; nil when there is none.
    @discardableResult
    func run(_ id: UUID, at now: Date) async throws -> CardRefund? {
        guard let refund = try await noteAsking(id, at: now) else { return nil }
        guard refund.state == .asked else { return refund }
        do {
            guard let answer = try await ask(about: refund, at: now) else { return refund }
            switch answer {
            case .told(let told) where told.status == .pending:
                try await database.execute("update card_refund set acquirer_id = \(told.id) where id = \(id) and state = 'asked'")
            case .told(let told) where told.status == .succeeded: try await end(refund, .returned, told.id, answer: nil, at: now)
            case .told(let told): try await end(refund, .refused, told.id, answer: told.reason ?? "canceled", at: now)
            case .notMade(let failure):
                logger.error("a refund was not made", metadata: ["refund": "\(id.text)", "error": "\(failure)"])
                if case .notTrusted = failure { logger.critical("alarm: \(failure)", metadata: ["refund": "\(id.text)"]) }
                try await end(refund, .refused, refund.acquirerID, answer: failure.code, unlessAskedSince: true, at: now)
            }
        } catch AcquirerFailure.notTrusted(let why) {
            logger.critical("alarm: \(AcquirerFailure.notTrusted(why))", metadata: ["refund": "\(id.text)"])
        } catch let failure as AcquirerFailure {
            // It is asked again at its time.
            logger.warning("the acquirer was asked in vain", metadata: ["refund": "\(id.text)", "error": "\(failure)"])
        }
        return try await database.read { try $0.cardRefund(id) }
    }

    private func noteAsking(_ id: UUID, at now: Date) async throws -> CardRefund? {
        try await database.transaction { tx in
            guard let refund = try tx.cardRefund(id, isLocked: true), refund.state == .asked else { return try tx.cardRefund(id) }
            try tx.execute(
                "update card_refund set asks = asks + 1, ask_at = \(now + CardRules.pause(afterAsks: refund.asks)) where id = \(id)")
            return refund
        }
    }

    /// - Returns: nil when the payment has no name at the acquirer.
    private func ask(about refund: CardRefund, at now: Date) async throws -> AskAcquirerForRefund.Answer? {
        guard let shared = try await database.read({ try $0.sharedPayment(of: refund.paymentID) }),
            let payment = shared.first.acquirerID
        else { return nil }
        let acquirer = try await database.read { try shops.shop(of: shared.first, in: $0) }.acquirer
        let refunds = try await database.read { try $0.cardRefunds(of: shared.ids) }
        let question = AskAcquirerForRefund(
            acquirer: acquirer, payment: payment, amount: refund.total, reason: refund.reason, receipt: refund.receipt, key: refund.id,
            since: refund.askedAt, asks: refund.asks,
            others: Set(refunds.filter { $0.id != refund.id }.compactMap(\.acquirerID) + shared.rows.compactMap(\.refundID)))
        guard let known = refund.acquirerID else { return try await question.run(at: now) }
        do {
            return .told(try await acquirer.refund(known))
        } catch {
            guard error == .notFound else { throw error }
            return try await question.look(orElse: .notFound)
        }
    }

    /// - Parameter unlessAskedSince: another copy that has asked meanwhile may hear another answer: then it is for the next question.
    private func end(
        _ asked: CardRefund, _ state: CardRefund.State, _ acquirerID: String?, answer: String?, unlessAskedSince: Bool = false, at now: Date
    ) async throws {
        try await database.transaction { [outbox] tx in
            try DirectPayment.lock([CardPayment.transferID(of: asked.paymentID)], in: tx)
            guard let payment = try tx.cardPayment(.id(asked.paymentID)),
                let account = try tx.lockedAccount(.child(payment.child), at: now),
                let refund = try tx.cardRefund(asked.id, isLocked: true), refund.state == .asked,
                !unlessAskedSince || refund.asks <= asked.asks + 1
            else { return }
            let standing: DirectPayment? = try DirectPayment.of(card: payment.id, in: tx)
            let own: Money = refund.amount - (standing?.collected(for: refund.id) ?? .zero)
            if state == .returned {
                try tx.postReturn(refund.transferID, refund.amount, of: payment, from: account, by: refund.by, at: now)
            }
            try tx.execute(
                """
                update card_refund set state = \(state.rawValue), acquirer_id = \(acquirerID), answer = \(answer), receipt = null,
                    ask_at = null, ended_at = \(now), transfer_id = \(state == .returned ? refund.transferID : nil)
                where id = \(refund.id)
                """)
            try tx.execute(
                "update meals_account set held = held - \(refund.amount), version = version + 1 where id = \(account.id)")
            if state == .refused, own < refund.amount {
                let back = DirectPayment.Return(id: refund.id, amount: refund.amount, reason: refund.reason, by: refund.by)
                _ = try standing?.restore(back, in: tx, outbox, at: now)
            } else if state == .returned, own > .zero {
                try tx.say(.cardReturn, refund.transferID, of: payment.child, -own, by: refund.by, outbox, at: now)
            }
            try tx.tell(payment.child, outbox, at: now)
        }
    }
}
