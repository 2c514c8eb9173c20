import Foundation
import Kernel
import Logging
import Postgres

/// One comparison of a shop's payments, refunds and receipts with ours. It may be repeated, also side by side.
///
/// What only waited for a notification is brought forward, refunds in the cabinet are taken off, and payments that the database has
/// lost are credited. Anything else becomes a ``CardDifference``; one that waits and is not found any more goes.
struct ShopComparison: Sendable {
    let shop: CardShop
    let settle: SettleCardPayment
    let since: Date
    let now: Date

    /// A difference with the schools that it waits at.
    private struct Finding: Sendable {
        let difference: CardDifference
        let schools: Set<UUID>
    }

    private var database: Database { settle.database }
    /// How far the acquirer's clock may differ from ours.
    private static let clocks: TimeInterval = 3600

    /// - Returns: how many differences are new.
    func run() async throws -> Int {
        let span: Range<Date> = since - Self.clocks..<now + Self.clocks
        // Ours first: what we have heard of by now is in the lists that are read after it.
        let credited: [String] = try await database.rows(
            """
            select distinct p.acquirer_id from card_payment p
            where p.made_at >= \(since) and p.state in ('credited', 'disputed') and \(isOfShop)
            """, as: String.self)
        let returned: [UUID] = try await database.rows(
            """
            select r.id from card_refund r join card_payment p on p.id = r.payment_id
            where r.state = 'returned' and r.ended_at >= \(since) and r.origin = 'ours' and \(isOfShop)
            """, as: UUID.self)
        var payments: [AcquirerPayment] = try await shop.acquirer.payments(in: span)
        let refunds: [AcquirerRefund] = try await shop.acquirer.refunds(in: span)
        let receipts: [AcquirerReceipt] = try await receipts(in: span, payments, refunds)
        var findings: [Finding] = []
        for id in Set(credited).subtracting(payments.map(\.id)).sorted() {
            do {
                payments.append(try await shop.acquirer.payment(id))
            } catch {
                guard error == .notFound else { throw error }
                findings += try await database.read { tx in
                    try rows(of: id, in: tx).map { try unpaid($0, as: .notPaid, in: tx) } ?? []
                }
            }
        }
        try await bringForward(payments, refunds)
        let made: Set<String> = Set(
            receipts.filter { $0.status == .succeeded && $0.offset == nil }.compactMap { $0.refund ?? $0.payment })
        // A refund that is still pending is not in its payment's refunded sum.
        let withRefund: Set<String> = Set(refunds.filter { $0.status != .canceled }.compactMap(\.payment))
        for told in payments {
            let found: [Finding] = try await database.read { try compare(told, hasReceipt: made.contains(told.id), in: $0) }
            if told.refunded == .zero, !withRefund.contains(told.id), try await creditIfLost(found.first?.difference) { continue }
            findings += found
        }
        for told in refunds where told.status == .succeeded && !made.contains(told.id) {
            findings += try await database.read { try compareReceipt(of: told, in: $0) }
        }
        findings += try await notRefunded(returned, among: refunds)
        findings += try await database.read { try cancelledOffsets(among: receipts, in: $0) }
        let count: Int = try await keep(findings, having: payments.map(\.id) + refunds.map(\.id))
        let transfers = ShopTransfers(shop: shop.number, installation: settle.shops.installation?.number, now: now)
        try await database.transaction { [payments] in try transfers.note(payments, refunds, since: since, in: $0) }
        return try await count + database.transaction { try transfers.compare(in: $0) }
    }

    private var isOfShop: SQL {
        let installation: String? = settle.shops.installation?.number
        return "coalesce(p.shop, (select number from first_shop), \(installation)::text) = \(shop.number)"
    }

    /// A shop that makes no receipts is not asked for them.
    private func receipts(
        in span: Range<Date>, _ payments: [AcquirerPayment], _ refunds: [AcquirerRefund]
    ) async throws -> [AcquirerReceipt] {
        do {
            return try await shop.acquirer.receipts(in: span)
        } catch {
            let hasNone: Bool = payments.allSatisfy { $0.receipt == nil } && refunds.allSatisfy { $0.receipt == nil }
            guard hasNone, error.isRefusal else { throw error }
            return []
        }
    }

    private func rows(of payment: String, in tx: borrowing Transaction) throws -> SharedPayment? {
        guard let first = try tx.cardPayment(.acquirer(payment)) else { return nil }
        return try tx.sharedPayment(of: first.id)
    }

    private func bringForward(_ payments: [AcquirerPayment], _ refunds: [AcquirerRefund]) async throws {
        let ended: [String] = payments.filter { $0.status != .pending }.map(\.id)
        let open: [UUID] = try await database.rows(
            "select id from card_payment where acquirer_id = any(\(ended)) and state = 'open'", as: UUID.self)
        for id in open { try await settle.run(id, at: now) }
        let made: [AcquirerRefund] = refunds.filter { $0.status != .canceled }
        let refunded: [AcquirerPayment] = payments.filter { $0.refunded > .zero }
        let toRead: [CardPayment] = try await database.transaction { tx in
            var toRead: [CardPayment] = []
            for id in Set(made.compactMap(\.payment) + refunded.map(\.id)).sorted() {
                guard let payment = try tx.cardPayment(.acquirer(id)) else { continue }
                try tx.recheck(payment, at: now)
                toRead.append(payment)
            }
            return toRead
        }
        for payment in toRead { try await settle.cabinetRefunds.run(payment.id, at: now) }
    }

    // MARK: Payments

    private func compare(_ told: AcquirerPayment, hasReceipt: Bool, in tx: borrowing Transaction) throws -> [Finding] {
        guard let shared = try rows(of: told.id, in: tx) else { return try notCredited(told, in: tx) }
        // It may have been paid since the list was read.
        let isFresh: Bool? = try tx.first(
            "select ended_at is null or ended_at > \(now - 60) from card_payment where id = \(shared.first.id)",
            as: Bool.self)
        if isFresh == true, told.status == .pending || told.status == .waitingForCapture { return [] }
        guard told.status == .succeeded else { return try unpaid(shared, as: .notPaid, in: tx) }
        if told.isTest, !settle.shops.isTrial { return try unpaid(shared, as: .testPayment, in: tx) }
        var findings: [Finding] = []
        let refunds: [CardRefund] = try tx.cardRefunds(of: shared.ids)
        let stuck: [CardPayment] = shared.rows.filter {
            [.cancelled, .refused].contains($0.state)
                || $0.state == .disputed && RefundShare(leftOf: $0, after: refunds).total > .zero
        }
        if let row = stuck.first {
            if told.refunded != told.total {
                findings.append(finding(.disputed, told.id, row, amount: told.total ?? row.total))
            }
        } else if told.total != shared.total, shared.first.state == .credited {
            findings.append(finding(.otherSum, told.id, shared.first, amount: told.total ?? .zero))
        }
        let wasAsked: Bool = try tx.hasAdvance(shared.ids)
        if !hasReceipt, hasFailed(told.receipt ?? (wasAsked ? .pending : .succeeded), since: shared.first.madeAt) {
            findings.append(finding(.paymentReceipt, told.id, shared.first, amount: shared.total))
        }
        return findings
    }

    private func creditIfLost(_ difference: CardDifference?) async throws -> Bool {
        guard let difference, difference.kind == .notCredited else { return false }
        return try await database.transaction {
            try UncreditedPayment(difference: difference).creditIfLost(by: shop, in: $0, settle.outbox, at: now)
        }
    }

    /// One finding for all that the accounts still have of a payment.
    private func unpaid(
        _ shared: SharedPayment, as kind: CardDifference.Kind, in tx: borrowing Transaction
    ) throws -> [Finding] {
        let refunds: [CardRefund] = try tx.cardRefunds(of: shared.ids)
        let left: Money = shared.rows.map { RefundShare(leftOf: $0, after: refunds).amount }.total
        guard left > .zero, let id = shared.first.acquirerID else { return [] }
        return [finding(kind, id, shared.first, amount: left)]
    }

    /// A payment that none of our rows names: its answer never came, our database has lost it, or it is somebody's
    /// who uses the same shop.
    private func notCredited(_ told: AcquirerPayment, in tx: borrowing Transaction) throws -> [Finding] {
        guard told.status == .succeeded, let total = told.total, told.refunded < total,
            !told.isTest || settle.shops.isTrial
        else { return [] }
        var order: CardPayment?
        if let id = told.order { order = try tx.cardPayment(.id(id)) }
        if let order, !order.state.isEnd { return [] }
        var difference = CardDifference(
            kind: .notCredited, shop: shop.number, thing: told.id, paymentID: order?.id, accountID: order?.accountID,
            amount: total, happenedAt: told.madeAt ?? now, shares: told.shares)
        if let order { return [Finding(difference: difference, schools: [order.schoolID])] }
        difference.orderID = told.order
        let served: [UUID] = try tx.rows(
            """
            select b.school_id from school_books b left join school_shop s on s.school_id = b.school_id
            where s.shop = \(shop.number) or s.shop is null and \(shop.isInstallations)
            """, as: UUID.self)
        let numbers: [String] = (told.shares.isEmpty ? told.description ?? "" : "").split { !$0.isNumber }.map(String.init)
        let named: [(UUID, UUID)] = try tx.rows(
            """
            select id, school_id from meals_account
            where (number = any(\(numbers)) or id = any(\(told.shares.map(\.accountID)))) and school_id = any(\(served))
            """, as: UUID.self, UUID.self)
        if named.count == 1 { difference.accountID = named.first?.0 }
        if !named.isEmpty { return [Finding(difference: difference, schools: Set(named.map(\.1)))] }
        // The installation's shop may serve strangers to each other.
        guard !served.isEmpty, served.count == 1 || !shop.isInstallations else {
            settle.logger.error(
                "a shop has a payment that is no school's", metadata: ["shop": "\(shop.number)", "told": "\(told.id)"])
            return []
        }
        return [Finding(difference: difference, schools: Set(served))]
    }

    // MARK: Refunds and receipts

    private func notRefunded(_ ours: [UUID], among listed: [AcquirerRefund]) async throws -> [Finding] {
        let made: Set<String> = Set(listed.filter { $0.status == .succeeded }.map(\.id))
        var findings: [Finding] = []
        for id in ours {
            guard let refund = try await database.read({ try $0.cardRefund(id) }), let known = refund.acquirerID,
                !made.contains(known)
            else { continue }
            do {
                if try await shop.acquirer.refund(known).status == .succeeded { continue }
            } catch {
                guard error == .notFound else { throw error }
            }
            guard let payment = try await database.read({ try $0.cardPayment(.id(refund.paymentID)) }) else { continue }
            findings.append(finding(.notRefunded, known, payment, amount: refund.total, at: refund.askedAt))
        }
        return findings
    }

    private func compareReceipt(of told: AcquirerRefund, in tx: borrowing Transaction) throws -> [Finding] {
        guard hasFailed(told.receipt ?? .succeeded, since: told.madeAt ?? now), let id = told.payment,
            let payment = try tx.cardPayment(.acquirer(id))
        else { return [] }
        return [finding(.refundReceipt, told.id, payment, amount: told.amount ?? .zero, at: told.madeAt ?? now)]
    }

    /// Offsets that we take for made, while the acquirer lists them as cancelled.
    private func cancelledOffsets(among receipts: [AcquirerReceipt], in tx: borrowing Transaction) throws -> [Finding] {
        var findings: [Finding] = []
        for offset in try tx.cardOffsets(named: receipts.filter { $0.status == .canceled }.map(\.id)) {
            guard offset.state == .made, let payment = try tx.cardPayment(.id(offset.paymentID)) else { continue }
            findings.append(finding(.offsetReceipt, offset.id.text, payment, amount: offset.amount, at: offset.askedAt))
        }
        return findings
    }

    private func hasFailed(_ receipt: AcquirerReceipt.Status, since: Date) -> Bool {
        receipt == .canceled || receipt == .pending && now.timeIntervalSince(since) > CardDifference.receiptMayTake
    }

    // MARK: What was found

    /// A difference waits at the school that was paid, wherever the pupil is by now.
    private func finding(
        _ kind: CardDifference.Kind, _ thing: String, _ payment: CardPayment, amount: Money, at moment: Date? = nil
    ) -> Finding {
        let difference = CardDifference(
            kind: kind, shop: shop.number, thing: thing, paymentID: payment.id, accountID: payment.accountID,
            amount: amount, happenedAt: moment ?? payment.madeAt)
        return Finding(difference: difference, schools: [payment.schoolID])
    }

    /// - Parameter things: the payments and refunds that were compared.
    private func keep(_ findings: [Finding], having things: [String]) async throws -> Int {
        let found: [UUID] = findings.flatMap { finding in finding.schools.map(finding.difference.id(at:)) }
        return try await database.transaction { tx in
            try tx.execute(
                """
                delete from card_difference
                where shop = \(shop.number) and thing = any(\(things)) and ended_at is null and id <> all(\(found))
                    and kind = any(\(CardDifference.Kind.compared.map(\.rawValue)))
                """)
            var count = 0
            for finding in findings { count += try finding.difference.raise(at: finding.schools, in: tx) }
            return count
        }
    }
}
