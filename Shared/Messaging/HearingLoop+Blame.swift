import Foundation
import Postgres

/// Tells an outage from a message that brings the same errors upon itself.
///
/// A message that is too long to handle loses its connection or runs into the statement timeout, just as every message does when the
/// database is in trouble. It is to blame only if it fails repeatedly, each time right after the database has committed a probe.
extension HearingLoop {
    /// A message that failed again and again while the database worked.
    struct Overlong: Error, CustomStringConvertible {
        let cause: any Error
        var description: String { "it cannot be finished although the database works: \(cause)" }
    }

    /// The failures of one message that look like an outage.
    struct Blame {
        /// A message that fails so often after a successful probe uses up an attempt.
        private static let mostStrikes: Int = 2
        /// After so many timeouts the other messages go past it, whoever is to blame.
        private static let mostTimeouts: Int = 3

        /// Whether its next try must follow a probe.
        private(set) var isSuspected: Bool = false
        private var strikes: Int = 0
        private var timeouts: Int = 0

        /// Notes a failure, and returns the error with which the message is put aside; nil if it waits in place.
        mutating func note(_ error: any Error, afterProbe hasProbePassed: Bool) -> (any Error)? {
            let isBlocked: Bool = isSuspected && (error as? PostgresError)?.sqlState == "55P03"
            let mayBeOwn: Bool = HearingLoop.mayBeOwnDoing(error)
            if isBlocked || (error as? PostgresError)?.isCancelled == true { timeouts += 1 }
            strikes = mayBeOwn && hasProbePassed ? strikes + 1 : 0
            isSuspected = isSuspected || mayBeOwn
            if strikes >= Self.mostStrikes { return Overlong(cause: error) }
            return timeouts >= Self.mostTimeouts ? error : nil
        }
    }

    /// A database that takes longer to commit one row is overloaded.
    private static let longestProbe: Duration = .seconds(1)

    /// Whether the error is one that an outage causes.
    static func isOutage(_ error: any Error) -> Bool {
        if let error = error as? PostgresError {
            return error.isConnectionLost || error.isRetryable || error.sqlState.hasPrefix("53") || error.sqlState == "55P03"
                || error.isCancelled
        }
        return error is PoolExhausted
    }

    /// Whether a message can cause the error too: a broken connection, a timeout, or a statement that runs out of memory or of
    /// temporary space.
    static func mayBeOwnDoing(_ error: any Error) -> Bool {
        guard let error = error as? PostgresError, !Task.isCancelled else { return false }
        return error.sqlState.hasPrefix("08") || error.isCancelled || ["53200", "53400"].contains(error.sqlState)
    }

    /// Whether the database promptly commits a write.
    func probe() async -> Bool {
        let queue: String = hearing.queue
        let id: UUID = UUID()
        let began: ContinuousClock.Instant = .now
        let committed: Void? = try? await database.transaction { transaction in
            try transaction.execute("insert into attempted (queue, message_id, times) values (\(queue), \(id), 0)")
            try transaction.execute("delete from attempted where queue = \(queue) and message_id = \(id)")
        }
        return committed != nil && began.duration(to: .now) < Self.longestProbe
    }

    /// Makes a wait for somebody else's lock end with an error of its own, before the statement timeout would hide it.
    func limitLockWaits(in transaction: borrowing Transaction) throws {
        let milliseconds: Int = Int(database.configuration.statementTimeout / .milliseconds(2))
        try transaction.execute("select set_config('lock_timeout', \(String(milliseconds)), true)")
    }
}
