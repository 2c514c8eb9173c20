import Events
import Foundation
import Kernel
public import Postgres

/// One kind of state that one queue keeps copies of, and the statements on its row of `needed_state`.
public struct NeededState: Sendable {
    enum Progress: String {
        /// There is no row for this revision and epoch.
        case unknown
        /// The next page is to be asked for, or the last request has waited too long.
        case due
        case asked
        /// The last page has arrived; some of the states may still wait to be applied.
        case sent
        case done
    }

    /// A state that is not applied after so long has been through all retry levels, and is parked.
    private static let longestWait: SQL = "interval '15 minutes'"

    let queue: String
    let subscription: Subscription
    let revision: Int

    var state: String { subscription.name }
    var owner: String { String(state.prefix { $0 != "." }) }
    /// Whether this need is fetched before the others: schools, classes and people, which other handlers look up.
    var comesFirst: Bool { queue.hasSuffix(".directory") && owner == "identity" }

    /// The need's name in the table `republished` and in the log.
    public var key: String { "\(queue)/\(state)" }
    private var isThis: SQL { "queue = \(queue) and state = \(state)" }

    /// Returns the condition that a queue has fetched all states of one name, at this revision or a later one.
    public static func isFetched(_ state: String, revision: Int, by queue: String) -> SQL {
        """
        exists (
            select from needed_state where queue = \(queue) and state = \(state) and revision >= \(revision) and done_at is not null
                and own_epoch = (select epoch from owner_epoch))
        """
    }

    /// The condition that states are arriving now, so that some copies may be whole and others not.
    ///
    /// It is false while the service only waits for an owner that is old or silent.
    public static let isFetching: SQL = """
        exists (
            select from needed_state where done_at is null and own_epoch = (select epoch from owner_epoch)
                and (asked_at > now() - interval '1 minute' or asked_at is null and run_id is not null))
        """

    /// Returns those of the needs that are not done, in the same order.
    static func lacking(_ needs: [NeededState], in transaction: borrowing Transaction) throws -> [(need: NeededState, progress: Progress)] {
        let rows = try transaction.rows(
            """
            select queue || '/' || state || '/' || revision,
                case when done_at is not null then 'done' when all_sent_at is not null then 'sent'
                    when ask_again_at > now() then 'asked' else 'due' end
            from needed_state where own_epoch = (select epoch from owner_epoch)
            """, as: String.self, String.self)
        let stored: [String: String] = Dictionary(uniqueKeysWithValues: rows)
        return needs.compactMap { need in
            let progress = stored["\(need.key)/\(need.revision)"].flatMap(Progress.init) ?? .unknown
            return progress == .done ? nil : (need, progress)
        }
    }

    /// Deletes the rows of states that are not needed, so that a version which needs them again fetches them again.
    static func forgetAll(but needs: [NeededState], in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from needed_state where queue || '/' || state <> all(\(needs.map(\.key)))")
    }

    /// Notes the answer to a request. A second answer to a repeated request changes nothing.
    static func note(_ marker: Received<StatesSent>, in transaction: borrowing Transaction) throws {
        let page = marker.event
        try transaction.execute(
            """
            update needed_state
            set request_id = null, asked_at = null, ask_again_at = null, run_id = \(page.run), last_id = \(page.continuesAfter),
                owner_epoch = least(owner_epoch, \(marker.epoch)), sent = sent + \(page.count),
                all_sent_at = case when \(page.continuesAfter == nil) then now() end
            where request_id = \(page.requestID)
            """)
    }

    /// Resets the need's progress, so that fetching starts from the first page.
    func begin(in transaction: borrowing Transaction) throws {
        try transaction.pipeline([
            "delete from needed_state where \(isThis)",
            "insert into needed_state (queue, state, revision, own_epoch) select \(queue), \(state), \(revision), epoch from owner_epoch",
        ])
    }

    /// Asks for the next page. Without an answer it is due again after a minute, then after twice as long each time, up to an hour.
    func ask(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let request = try transaction.record(
            """
            update needed_state
            set request_id = coalesce(request_id, \(UUID.v7())), asked_at = coalesce(asked_at, now()),
                ask_again_at = now() + least(interval '1 hour', greatest(interval '1 minute', now() - asked_at))
            where \(isThis) and all_sent_at is null
            returning request_id, run_id, last_id
            """
        ) { try StatesRequested(requestID: $0["request_id"], queue: queue, state: state, run: $0["run_id"], after: $0["last_id"]) }
        if let request { try outbox.send(request, toPeer: owner, in: transaction) }
    }

    /// What came of one step towards finishing a need.
    enum Finishing: Sendable {
        /// Some states are under way, or the need is not waiting to be finished.
        case waiting
        /// Another step is due.
        case unfinished
        /// So many states were sent, and so many of them were not applied.
        case done(sent: Int, missing: Int)
    }

    /// Takes a step in ending the local copies that the owner lacks, once all sent states are applied.
    ///
    /// The need is done after the last step, or without ending anything when the missing states must be dead-lettered.
    func finish(in transaction: borrowing Transaction) throws -> Finishing {
        let row = try transaction.record(
            """
            select run_id, owner_epoch, sent, all_sent_at < now() - \(Self.longestWait) as is_overdue from needed_state
            where \(isThis) and all_sent_at is not null and done_at is null for update
            """
        ) { row -> (run: UUID, epoch: Int64, sent: Int, isOverdue: Bool) in
            try (row["run_id"], row["owner_epoch"], row["sent"], row["is_overdue"])
        }
        guard let row else { return .waiting }
        let closing: RunClosing =
            try RunClosing.stored(run: row.run, key: key, in: transaction)
            ?? RunClosing(run: row.run, key: key, epoch: row.epoch, expected: row.sent, markerAt: nil)
        var missing: Int = 0
        // An owner that sends nothing at all may have lost its tables and be waiting for its restore.
        switch try closing.advance(for: row.sent > 0 ? subscription : nil, in: transaction) {
        case .done: break
        case .unfinished: return .unfinished
        case .missing(let count):
            guard row.isOverdue else { return .waiting }
            missing = count
            try closing.discard(in: transaction)
        }
        try transaction.execute("update needed_state set done_at = now() where \(isThis)")
        return .done(sent: row.sent, missing: missing)
    }
}
