import Foundation
import Postgres

/// The guard says that he has blocked or allowed cards in another system, or takes that back.
///
/// His page may be old. If a card has changed since, he has done the opposite of what is wanted now, and it becomes a task again.
struct TickCardTasks {
    enum Which {
        case one(UUID)
        /// All tasks of the kind that the list had at this revision.
        case all(asOf: Int)
        /// Takes back the tick of a task.
        case undo(UUID)
    }

    let school: UUID
    let list: UUID
    let which: Which
    /// Whether he has allowed the cards, or blocked them.
    let opens: Bool
    let now: Date
    /// When his page was drawn. The ticked tasks that it showed stay on the next one.
    var drawnAt: Date?

    func run(in tx: borrowing Transaction) throws {
        // A review holds the same row.
        try tx.execute("select from list_school where school_id = \(school) for update")
        let revision: Int64? = try tx.first(
            "update own_list set revision = revision + 1 where device_id = \(list) and school_id = \(school) returning revision",
            as: Int64.self)
        guard let revision else { return }
        let kept: SQL = """
            update own_list_card set shown_until = \(now + CardTask.shownFor)
            where list_id in (select device_id from own_list where school_id = \(school)) and shown_until > \(min(drawnAt ?? now, now))
            """
        // The review forgets the numbers that are blocked and nobody's here, and refreshes the guard's page.
        let noted: SQL = "insert into list_change (school_id) values (\(school))"
        try tx.pipeline([kept] + changes(at: revision) + [noted])
        ListSenders.wake(after: tx)
    }

    private func changes(at revision: Int64) -> [SQL] {
        let done: SQL
        let outdated: SQL
        switch which {
        case .one(let task): (done, outdated) = ("id = \(task)", "id = \(task)")
        case .all(let seen): (done, outdated) = ("revision <= \(seen)", "revision > \(seen)")
        case .undo(let task):
            // The new revision hides the task from «all» on a page that showed it as done.
            return [
                """
                update own_list_card set opens = null, ticked_at = null, shown_until = null, revision = \(revision)
                where list_id = \(list) and id = \(task) and should_open = \(opens) and opens = should_open and ticked_at is not null
                """
            ]
        }
        return [
            """
            update own_list_card set opens = should_open, ticked_at = \(now), shown_until = \(now + CardTask.shownFor)
            where list_id = \(list) and \(done) and should_open = \(opens) and opens is distinct from should_open
            """,
            """
            update own_list_card set opens = null, revision = \(revision), changed_at = \(now)
            where list_id = \(list) and \(outdated) and should_open <> \(opens) and opens = should_open
            """,
        ]
    }
}
