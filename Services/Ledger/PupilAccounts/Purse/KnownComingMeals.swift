import Events
import Foundation
import Messaging
import Postgres

/// Ledger's copy of what Canteen says is ordered for each child, for the forecast of his balance.
enum KnownComingMeals {
    static let subscription: Messaging.Subscription =
        .batch(ComingMealsChanged.self) { heard, tx, _ in try remember(heard, in: tx) }.kept(in: "coming_meals")

    static func remember(_ heard: [Received<ComingMealsChanged>], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into coming_meals as known (person_id, periods, version)
            select distinct on (child) *
            from unnest(\(heard.map(\.event.personID)), \(heard.map { JSON($0.event.periods) }), \(heard.map(\.version)))
                as told (child, periods, version)
            order by child, version desc
            on conflict (person_id) do update set periods = excluded.periods, version = excluded.version
            where excluded.version > known.version
            """)
    }
}
