import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Removes from the feed the purchases that both Canteen and Ledger have lost, as if they were undone.
///
/// If a till sends one again, it returns under the new epoch.
enum WhenSalesAreForgotten {
    /// A class's meal belongs to a day up to a week before it was sold.
    private static let daysBefore = 8

    static func react(to received: Received<SalesForgotten>, in tx: borrowing Transaction) throws {
        let forgotten = received.event
        let kept = forgotten.keptSaleIDs.map(WhenSomethingHappens.purchase(of:))
        // A fact has the lowest version of its epoch.
        let children = try tx.rows(
            """
            update notice set ended = true, version = version + 1, changed_at = clock_timestamp()
            where day >= \(SchoolZone.moscow.day(of: forgotten.from) - daysBefore) and kind = \(Notice.Kind.purchase.rawValue) and not ended
                and happened_at >= \(forgotten.from) and happened_at < \(forgotten.until) and version < \(received.version)
                and id not in (select unnest(\(kept)))
            returning child_id
            """, as: UUID.self)
        LiveFeed.touch(children, in: tx)
    }
}
