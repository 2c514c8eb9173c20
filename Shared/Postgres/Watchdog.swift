import CLibPQ
import Foundation
import Synchronization

/// The deadline of one connection on our side.
///
/// A hung server enforces no `statement_timeout`, and its kernel still answers keepalives. libpq would wait for ever, so
/// ``Watchdog`` shuts the socket down, which ends every blocking call and every asynchronous wait with a lost connection.
final class Deadline: Sendable {
    /// How long after its own timeout the server may take to report it.
    static let grace: Duration = .seconds(5)

    fileprivate struct State {
        /// A duplicate of the socket, because libpq closes its own when it likes and the number is used again. Nil after `close`.
        var socket: Int32?
        /// When the awaited answer is overdue; nil when none is awaited or it may take any time.
        var due: ContinuousClock.Instant?
        var lastAnswer = ContinuousClock.now
        var hasExpired = false
    }

    let server: Server
    fileprivate let state: Mutex<State>

    /// Watches an open connection until `close`.
    init(_ handle: OpaquePointer) throws(PostgresError) {
        let socket = fcntl(PQsocket(handle), F_DUPFD_CLOEXEC, 0)
        guard socket >= 0 else {
            throw PostgresError(sqlState: "08001", message: "no more files can be opened", whileConnecting: true)
        }
        server = Server(of: handle)
        state = Mutex(State(socket: socket))
        Watchdog.shared.add(self)
    }

    /// An answer is awaited from now on.
    ///
    /// - Parameter timeout: the longest that a working server takes for it; nil for any time.
    func start(_ timeout: Duration?) {
        let due = timeout.map { ContinuousClock.now + $0 + Self.grace }
        state.withLock { $0.due = due }
    }

    /// The wait is over.
    func stop() {
        let now = ContinuousClock.now
        state.withLock { state in
            state.due = nil
            if !state.hasExpired { state.lastAnswer = now }
        }
    }

    /// Runs a blocking call of libpq.
    func within<T>(_ timeout: Duration?, _ call: () throws -> T) rethrows -> T {
        start(timeout)
        defer { stop() }
        return try call()
    }

    /// The error to report instead of libpq's when the watchdog ended the connection; otherwise nil.
    var error: PostgresError? {
        guard state.withLock({ $0.hasExpired }) else { return nil }
        return PostgresError(sqlState: "08006", message: "the server at \(server) has stopped answering")
    }

    func close() {
        Watchdog.shared.remove(self)
        state.withLock { state in
            if let socket = state.socket { Glibc.close(socket) }
            state.socket = nil
        }
    }

    fileprivate func expire() {
        state.withLock { state in
            state.hasExpired = true
            state.due = nil
            if let socket = state.socket { shutdown(socket, Int32(SHUT_RDWR)) }
        }
    }
}

/// One thread that ends the connections whose answers are overdue.
///
/// When their server has lately answered nobody in this process, all connections to it end, idle and listening ones too. Otherwise each
/// would wait out a deadline of its own, long after a standby has taken over.
private final class Watchdog: Sendable {
    static let shared = Watchdog()

    private let deadlines = Mutex<[ObjectIdentifier: Deadline]>([:])

    private init() {
        let thread = Thread { [self] in
            while true {
                Thread.sleep(forTimeInterval: 0.5)
                endOverdue()
            }
        }
        thread.name = "postgres.watchdog"
        thread.start()
    }

    func add(_ deadline: Deadline) { deadlines.withLock { $0[ObjectIdentifier(deadline)] = deadline } }
    func remove(_ deadline: Deadline) { deadlines.withLock { $0[ObjectIdentifier(deadline)] = nil } }

    private func endOverdue() {
        let all = deadlines.withLock { Array($0.values) }
        let now = ContinuousClock.now
        for overdue in all {
            guard let due = overdue.state.withLock({ $0.due }), due < now else { continue }
            let toSameServer = all.filter { $0.server == overdue.server }
            let isSilent = toSameServer.allSatisfy { now - $0.state.withLock { $0.lastAnswer } > Deadline.grace }
            if isSilent { ServerOrder.noteSilent(overdue.server) }
            for deadline in isSilent ? toSameServer : [overdue] { deadline.expire() }
        }
    }
}
