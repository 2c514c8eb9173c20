import Events
import Foundation
import Kernel
import Logging
import Postgres
import Web

/// Has the acquirer save a payer's card or СБП account, without taking money, and then puts his consent in force.
struct LinkMethod: Sendable {
    let settle: SettleCardPayment

    /// Where the payer comes back from the bank. With `goesToBank` the page sends him there.
    static func path(of child: UUID, goesToBank: Bool = false) -> String {
        Routes.address("/ledger/children/{child}/auto-top-up/bank", child, query: ["go": goesToBank ? "1" : nil])
    }

    func run(_ id: UUID, at now: Date) async throws {
        let found = try await settle.database.transaction { tx -> (AutoTopUp, CardShop?)? in
            guard let topUp = try AutoTopUp.one(id, in: tx), topUp.state == .linking else { return nil }
            let pause: TimeInterval = min(120, max(3, now.timeIntervalSince(topUp.agreedAt) / 4))
            try tx.execute("update auto_top_up set check_at = \(now + pause) where id = \(id) and state = 'linking'")
            return (topUp, try settle.shops.shop(numbered: topUp.shop, in: tx))
        }
        guard let (topUp, shop) = found else { return }
        var told: AcquirerMethod?
        var refusal: AutoTopUpCause?
        do {
            if let shop { told = try await ask(shop.acquirer, about: topUp) }
        } catch {
            settle.logger.warning("a method was not saved", metadata: ["topUp": "\(id.text)", "error": "\(error)"])
            if case .refused = error { refusal = error.isForbidden ? .shopRefused : .notLinked }
        }
        try await settle.database.transaction { [told, refusal] in try follow(told, refusal, topUp, in: $0, at: now) }
    }

    private func ask(_ acquirer: any Acquirer, about topUp: AutoTopUp) async throws(AcquirerFailure) -> AcquirerMethod {
        if let method = topUp.method { return try await acquirer.method(method) }
        let address: String = settle.publicAddress + Self.path(of: topUp.child)
        return try await acquirer.saveMethod(topUp.isBySBP ? .sbp : .card, returnAddress: address, key: topUp.id)
    }

    private func follow(
        _ told: AcquirerMethod?, _ refusal: AutoTopUpCause?, _ seen: AutoTopUp, in tx: borrowing Transaction,
        at now: Date
    ) throws {
        guard let (topUp, account) = try seen.locked(in: tx, at: now), topUp.state == .linking else { return }
        if let told, told.isSaved, told.status == .active {
            for earlier in try AutoTopUp.unended(of: topUp.payer, for: topUp.child, in: tx) where earlier.stands {
                try earlier.end(.replaced, of: account, in: tx, settle.outbox, at: now)
            }
            try tx.execute(
                """
                update auto_top_up set state = case when intervention is null then 'active' else 'paused' end,
                    method = \(told.id), card = \(told.card), link_at = null, check_at = \(now)
                where id = \(topUp.id)
                """)
        } else if refusal != nil || told?.status == .inactive || now > topUp.agreedAt + AutoTopUpRules.linking {
            try topUp.end(refusal ?? .notLinked, of: account, in: tx, settle.outbox, at: now)
        } else if let told {
            try tx.execute(
                """
                update auto_top_up set method = \(told.id), link_at = coalesce(\(told.confirmAt), link_at)
                where id = \(topUp.id)
                """)
        }
    }
}
