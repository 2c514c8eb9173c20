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
        LiveFeed.touch([heard.event.personID])
    }
}
