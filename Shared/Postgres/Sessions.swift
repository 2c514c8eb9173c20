import CLibPQ
import Dispatch

/// The error that a pooler gives each transaction another server session.
///
/// Nothing that belongs to a session works then: the outbox sender's lock, `LISTEN`, prepared statements.
public struct SessionsNotKept: Error, Sendable, CustomStringConvertible {
    public var description: String {
        """
        a pooler before the database lends its sessions from one transaction to the next: what the service says would stay in its \
        outbox; set pool_mode = session for this user, or let postgres.url name the server itself
        """
    }
}

extension Database {
    /// Checks that a connection keeps one server session for as long as it lasts.
    ///
    /// - Throws: ``SessionsNotKept`` when it does not; ``PostgresError`` when that could not be found out.
    public func verifySessions() async throws {
        let configuration = configuration
        // Connecting blocks.
        try await withCheckedThrowingContinuation { (waiter: CheckedContinuation<Void, any Error>) in
            DispatchQueue(label: "postgres.sessions").async { waiter.resume(with: Result { try Self.verifySessions(configuration) }) }
        }
    }

    private static func verifySessions(_ configuration: DatabaseConfiguration) throws {
        let first = try Opening.connect(configuration)
        defer { first.finish() }
        // A server names the session when it lets us in; a pooler answers in its place, with a number of its own.
        guard try session(of: first) != PQbackendPID(first.handle) else { return }
        let second = try Opening.connect(configuration)
        defer { second.finish() }
        // The session that one has just left is the other's next, unless somebody else takes it in between.
        for _ in 0..<8 {
            let one = try session(of: first)
            let other = try session(of: second)
            if one == other { throw SessionsNotKept() }
            if try session(of: first) != one { throw SessionsNotKept() }
        }
    }

    /// Returns the process id of the server session that answers on a connection.
    private static func session(of connection: Opening.Opened) throws(PostgresError) -> Int32 {
        let result = connection.execute("select pg_backend_pid()")
        defer { PQclear(result) }
        guard PQresultStatus(result) == PGRES_TUPLES_OK, let text = PQgetvalue(result, 0, 0), let number = Int32(String(cString: text))
        else { throw connection.loss }
        return number
    }
}
