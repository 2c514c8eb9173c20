import Foundation
import Postgres

/// Deletes from the table `republished` what a run has named, which can be every mark of every school.
///
/// A run is over when its first row by the primary key is old. A finished run gets a first row that is dated to the infinite past, and
/// an abandoned one grows old by itself.
enum RepublishedNames {
    /// How many rows the transaction that finishes a run deletes itself.
    static let deletedAtOnce: Int = 5000

    /// Deletes the rows of a finished run, or one batch of a large run. ``InboxSweeper`` deletes the rest.
    static func discard(run: UUID, queue: String, in transaction: borrowing Transaction) throws {
        guard try transaction.execute(batch(of: run, queue: queue, limit: deletedAtOnce)) == deletedAtOnce else { return }
        try transaction.execute(
            """
            insert into republished (run_id, queue, aggregate_id, seen_at)
            values (\(run), \(queue), '00000000-0000-0000-0000-000000000000', '-infinity')
            on conflict (run_id, queue, aggregate_id) do update set seen_at = excluded.seen_at
            """)
    }

    /// Deletes the runs whose first row meets a condition on `seen_at`. Finding them reads one row of each run.
    static func sweep(runsWhere isOld: SQL, _ batches: Batches, in database: Database) async throws {
        let over: [(UUID, String)] = try await database.rows(
            """
            with recursive run as (
                (select run_id, queue, seen_at from republished order by run_id, queue, aggregate_id limit 1)
                union all
                select later.* from run cross join lateral (
                    select run_id, queue, seen_at from republished r where (r.run_id, r.queue) > (run.run_id, run.queue)
                    order by run_id, queue, aggregate_id limit 1) later)
            select run_id, queue from run where \(isOld)
            """, as: UUID.self, String.self)
        for (run, queue) in over {
            try await batches.run { try await database.execute(batch(of: run, queue: queue, limit: $0)) }
        }
    }

    /// The first row goes last, so that an interrupted sweep finds the run again.
    private static func batch(of run: UUID, queue: String, limit: Int) -> SQL {
        .deleteBatch(from: "republished", where: "run_id = \(run) and queue = \(queue)", orderedBy: "aggregate_id desc", limit: limit)
    }
}
