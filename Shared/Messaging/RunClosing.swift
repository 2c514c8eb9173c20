import Foundation
import Postgres

/// Ends the copies that a republication did not name, in steps that each read and change a bounded number of rows.
///
/// It counts the named records, calls the subscription's `endUnnamed`, and deletes the copies of earlier epochs. A small run takes one
/// step. A large one keeps its progress in `run_closing`, from which any replica goes on.
struct RunClosing: Sendable {
    enum Stage: String {
        case counting
        case ending
        case dropping
    }

    enum Outcome: Sendable, Equatable {
        case done
        /// The progress is stored, and another step is due.
        case unfinished
        /// So many named records have not been applied. Nothing was ended, and the next step counts anew.
        case missing(Int)
    }

    /// How many names one step counts.
    static let countedAtOnce: Int = 20_000
    /// How many blocks of a table one step searches for copies of earlier epochs, whose versions have no index.
    private static let blocksAtOnce: Int = 2000
    /// How long a closing marker waits for records that were named and have not been applied.
    static let longestWait: TimeInterval = 86_400

    let run: UUID
    /// The queue and the state, as in the table `republished`.
    let key: String
    let epoch: Int64
    let expected: Int
    /// When the closing marker was published; nil for a run that ``CatchUp`` has fetched.
    let markerAt: Date?
    var stage: Stage = .counting
    var counted: Int = 0
    var lastID: UUID?
    var nextBlock: Int = 0

    private var isThis: SQL { "run_id = \(run) and queue = \(key)" }

    /// Locks and returns the stored progress of a run.
    static func stored(run: UUID, key: String, in transaction: borrowing Transaction) throws -> RunClosing? {
        try transaction.record(
            """
            select run_id, queue, owner_epoch, expected, marker_at, stage, counted, last_id, next_block from run_closing
            where run_id = \(run) and queue = \(key) for update
            """
        ) { row in
            try RunClosing(
                run: row["run_id"], key: row["queue"], epoch: row["owner_epoch"], expected: row["expected"], markerAt: row["marker_at"],
                stage: Stage(rawValue: row["stage"]) ?? .counting, counted: row["counted"], lastID: row["last_id"],
                nextBlock: row["next_block"])
        }
    }

    /// Takes one step, and stores or deletes the progress.
    func advance(for subscription: Subscription?, in transaction: borrowing Transaction) throws -> Outcome {
        var next: RunClosing = self
        let outcome: Outcome = try next.step(for: subscription, in: transaction)
        switch outcome {
        case .done: try discard(in: transaction)
        case .unfinished: try next.store(waiting: 0, in: transaction)
        case .missing: try transaction.execute("delete from run_closing where \(isThis)")
        }
        return outcome
    }

    /// Stores the closing so that it counts from the beginning a minute later.
    func postpone(in transaction: borrowing Transaction) throws {
        try RunClosing(run: run, key: key, epoch: epoch, expected: expected, markerAt: markerAt).store(waiting: 60, in: transaction)
    }

    /// Deletes the progress and the names of the run.
    func discard(in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from run_closing where \(isThis)")
        try RepublishedNames.discard(run: run, queue: key, in: transaction)
    }

    private mutating func step(for subscription: Subscription?, in transaction: borrowing Transaction) throws -> Outcome {
        if stage == .counting {
            guard try count(in: transaction) else { return .unfinished }
            guard counted >= expected else { return .missing(expected - counted) }
            stage = .ending
        }
        if stage == .ending {
            let ended: Int = try subscription?.endUnnamed?(ClosedRun(id: run, key: key), transaction) ?? 0
            guard ended < ClosedRun.limit else { return .unfinished }
            stage = .dropping
        }
        guard let table = subscription?.table else { return .done }
        return try dropForgotten(from: table, in: transaction) ? .done : .unfinished
    }

    /// Counts the next names, and returns whether they were the last. The opening marker's row bears the run's own identifier.
    private mutating func count(in transaction: borrowing Transaction) throws -> Bool {
        let page: KeysetPage = KeysetPage(after: lastID, limit: Self.countedAtOnce)
        let found = try transaction.first(
            """
            select count(*), count(*) filter (where aggregate_id <> \(run)), (array_agg(aggregate_id order by aggregate_id desc))[1]
            from (select aggregate_id from republished where \(isThis) and \(page.rows(by: "aggregate_id"))) page
            """, as: Int.self, Int.self, UUID?.self)
        guard let (read, named, last) = found else { return true }
        counted += named
        lastID = last
        return read < Self.countedAtOnce
    }

    /// Deletes one batch of the copies of earlier epochs, and returns whether the whole table has been searched.
    private mutating func dropForgotten(from table: String, in transaction: borrowing Transaction) throws -> Bool {
        let end: Int = nextBlock + Self.blocksAtOnce
        let from: String = "(\(nextBlock),0)"
        let until: String = "(\(end),0)"
        let deleted: Int = try transaction.execute(
            """
            delete from \(unescaped: table) where ctid = any(array(
                select ctid from \(unescaped: table)
                where ctid >= \(from)::text::tid and ctid < \(until)::text::tid and version < \(Envelope.packed(epoch: epoch, version: 0))
                limit \(ClosedRun.limit) for update))
            """)
        guard deleted < ClosedRun.limit else { return false }
        nextBlock = end
        let blocks: Int? = try transaction.first(
            "select pg_relation_size(\(table)::text::regclass) / current_setting('block_size')::bigint", as: Int.self)
        return end >= blocks ?? 0
    }

    private func store(waiting seconds: Double, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into run_closing (run_id, queue, owner_epoch, expected, marker_at, stage, counted, last_id, next_block, try_after)
            values (\(run), \(key), \(epoch), \(expected), \(markerAt), \(stage.rawValue), \(counted), \(lastID), \(nextBlock),
                now() + make_interval(secs => \(seconds)))
            on conflict (run_id, queue) do update set stage = excluded.stage, counted = excluded.counted, last_id = excluded.last_id,
                next_block = excluded.next_block, try_after = excluded.try_after
            """)
    }
}
