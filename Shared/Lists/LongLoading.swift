import Foundation
import Postgres
import Synchronization
public import Web

/// Counts the rows of a list while it is previewed or loaded.
public final class RowsDone: Sendable {
    private let count = Mutex(0)
    private let progress: WorkProgress?

    public init() { progress = nil }

    /// Starts a count that the user sees, if the request is about a long list.
    public init(of rows: Int, for visit: Visit) {
        progress = visit.progress
        progress?.begin(rows: rows)
    }

    public func add(_ more: Int) {
        count.withLock { $0 += more }
        progress?.add(more)
    }

    var now: Int { count.withLock { $0 } }
}

/// Loads a list. A long load goes on in the background after the request, and stores its progress for the page.
struct LongLoading: Sendable {
    let database: Database
    let list: UUID
    /// The number of rows in the list.
    let rows: Int
    /// The request in whose user's background turn the work runs; nil runs it at once.
    let visit: Visit?
    /// How long the request waits for the load before it leaves it to the background.
    var patience: Duration = .seconds(4)

    init(_ list: UUID, rows: Int, for visit: Visit?, _ database: Database) {
        self.visit = visit
        self.list = list
        self.rows = rows
        self.database = database
    }

    /// Runs the load, and returns when it ends or after `patience`; the list's page then shows its progress.
    ///
    /// - Parameters:
    ///   - failure: returns the message that the page shows for an error after the return.
    ///   - work: loads the list, as a whole or not at all.
    /// - Throws: the work's error, if it fails within `patience`.
    func run(
        failure: @escaping @Sendable (any Error) -> String, _ work: @escaping @Sendable (RowsDone) async throws -> Void
    ) async throws {
        let done = RowsDone()
        let (ends, end) = AsyncStream.makeStream(of: Result<Void, any Error>?.self)
        let loading = Task { () -> Result<Void, any Error> in
            let result: Result<Void, any Error>
            do {
                if let visit { try await visit.inBackgroundTurn { try await work(done) } } else { try await work(done) }
                result = .success(())
            } catch {
                result = .failure(error)
            }
            end.yield(result)
            return result
        }
        let clock = Task { [patience] in
            try? await Task.sleep(for: patience)
            end.yield(nil)
        }
        for await ended in ends {
            clock.cancel()
            if let ended { return try ended.get() }
            break
        }
        try await say(done)
        Task {
            let telling = Task {
                while !Task.isCancelled {
                    try? await say(done)
                    try? await Task.sleep(for: .seconds(1))
                }
            }
            let result = await loading.value
            telling.cancel()
            await telling.value
            switch result {
            case .success: _ = try? await database.execute("delete from list_loading where list_id = \(list)")
            case .failure(let error):
                _ = try? await database.execute("update list_loading set failure = \(failure(error)) where list_id = \(list)")
            }
        }
    }

    private func say(_ done: RowsDone) async throws {
        try await database.execute(
            """
            insert into list_loading (list_id, rows_in_all, rows_done, seen_at) values (\(list), \(rows), \(min(done.now, rows)), now())
            on conflict (list_id) do update set rows_done = excluded.rows_done, seen_at = now(), failure = null
            """)
    }
}

/// The progress of a list that is being loaded, for the partial `lists/loading`.
public struct LoadingNow: Encodable, Sendable, Equatable {
    public let words: String
    let rows: Int
    let done: Int

    /// Returns a list's progress; nil when it is not being loaded, or the loading process has died.
    static func of(_ list: UUID, for visit: Visit, in transaction: borrowing Transaction) throws -> LoadingNow? {
        let found = try transaction.first(
            """
            select rows_in_all, rows_done from list_loading
            where list_id = \(list) and failure is null and seen_at > now() - interval '15 seconds'
            """, as: Int.self, Int.self)
        guard let (rows, done) = found else { return nil }
        // A document has no rows to count.
        let counted: String = visit.tr("Loading: %@ of %@ rows are done. You may close the page.", done, rows)
        return LoadingNow(words: rows == 0 ? visit.tr("The list is being loaded") : counted, rows: rows, done: done)
    }

    /// Returns why the list's last background load failed; nil if it did not.
    static func failure(of list: UUID, in transaction: borrowing Transaction) throws -> String? {
        try transaction.first("select failure from list_loading where list_id = \(list)", as: String?.self) ?? nil
    }

    /// Streams the rendered progress each second until the load ends; then the page reloads.
    static func live(_ list: UUID, for visit: Visit, _ database: Database, _ pages: Pages) -> AsyncStream<ServerEvent> {
        AsyncStream { continuation in
            let task = Task {
                while !Task.isCancelled, let now = try? await database.read({ try LoadingNow.of(list, for: visit, in: $0) }) {
                    continuation.yield(ServerEvent("change", pages.render(now, template: "lists/loading", language: visit.language) ?? ""))
                    try? await Task.sleep(for: .seconds(1))
                }
                continuation.yield(ServerEvent("change", ""))
                continuation.finish()
            }
            continuation.onTermination = { _ in task.cancel() }
        }
    }
}
