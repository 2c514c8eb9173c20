import Foundation
public import Postgres

/// How far the republication of one kind of state has come.
struct ReplayCursor: Sendable {
    /// Nil until the opening marker is published.
    var run: UUID?
    var lastID: UUID?
    var sent: Int = 0
    var isClosed: Bool = false
}

/// A replay was replaced by one for a later occasion while it ran.
struct ReplaySuperseded: Error, CustomStringConvertible {
    var description: String { "the states are being republished for a later occasion" }
}

extension Republication {
    /// How many states a replay publishes in a second where the outbox sets no limit.
    private static let unlimitedPace: Int = 1000
    /// The rest after a page of which little or nothing was sent.
    private static let shortestRest: Duration = .milliseconds(20)

    /// Republishes every state to every queue that listens to it, under one epoch and while the service works.
    ///
    /// Each page commits with its cursor, so a call for the same occasion goes on where another was interrupted, and each kind gets one
    /// closing marker. The markers travel under the routing key of their state, so nobody needs to know the readers' queues.
    ///
    /// - Parameter occasion: names the cause of the replay. With another occasion or epoch the replay starts from the beginning.
    /// - Returns: how many states this call has published.
    public static func broadcast(_ all: [Republication], occasion: String, outbox: Outbox, database: Database) async throws -> Int {
        let fixed: Outbox = outbox.fixed(atEpoch: outbox.epoch)
        let key: String = "\(fixed.epoch) \(occasion)"
        let names: [String] = all.filter { $0.sendPage != nil }.map(\.name)
        try await database.transaction { transaction in
            try transaction.execute("delete from replay_cursor where occasion <> \(key)")
            try transaction.execute("insert into replay_cursor (occasion, state) select \(key), unnest(\(names)) on conflict do nothing")
        }
        var count: Int = 0
        for one in all {
            while true {
                try await makeWay(in: database)
                let step: (sent: Int, isClosed: Bool) = try await database.transaction { try one.resume(key, fixed, in: $0) }
                count += step.sent
                if step.isClosed { break }
                try await Task.sleep(for: max(shortestRest, Duration.seconds(step.sent) / (fixed.backlogRate ?? unlimitedPace)))
            }
        }
        return count
    }

    /// Publishes the page after the stored cursor. The lock on its row lets two replicas take turns.
    private func resume(_ occasion: String, _ outbox: Outbox, in transaction: borrowing Transaction) throws -> (sent: Int, isClosed: Bool) {
        guard let sendPage else { return (0, true) }
        let isThis: SQL = "occasion = \(occasion) and state = \(name)"
        let stored: ReplayCursor? = try transaction.record(
            "select run_id, last_id, sent, is_closed from replay_cursor where \(isThis) for update"
        ) { try ReplayCursor(run: $0["run_id"], lastID: $0["last_id"], sent: $0["sent"], isClosed: $0["is_closed"]) }
        guard let cursor = stored else { throw ReplaySuperseded() }
        guard !cursor.isClosed else { return (0, true) }
        let next: ReplayCursor = try Self.advance(cursor, of: name, by: sendPage, to: nil, outbox, in: transaction)
        try transaction.execute(
            """
            update replay_cursor set run_id = \(next.run), last_id = \(next.lastID), sent = \(next.sent), is_closed = \(next.isClosed)
            where \(isThis)
            """)
        return (next.sent - cursor.sent, next.isClosed)
    }

    /// Waits while a page of messages is in the outbox, so that the next page does not grow stale there.
    private static func makeWay(in database: Database) async throws {
        while try await database.rows("select exists (select from outbox offset \(page - 1))", as: Bool.self) == [true] {
            try await Task.sleep(for: .milliseconds(100))
        }
    }
}
