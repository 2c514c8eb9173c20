import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells Identity what money a school would leave unsettled if it closed. It changes nothing.
enum ReportSchoolBalances {
    static let hearing: Hearing = Hearing(
        queue: "ledger.closings", remembers: false,
        [.each(SchoolClosingPreviewed.self) { asked, tx, outbox in try outbox.publish(report(for: asked.event, in: tx), in: tx) }])

    static func report(for preview: SchoolClosingPreviewed, in tx: borrowing Transaction) throws -> [SchoolBalancesReported] {
        try tx.records(
            """
            select count(*) filter (where balance > 0) as creditors, count(*) filter (where balance < 0) as debtors,
                coalesce(sum(greatest(balance, 0)), 0)::bigint as credit, coalesce(sum(greatest(-balance, 0)), 0)::bigint as debt,
                (select count(*) from refund_request where school_id = \(preview.schoolID) and state = 'asked') as refunds
            from meals_account where school_id = \(preview.schoolID)
            """
        ) { row in
            try SchoolBalancesReported(
                previewID: preview.previewID, creditorCount: row["creditors"], credit: row["credit"], debtorCount: row["debtors"],
                debt: row["debt"], refundCount: row["refunds"])
        }
    }
}
