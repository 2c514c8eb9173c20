import Postgres
import Synchronization

/// Wakes the senders of allow-lists.
enum ListSenders {
    /// The wake-up signals, one for each sender in this process.
    private static let signals = Mutex<[CommitSignal]>([])

    /// Returns the signal for which a new sender waits between its rounds.
    static func newSignal() -> CommitSignal {
        let signal = CommitSignal()
        signals.withLock { $0.append(signal) }
        return signal
    }

    /// Starts a round as soon as the transaction is committed.
    static func wake(after transaction: borrowing Transaction) {
        transaction.afterCommit { for signal in signals.withLock({ $0 }) { signal.fire() } }
    }
}
