import Foundation
import Postgres
import Synchronization

/// The outbox rows that the broker has confirmed and the relay has yet to delete.
///
/// They are a set, not a highest `seq`, because a transaction with a lower `seq` may commit later. A row is known by its event as
/// well, because a database that has failed over may issue the same `seq` again.
final class ConfirmedRows: Sendable {
    /// So many rows are deleted without delay, because every read of the outbox has to skip them.
    static let limit: Int = 100

    private struct State {
        var numbers: [Int64] = []
        var events: [UUID] = []
        var since: ContinuousClock.Instant?
    }

    private let delay: Duration
    /// Its users are never inlined: Swift 6.3.1 may reuse a thread's number across an `await`, and the unlock then traps.
    private let state: Mutex<State> = Mutex(State())

    init(deletedAfter delay: Duration) { self.delay = delay }

    @inline(never) func add(_ numbers: [Int64], events: [UUID]) {
        state.withLock { state in
            state.numbers += numbers
            state.events += events
            state.since = state.since ?? .now
        }
    }

    @inline(never) func removeAll() { state.withLock { $0 = State() } }

    @inline(never) private func current() -> State { state.withLock { $0 } }

    var isEmpty: Bool { current().numbers.isEmpty }

    /// Whether the rows are old enough or numerous enough to be deleted.
    var areDue: Bool {
        let rows: State = current()
        guard let since = rows.since else { return false }
        return rows.numbers.count >= Self.limit || since + delay <= .now
    }

    /// The SQL condition that holds for these rows.
    var condition: SQL {
        let rows: State = current()
        // In this form the server hashes the events, instead of searching the array for each row.
        return "(seq = any(\(rows.numbers)) and (event_id in (select unnest(\(rows.events)))) is true)"
    }
}
