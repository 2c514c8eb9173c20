import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Undoes a refund for a meal that was eaten after all. One person asks and another confirms, as for the refund itself (AC-12).
///
/// The refund stays in the books. Canteen sells the meal anew, so that its meal sheets and the act count it like any other sale.
enum Recharge {
    /// Stores a request for each refund that has none waiting or confirmed. A form that is sent twice asks once.
    static func ask(
        for refunds: [(id: UUID, chargeID: UUID)], group: UUID, reason: String, by asker: UUID, in tx: borrowing Transaction, at now: Date
    ) throws {
        let sorted: [(id: UUID, chargeID: UUID)] = refunds.sorted { $0.id < $1.id }
        try tx.execute(
            """
            insert into recharge_request (id, group_id, refund_id, sale_id, account_id, school_id, amount, reason, asked_by, asked_at)
            select a.id, \(group), r.id, a.sale_id, r.account_id, r.school_id, r.amount, \(reason), \(asker), \(now)
            from unnest(\(sorted.map { UUID.derived(from: group, "recharge \($0.id.text)") })::uuid[], \(sorted.map(\.id))::uuid[],
                \(sorted.map { UUID.derived(from: $0.chargeID, "sold again") })::uuid[]) as a (id, refund_id, sale_id)
            cross join lateral (select * from refund_request where id = a.refund_id offset 0) r
            on conflict do nothing
            """)
    }

    /// Confirms or refuses those of the requests that still wait.
    ///
    /// - Parameter refusal: nil confirms.
    static func decide(
        _ ids: [UUID], refusal: String?, by decider: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let state: RefundState = refusal == nil ? .confirmed : .refused
        let decided: [UUID] = try tx.rows(
            """
            update recharge_request set state = \(state.rawValue), decided_by = \(decider), decided_at = \(now), answer = \(refusal)
            where id = any(\(ids)) and state = 'asked' returning id
            """, as: UUID.self)
        try outbox.publish(confirmed(where: "id = any(\(decided))", in: tx), in: tx)
    }

    /// Returns the confirmed requests in the order of their sales' ids, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [MealRechargeConfirmed] {
        try confirmed(where: page.rows(by: "sale_id"), in: tx)
    }

    private static func confirmed(where condition: SQL, in tx: borrowing Transaction) throws -> [MealRechargeConfirmed] {
        let found: [(UUID, UUID, Money, UUID)] = try tx.rows(
            """
            select sale_id, (select r.charge_id from refund_request r where r.id = refund_id), amount, decided_by from recharge_request
            where state = 'confirmed' and \(condition)
            """, as: UUID.self, UUID.self, Money.self, UUID.self)
        let charges: [UUID: StandingCharge] = Dictionary(try StandingCharge.all(found.map(\.1), in: tx).map { ($0.id, $0) }) { $1 }
        return found.compactMap { sale, refunded, amount, decider in
            charges[refunded].map {
                MealRechargeConfirmed(
                    saleID: sale, refundedSaleID: $0.sale.id, personID: $0.personID, amount: amount, portions: $0.portions(within: amount),
                    by: decider)
            }
        }
    }
}
