import Foundation
import Logging
import Postgres
import RabbitMQ
import Synchronization

/// What health asks about: how long something has been waiting, and who or what is in its way.
extension Relay {
    /// A message that another copy has not sent after so many seconds makes this one ask who that is.
    private static let longWait: TimeInterval = 10

    /// What is known of it.
    struct Standing {
        /// When the oldest row was said that has not left.
        var oldest: Date?
        /// Since when every look into the outbox has failed.
        var failingSince: Date?
        /// Why the last look failed, when that was the database's doing.
        var databaseFailure: String?
        /// Since when the database's answer is awaited.
        var askingSince: Date?
        var obstacle: String?
        /// Nil until the database has been asked.
        var keepsSessions: Bool?
    }

    /// How long the oldest unsent row has been waiting, also one that was put off, and whichever copy is the one that sends; or for how
    /// long nobody could look: the health of the service. Nil when there is none.
    public var oldestAge: TimeInterval? {
        standing.withLock { [$0.oldest, $0.failingSince].compactMap(\.self).min() }.map { Date().timeIntervalSince($0) }
    }

    /// Why it waits, and what to do about it.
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

    /// Whether the database keeps this service's sessions; without them nothing can be relied on to leave.
    public var keepsSessions: Bool { standing.withLock { $0.keepsSessions != false } }

    /// Notes how a turn ended.
    func note(failure: (any Error)?) {
        standing.withLock { standing in
            standing.failingSince = failure == nil ? nil : standing.failingSince ?? Date()
            standing.databaseFailure = (failure as? PostgresError)?.description
        }
    }

    /// Publishes; all other time of a turn is the database's.
    func publish(_ messages: [BrokerMessage]) async throws {
        standing.withLock { standing in
            standing.askingSince = nil
            standing.databaseFailure = nil
        }
        // Inlined, Swift 6.3.1 looks up the thread's number before the task moves to another thread, and the unlock then traps.
        @inline(never) func askAgain() { standing.withLock { $0.askingSince = Date() } }
        defer { askAgain() }
        try await publisher.publish(messages)
    }

    /// Says once, and to health for good, that the right to send may be lost at any moment.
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

    /// Asks who holds the right to send while a message waits for long: a copy that hangs, or the session of one that is gone.
    func findHolder(since first: Date?) async throws {
        guard let first, Date().timeIntervalSince(first) > Self.longWait else { return note(obstacle: nil) }
        let found = try await database.rows(
            """
            select pid, coalesce(host(client_addr), 'this machine')
            from pg_locks join pg_stat_activity using (pid)
            where locktype = 'advisory' and granted and objsubid = 1
                and database = (select oid from pg_database where datname = current_database())
                and (classid::bigint << 32 | objid::bigint) = \(Self.key)
            """, as: Int32.self, String.self)
        note(
            obstacle: found.first.map { pid, address in
                """
                another copy is the one that sends, and does not; its session \(pid) comes from \(address); \
                when that copy is gone, select pg_terminate_backend(\(pid)) lets another send
                """
            })
    }

    /// Keeps what is known to be in the way; that sessions are not kept stays so.
    func note(obstacle: String?) {
        standing.withLock { if $0.keepsSessions != false { $0.obstacle = obstacle } }
    }
}
