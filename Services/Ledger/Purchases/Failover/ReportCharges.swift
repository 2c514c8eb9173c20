import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells Canteen how the charges of a period stand, so that it can compare them with its sales. Changes nothing.
struct ReportCharges {
    static let hearing = Hearing(
        queue: "ledger.comparisons", prefetch: 4, batch: 1, remembers: false,
        [.each(ChargesQueried.self) { query, tx, outbox in try outbox.publish(ReportCharges(query: query.event).run(in: tx), in: tx) }])

    let query: ChargesQueried
    /// A report holds about this many charges that the query does not name; its period is cut at a whole second.
    var maximumUnnamed = 1000

    func run(in transaction: borrowing Transaction) throws -> ChargesReported {
        // Ledger charges paid services by itself: Canteen has no sale for them.
        let unnamed: SQL = """
            from charge k where k.state = 'posted' and k.purchase is distinct from 'service' and k.decided_at < \(query.until)
                and k.id not in (select unnest(\(query.chargeIDs)))
            """
        let cut = try transaction.first(
            """
            select date_trunc('second', k.decided_at) \(unnamed) and k.decided_at >= \(query.from)
            order by k.decided_at desc offset \(maximumUnnamed - 1) limit 1
            """, as: Date.self)
        let from = max(cut ?? query.from, query.from)
        let charges = try transaction.records(
            """
            select c.id, c.sale_id, c.person_id, (select m.school_id from meals_account m where m.id = c.account_id) as school_id, c.state,
                coalesce(c.amount, 0) as amount, coalesce(c.what, '') as what, coalesce(c.business_on, c.decided_at::date) as day,
                c.decided_at
            from (
                select k.* from charge k where k.id = any(\(query.chargeIDs))
                union all
                select k.* \(unnamed) and k.decided_at >= \(from)
            ) c order by c.id
            """
        ) { row in
            try ReportedCharge(
                chargeID: row["id"], saleID: row["sale_id"], personID: row["person_id"], schoolID: row["school_id"],
                state: Self.reported(row["state"]), amount: row["amount"], what: row["what"], day: row["day"],
                decidedAt: row["decided_at"])
        }
        return ChargesReported(queryID: query.queryID, from: from, charges: charges)
    }

    private static func reported(_ state: String) throws -> ReportedChargeState {
        switch ChargeState(rawValue: state) {
        case .posted: .posted
        case .declined: .declined
        case .withdrawn, .reversed: .withdrawn
        case nil: throw UnknownVerdict(text: state)
        }
    }
}
