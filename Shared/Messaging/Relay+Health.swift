import Foundation
import Logging
import Postgres
import RabbitMQ
import Synchronization

/// The relay's health check: how long the outbox has been waiting, and what blocks it.
extension Relay {
    /// After a message has waited this many seconds for another instance to send it, this one looks for that instance.
    private static let longWait: TimeInterval = 10

    /// What the relay knows about its own health.
    struct Standing {
        /// When the oldest unsent row was written to the outbox.
        var oldest: Date?
        /// Since when every read of the outbox has failed.
        var failingSince: Date?
        /// Why the last read of the outbox failed, if the database was the cause.
        var databaseFailure: String?
        /// Since when the database's answer is awaited.
        var askingSince: Date?
        var obstacle: String?
        /// Whether database connections keep their server sessions; nil until that has been checked.
        var keepsSessions: Bool?
    }

    /// How long the outbox has been stuck, for the health check; nil when it is not.
    ///
    /// This is the age of the oldest unsent row, even a postponed one and whichever instance sends, or the time for
    /// which the outbox could not be read. History and replays that only wait for their turn do not count.
    public var oldestAge: TimeInterval? {
        standing.withLock { [$0.oldest, $0.failingSince].compactMap(\.self).min() }.map { Date().timeIntervalSince($0) }
    }

    /// Why the outbox is not being sent, and what the operator can do about it.
    public var obstacle: String {
        let known = standing.withLock { $0 }
        if known.keepsSessions != false {
            if let failure = known.databaseFailure { return "the outbox cannot be read from the database: \(failure)" }
            if let waited = known.askingSince.map({ Date().timeIntervalSince($0) }), waited > Self.longWait {
                return "the database has not answered for \(Int(waited)) s"
            }
        }
        if let obstacle = known.obstacle { return obstacle }
        return switch publisher.status {
        case .blocked(let reason): "the broker takes no messages for now: \(reason)"
        case .recovering(_, let error): "the broker cannot be reached: \(error)"
        case .idle, .connected, .closed: "the broker does not take it; the column failure of the outbox says why"
        }
    }

    /// Whether database connections keep their server sessions; without that the outbox is not reliably sent.
    public var keepsSessions: Bool { standing.withLock { $0.keepsSessions != false } }

    /// Records the error of a pass over the outbox, or its success.
    func note(failure: (any Error)?) {
        standing.withLock { standing in
            standing.failingSince = failure == nil ? nil : standing.failingSince ?? Date()
            standing.databaseFailure = (failure as? PostgresError)?.description
        }
    }

    /// Publishes messages to the broker; all other time of a pass counts as waiting for the database.
    func publish(_ messages: [BrokerMessage]) async throws {
        standing.withLock { standing in
            standing.askingSince = nil
            standing.databaseFailure = nil
        }
        defer { note(askingSince: Date()) }
        try await publisher.publish(messages)
    }

    /// Records since when the database's answer is awaited.
    ///
    /// Inlined, Swift 6.3.1 looks up the thread's number before the task moves to another thread, and the unlock then traps.
    @inline(never) func note(askingSince: Date?) { standing.withLock { $0.askingSince = askingSince } }

    /// Checks once that connections keep their sessions; if not, the sender's lock may be lost at any moment.
    ///
    /// That is logged once and stays in the health report.
    func verifySessions() async throws {
        guard standing.withLock({ $0.keepsSessions }) == nil else { return }
        do {
            try await database.verifySessions()
            standing.withLock { $0.keepsSessions = true }
        } catch let error as SessionsNotKept {
            logger.error("what is said may not leave", metadata: ["error": "\(error)"])
            standing.withLock {
                $0.keepsSessions = false
                $0.obstacle = "\(error)"
            }
        }
    }

    /// The condition that a row of `pg_locks` is the lock of the relay that sends this service's outbox.
    static let isSendersLock: SQL = """
        locktype = 'advisory' and granted and objsubid = 1
            and database = (select oid from pg_database where datname = current_database())
            and (classid::bigint << 32 | objid::bigint) = \(Relay.key)
        """

    /// Records which session holds the sender's lock when a message has waited long: an instance that hangs or is gone.
    func findHolder(since first: Date?) async throws {
        guard let first, Date().timeIntervalSince(first) > Self.longWait else { return note(obstacle: nil) }
        let found = try await database.rows(
            """
            select pid, coalesce(host(client_addr), 'this machine')
            from pg_locks join pg_stat_activity using (pid)
            where \(Self.isSendersLock)
            """, as: Int32.self, String.self)
        note(
            obstacle: found.first.map { pid, address in
                """
                another copy is the one that sends, and does not; its session \(pid) comes from \(address); \
                when that copy is gone, select pg_terminate_backend(\(pid)) lets another send
                """
            })
    }

    /// Records what blocks the outbox; a report that sessions are not kept is never replaced.
    func note(obstacle: String?) {
        standing.withLock { if $0.keepsSessions != false { $0.obstacle = obstacle } }
    }
}
