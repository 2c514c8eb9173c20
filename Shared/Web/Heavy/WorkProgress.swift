import Synchronization

/// How far the work on a long list is. A handler finds it in ``Visit/progress``, and reports its rows to it.
public final class WorkProgress: Sendable {
    struct State: Sendable, Equatable {
        /// Whether other lists come first.
        var isWaiting: Bool = true
        var rows: Int = 0
        var done: Int = 0
    }

    private let state: Mutex<State> = Mutex<State>(State())

    var current: State { state.withLock { $0 } }

    /// Starts counting towards a number of rows, which is zero while it is unknown.
    public func begin(rows: Int) { state.withLock { $0 = State(isWaiting: false, rows: rows) } }

    /// Counts rows that are done.
    public func add(_ rows: Int) { state.withLock { $0.done = min($0.rows, $0.done + rows) } }
}
