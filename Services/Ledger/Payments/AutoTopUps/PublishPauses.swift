import Events
import Foundation
import Messaging
import Postgres

/// Publishes which automatic top-ups wait for their payers, whatever has paused, resumed or ended them.
enum PublishPauses {
    /// The condition that a consent's state differs from the published one.
    static let isDue: SQL = "is_pause_published <> (state = 'paused' and suspended_until is null)"
    private static let columns: SQL = "id, pause_version, person_id, by_id, is_pause_published"

    /// Publishes a consent's state if it has changed, and returns the number of events.
    static func publish(_ id: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let changes: [AutoTopUpPauseChanged] = try states(
            """
            update auto_top_up set is_pause_published = not is_pause_published, pause_version = pause_version + 1
            where id = \(id) and \(isDue) returning \(columns)
            """, in: tx)
        for change in changes { try outbox.publish(change, in: tx) }
        return changes.count
    }

    /// Returns the states of the consents that were ever paused, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [AutoTopUpPauseChanged] {
        try states("select \(columns) from auto_top_up where pause_version > 0 and \(page.rows(by: "id"))", in: tx)
    }

    private static func states(_ statement: SQL, in tx: borrowing Transaction) throws -> [AutoTopUpPauseChanged] {
        try tx.records(statement) { row in
            try AutoTopUpPauseChanged(
                autoTopUpID: row["id"], version: row["pause_version"], personID: row["person_id"], payerID: row["by_id"],
                ended: !row["is_pause_published", as: Bool.self])
        }
    }
}
