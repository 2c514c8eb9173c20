import Foundation
import Synchronization

/// Limits, in each process, how many calls that name no device are reported to operators; anybody can make them.
final class Strangers: Sendable {
    static let mostToldInMinute = 20
    private static let mostChallenged = 20_000

    private struct Callers {
        /// The callers that were asked for a password and have not given one since.
        var challenged: Set<FailedSignIns.Caller> = []
        var minute = 0
        var told: Set<FailedSignIns.Caller> = []
    }

    private let callers = Mutex(Callers())

    /// Records a call without a password, and returns whether this caller was already asked for one.
    ///
    /// HTTP Basic begins with such a call, so only a second one shows that the caller has no password.
    func challenge(_ caller: FailedSignIns.Caller) -> Bool {
        callers.withLock { callers in
            if callers.challenged.count >= Self.mostChallenged { callers.challenged.removeAll() }
            return !callers.challenged.insert(caller).inserted
        }
    }

    func signedIn(_ caller: FailedSignIns.Caller) { callers.withLock { _ = $0.challenged.remove(caller) } }

    /// Whether to report a caller now; if so, it counts as reported for this minute.
    func claim(_ caller: FailedSignIns.Caller, at now: Date) -> Bool {
        callers.withLock { callers in
            let minute = Int(now.timeIntervalSince1970 / 60)
            if minute != callers.minute { callers = Callers(challenged: callers.challenged, minute: minute) }
            return callers.told.count < Self.mostToldInMinute && callers.told.insert(caller).inserted
        }
    }
}
