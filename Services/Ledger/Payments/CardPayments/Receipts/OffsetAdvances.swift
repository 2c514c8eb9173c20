import Foundation
import Kernel
import Logging
import Postgres
import Service

/// When a month has ended, writes the receipts that offset advances, and asks the acquirer until each is made (54-ФЗ).
///
/// A refund receipt goes to the accountant at once, because ЮKassa's API has none for a payment that keeps its money.
struct OffsetAdvances: ScheduledJob {
    static let name = "advances offset"
    let context: JobContext
    let shops: CardShops
    var pause: Duration { .seconds(30) }
    var itemRetryDelay: Duration { .seconds(Self.retry + 60) }

    private static let retry: TimeInterval = 600
    /// How long a receipt that was not made keeps the payer's address.
    private static let addressWaits: TimeInterval = 90 * 86_400

    @discardableResult
    func round(at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            let accounts: [UUID] = try await database.rows(
                "select account_id from card_advance where due_at <= \(now) union select account_id from card_advance_review", as: UUID.self
            )
            try await round.each("account", of: accounts) { account in
                try await database.transaction { try CardAdvance.offset(of: account, in: $0, at: now) }
            }
            try await Batches().update(
                "card_offset", set: "receipt = null", where: "receipt is not null and asked_at < \(now - Self.addressWaits)",
                orderedBy: "asked_at", in: database)
            let offsets: [UUID] = try await database.rows(
                "select id from card_offset where ask_at <= \(now) order by ask_at limit 500", as: UUID.self)
            try await round.each("offset", of: offsets) { try await advance($0, at: now) }
        }
    }

    private func advance(_ id: UUID, at now: Date) async throws -> Int {
        let taken: Int = try await database.execute(
            "update card_offset set ask_at = \(now + Self.retry) where id = \(id) and ask_at <= \(now)")
        guard taken == 1, let offset = try await database.read({ try $0.cardOffset(id) }),
            let shared = try await database.read({ try $0.sharedPayment(of: offset.paymentID) }),
            let payment = shared.rows.first(where: { $0.id == offset.paymentID })
        else { return 0 }
        var told: AcquirerReceipt?
        var isRefused = false
        do {
            told = try await ask(offset, of: shared, at: now)
            isRefused = told == nil || told?.status == .canceled
        } catch let failure as AcquirerFailure {
            logger.warning("a receipt was asked for in vain", metadata: ["offset": "\(id.text)", "error": "\(failure)"])
        }
        let state: CardOffset.State = isRefused ? .failed : told?.status == .succeeded ? .made : .asked
        try await database.transaction { [told] tx in try note(state, told?.id, of: offset, payment, in: tx, at: now) }
        return state == .asked ? 0 : 1
    }

    /// - Returns: nil when it was not made and will not be.
    private func ask(_ offset: CardOffset, of shared: SharedPayment, at now: Date) async throws -> AcquirerReceipt? {
        guard let payment = shared.first.acquirerID else { return nil }
        // A refund receipt with an address was written by release 1.1.0, which may have sent it.
        if offset.amount < .zero, offset.receipt == nil, offset.acquirerID == nil { return nil }
        let acquirer: any Acquirer = try await database.read { try shops.shop(of: shared.first, in: $0) }.acquirer
        // A key lives for a day, and an answer may have been lost: the acquirer's own list comes first.
        let listed: [AcquirerReceipt] = try await acquirer.receipts(of: payment)
        if let known = offset.acquirerID {
            return listed.first { $0.id == known } ?? AcquirerReceipt(id: known, status: .pending)
        }
        let all: [CardOffset] = try await database.read { try $0.cardOffsets(of: shared.ids) }
        let others: Set<String> = Set(all.compactMap(\.acquirerID))
        let made: AcquirerReceipt? = listed.first {
            $0.offset == offset.amount && $0.status != .canceled && !others.contains($0.id)
        }
        let isKeyAlive: Bool = now.timeIntervalSince(offset.askedAt) <= CardRules.keyLives
        guard offset.amount > .zero, let receipt = offset.receipt, isKeyAlive || made == nil else { return made }
        do {
            return try await acquirer.offset(
                AdvanceOffset(id: offset.key, payment: payment, amount: offset.amount, receipt: receipt))
        } catch {
            guard case .refused = error else { throw error }
            logger.error("a receipt was refused", metadata: ["offset": "\(offset.id.text)", "error": "\(error)"])
            return made
        }
    }

    private func note(
        _ state: CardOffset.State, _ acquirerID: String?, of offset: CardOffset, _ payment: CardPayment,
        in tx: borrowing Transaction, at now: Date
    ) throws {
        let isCurrent: Bool =
            try tx.execute(
                """
                update card_offset
                set state = \(state.rawValue), acquirer_id = coalesce(\(acquirerID), acquirer_id),
                    ask_at = case when \(state == .asked) then ask_at end,
                    receipt = case when \(state != .made) then receipt end
                where id = \(offset.id) and state = 'asked' and attempt = \(offset.attempt)
                """) == 1
        let isLate: Bool = now.timeIntervalSince(offset.askedAt) > CardDifference.receiptMayTake
        guard isCurrent, state != .asked || isLate else { return }
        let shop: String = payment.shop ?? shops.installation?.number ?? ""
        if state != .asked {
            try tx.execute(
                "delete from card_difference where shop = \(shop) and thing = \(offset.id.text) and ended_at is null")
        }
        guard state != .made else { return }
        try CardDifference(
            kind: state == .failed && offset.amount > .zero ? .offsetRefused : .offsetReceipt, shop: shop, thing: offset.id.text,
            paymentID: payment.id, accountID: payment.accountID, amount: offset.amount, happenedAt: offset.askedAt
        ).raise(at: [payment.schoolID], in: tx)
    }
}
