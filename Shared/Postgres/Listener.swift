import CLibPQ
import Foundation
import Logging
import Synchronization

/// A connection that only listens to one channel, with a thread of its own that sleeps on the socket.
enum Listener {
    /// How long the thread sleeps at most before it looks whether anyone still listens.
    private static let nap: Int32 = 500

    /// The only statement of a listening session, which the server therefore shows for as long as the session lasts.
    private static func statement(_ channel: String, tag: UUID?) -> String {
        "LISTEN \(channel)" + (tag.map { " /* \($0.uuidString) */" } ?? "")
    }

    /// Returns whether the session with this tag is certainly the channel's only listener.
    ///
    /// A session of the same service whose statement the server hides, such as one of another role, counts as a listener.
    static func isAlone(on channel: String, tag: UUID, in database: Database) async throws -> Bool {
        try await database.rows(
            """
            select coalesce(bool_and(query = \(statement(channel, tag: tag))), false) from pg_stat_activity
            where datname = current_database() and (starts_with(query, \(statement(channel, tag: nil)))
                or coalesce(state, 'disabled') = 'disabled' and starts_with(application_name, \(database.configuration.applicationName)))
            """, as: Bool.self) == [true]
    }

    /// - Parameter tag: marks the session in the server's list of sessions.
    static func stream(
        _ channel: String, tag: UUID? = nil, _ configuration: DatabaseConfiguration, logger: Logger
    ) -> AsyncStream<String> {
        precondition(channel.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }, "a channel is a name")
        let isOver = Flag()
        return AsyncStream(bufferingPolicy: .bufferingNewest(10_000)) { continuation in
            continuation.onTermination = { _ in isOver.set() }
            let thread = Thread {
                var wait: TimeInterval = 0.1
                while !isOver.isSet {
                    do throws(PostgresError) {
                        let connection = try Listening(configuration, statement(channel, tag: tag))
                        continuation.yield("")
                        wait = 0.1
                        try connection.listen(nap: nap, until: isOver) { continuation.yield($0) }
                    } catch {
                        logger.warning(
                            "listening was interrupted", metadata: ["channel": "\(channel)", "error": "\(error)"])
                        Thread.sleep(forTimeInterval: wait * Double.random(in: 0.7...1.3))
                        wait = min(wait * 2, 5)
                    }
                }
                continuation.finish()
            }
            thread.name = "listen \(channel)"
            thread.start()
        }
    }

    private final class Flag: Sendable {
        private let value = Atomic(false)
        var isSet: Bool { value.load(ordering: .relaxed) }
        func set() { value.store(true, ordering: .relaxed) }
    }

    /// The connection itself; lives on its thread.
    private final class Listening {
        private let connection: Opening.Opened
        private var handle: OpaquePointer { connection.handle }

        init(_ configuration: DatabaseConfiguration, _ statement: String) throws(PostgresError) {
            var configuration = configuration
            // Listening is idleness to the server.
            configuration.settings["idle_session_timeout"] = nil
            connection = try Opening.connect(configuration)
            let result = connection.execute(statement)
            let isListening = PQresultStatus(result) == PGRES_COMMAND_OK
            PQclear(result)
            guard isListening else { throw connection.loss }
        }

        deinit { connection.finish() }

        func listen(nap: Int32, until isOver: Flag, _ heard: (String) -> Void) throws(PostgresError) {
            while !isOver.isSet {
                var descriptor = pollfd(fd: PQsocket(handle), events: Int16(POLLIN), revents: 0)
                guard poll(&descriptor, 1, nap) > 0 else { continue }
                guard PQconsumeInput(handle) == 1 else { throw connection.loss }
                while let notification = PQnotifies(handle) {
                    heard(String(cString: notification.pointee.extra))
                    PQfreemem(notification)
                }
            }
        }
    }
}
