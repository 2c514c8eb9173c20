import Foundation
import Postgres

/// The guard says that he has blocked or allowed cards in another system.
///
/// His page may be old. If a card has changed since, he has done the opposite of what is wanted now, and it becomes a task again.
struct TickCardTasks {
    enum Which {
        case one(UUID)
        /// All tasks of the kind that the list had at this revision.
        case all(asOf: Int)
    }

    let school: UUID
    let list: UUID
    let which: Which
    /// Whether he has allowed the cards, or blocked them.
    let opens: Bool
    let now: Date

    func run(in tx: borrowing Transaction) throws {
        // A review holds the same row.
        try tx.execute("select from list_school where school_id = \(school) for update")
        let revision: Int64? = try tx.first(
            "update own_list set revision = revision + 1 where device_id = \(list) and school_id = \(school) returning revision",
            as: Int64.self)
        guard let revision else { return }
        let done: SQL
        let outdated: SQL
        switch which {
        case .one(let task): (done, outdated) = ("id = \(task)", "id = \(task)")
        case .all(let seen): (done, outdated) = ("revision <= \(seen)", "revision > \(seen)")
        }
        try tx.pipeline([
            """
            update own_list_card set opens = should_open, ticked_at = \(now)
            where list_id = \(list) and \(done) and should_open = \(opens) and opens is distinct from should_open
            """,
            """
            update own_list_card set opens = null, revision = \(revision), changed_at = \(now)
            where list_id = \(list) and \(outdated) and should_open <> \(opens) and opens = should_open
            """,
            // The review forgets the numbers that are blocked and nobody's here, and refreshes the guard's page.
            "insert into list_change (school_id) values (\(school))",
        ])
        ListSenders.wake(after: tx)
    }
}
