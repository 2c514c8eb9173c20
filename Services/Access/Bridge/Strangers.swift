import Foundation
import Synchronization

/// Chooses, in each process, which calls that name no device are told to operators. Anybody can make such calls, so few are.
final class Strangers: Sendable {
    static let mostToldInMinute = 20
    private static let mostChallenged = 20_000

    private struct Callers {
        /// They were asked for a password and have not given one since.
        var challenged: Set<FailedSignIns.Caller> = []
        var minute = 0
        var told: Set<FailedSignIns.Caller> = []
    }

    private let callers = Mutex(Callers())

    /// Notes a call without a password. HTTP Basic begins with one, so only the next shows that the caller has none.
    ///
    /// - Returns: whether it was asked before.
    func challenge(_ caller: FailedSignIns.Caller) -> Bool {
        callers.withLock { callers in
            if callers.challenged.count >= Self.mostChallenged { callers.challenged.removeAll() }
            return !callers.challenged.insert(caller).inserted
        }
    }

    func signedIn(_ caller: FailedSignIns.Caller) { callers.withLock { _ = $0.challenged.remove(caller) } }

    /// Whether to tell of a caller now; if so, it counts as told for this minute.
    func claim(_ caller: FailedSignIns.Caller, at now: Date) -> Bool {
        callers.withLock { callers in
            let minute = Int(now.timeIntervalSince1970 / 60)
            if minute != callers.minute { callers = Callers(challenged: callers.challenged, minute: minute) }
            return callers.told.count < Self.mostToldInMinute && callers.told.insert(caller).inserted
        }
    }
}
