import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// What automatic top-ups do when the database has gone back in time.
///
/// It may have lost a stop, so every consent waits for its payer's yes. It may have lost debits, so the acquirer's list
/// is searched for them before an account gets another: they are credited, and count against the cap.
struct RecoverDebits: Sendable {
    let settle: SettleCardPayment

    /// Pauses every consent and drops the announced debits, all in the transaction that raises the epoch, so that none is sent meanwhile.
    ///
    /// - Parameter limit: the most rows that one statement changes.
    static func noteLoss(of period: DateInterval, limit: Int = 5000, in tx: borrowing Transaction) throws {
        try updateAll(
            "auto_top_up",
            set: """
                state = 'ended', cause = \(AutoTopUpCause.notLinked.rawValue),
                ended_at = \(period.end), check_at = null, method = null, link_at = null, receipt_email = null
                """,
            where: "state = 'linking'", limit: limit, in: tx)
        try updateAll(
            "auto_top_up", set: "state = 'paused', lost_from = least(lost_from, \(period.start))",
            where: "state = 'active' or state = 'paused' and (lost_from is null or lost_from > \(period.start))", limit: limit, in: tx)
        try updateAll(
            "auto_debit", set: "state = 'dropped', reason = 'restored', next_at = null",
            where: "next_at is not null and state in ('announced', 'warned')", limit: limit, in: tx)
    }

    /// Repeats a limited update until no row meets the condition. Unlike `Batches`, it waits for locked rows and commits nothing.
    private static func updateAll(_ table: SQL, set assignments: SQL, where condition: SQL, limit: Int, in tx: borrowing Transaction) throws
    {
        let batch: SQL = "select id from \(table) where \(condition) limit \(limit) for no key update"
        while try tx.execute("update \(table) set \(assignments) where id = any(array(\(batch)))") > 0 {}
    }

    /// Reads the list of each shop once. One that does not answer is a failed item, and its accounts wait.
    func run(in round: Round, at now: Date) async throws {
        let lost: [(id: UUID, shop: String, lostFrom: Date)] = try await settle.database.rows(
            "select id, shop, lost_from from auto_top_up where lost_from is not null order by agreed_at, id",
            as: UUID.self, String.self, Date.self
        ).map { (id: $0.0, shop: $0.1, lostFrom: $0.2) }
        for (number, topUps) in Dictionary(grouping: lost, by: \.shop) {
            try await round.attempt("shop \(number)") {
                guard let shop = try await settle.database.read({ try settle.shops.shop(numbered: number, in: $0) })
                else { throw AcquirerFailure.notTrusted("no secret of shop \(number) can be read") }
                let since: Date = min(now, topUps.map(\.lostFrom).min() ?? now) - AutoTopUpRules.skew
                let listed: [AcquirerPayment] = try await shop.acquirer.payments(
                    in: since..<(now + AutoTopUpRules.skew))
                let byMethod: [String?: [AcquirerPayment]] = Dictionary(grouping: listed, by: \.method?.id)
                return try await Round.each("automatic top-up", of: topUps, id: \.id, in: settle.database) { topUp in
                    try await settle.database.transaction { try recover(topUp.id, lostFrom: topUp.lostFrom, byMethod, in: $0, at: now) }
                }
            }
        }
    }

    private func recover(
        _ topUpID: UUID, lostFrom: Date, _ byMethod: [String?: [AcquirerPayment]], in tx: borrowing Transaction, at now: Date
    ) throws -> Int {
        guard let seen = try AutoTopUp.one(topUpID, in: tx), let (topUp, account) = try seen.locked(in: tx, at: now),
            topUp.lostFrom == lostFrom
        else { return 0 }
        let payments: [AcquirerPayment] = seen.method.flatMap { byMethod[$0] } ?? []
        for told in payments where told.status != .canceled {
            guard let id = told.order, let total = told.total else { continue }
            // Its terms may be lost too: then all that was paid goes to the account.
            let above: Money = total - topUp.sums.amount
            let fee: Money = (Money.zero...topUp.fee).contains(above) ? above : .zero
            try AutoDebit.adopt(told, as: id, amount: total - fee, fee: fee, of: topUp, account, in: tx, at: now)
        }
        try tx.execute(
            """
            update auto_top_up set lost_from = null, method = case when state <> 'ended' then method end
            where id = \(topUp.id)
            """)
        if topUp.state == .paused {
            let id: UUID = .derived(from: topUp.id, "paused in epoch \(settle.outbox.epoch)")
            try settle.outbox.publish(topUp.news(.paused, id: id, of: account, at: now), in: tx)
        }
        return 1
    }
}
