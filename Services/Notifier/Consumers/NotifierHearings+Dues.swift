import Events
import Foundation
import Messaging
import Postgres

extension NotifierHearings {
    /// Keeps the newest list of what waits for money on a child's account, and wakes his pages.
    static func remember(dues heard: Received<UnpaidDuesChanged>, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into child_dues as known (child_id, dues, version)
            values (\(heard.event.personID), \(JSON(heard.event.dues)), \(heard.version))
            on conflict (child_id) do update set dues = excluded.dues, version = excluded.version where excluded.version > known.version
            """)
        LiveFeed.touch([heard.event.personID], in: tx)
    }

    /// Keeps the newest list of each child's coming ordered meals, and wakes his pages.
    static func remember(comingMeals heard: [Received<ComingMealsChanged>], in tx: borrowing Transaction) throws {
        let children: [UUID] = heard.map(\.event.personID)
        try tx.execute(
            """
            insert into coming_meals as known (child_id, periods, version)
            select distinct on (child) *
            from unnest(\(children), \(heard.map { JSON($0.event.periods) }), \(heard.map(\.version))) as told (child, periods, version)
            order by child, version desc
            on conflict (child_id) do update set periods = excluded.periods, version = excluded.version
            where excluded.version > known.version
            """)
        LiveFeed.touch(children, in: tx)
    }

    /// Keeps whose confirmation an automatic top-up waits for.
    static func remember(pause heard: Received<AutoTopUpPauseChanged>, in tx: borrowing Transaction) throws {
        let waiting: AutoTopUpPauseChanged? = heard.event.ended ? nil : heard.event
        try tx.execute(
            """
            insert into paused_top_up as known (id, child_id, payer_id, version)
            values (\(heard.event.autoTopUpID), \(waiting?.personID), \(waiting?.payerID), \(heard.version))
            on conflict (id) do update set child_id = excluded.child_id, payer_id = excluded.payer_id, version = excluded.version
            where excluded.version > known.version
            """)
        guard heard.event.ended, !heard.isRepublished else { return }
        try TellPayer.withdrawRequests(about: heard.event.personID, from: heard.event.payerID, in: tx)
    }
}
