import Foundation
import Synchronization

/// Bounds the guessing of passwords and serial numbers, in each process and minute.
///
/// A school's controllers share one address, so one that has a wrong password must not shut out the others.
final class FailedSignIns: Sendable {
    static let mostOfOneName = 10
    /// Failed sign-ins a minute after which an address may use only the names with which it has signed in before.
    static let mostOfOneAddress = 100
    /// The size limit of each in-memory table of callers.
    private static let mostEntries = 20_000

    struct Caller: Hashable {
        let address: String
        let name: String
    }

    private struct Counts {
        var minute = 0
        var ofCaller: [Caller: Int] = [:]
        var ofAddress: [String: Int] = [:]
        var admitted: Set<Caller> = []
    }

    private let counts = Mutex(Counts())

    func mayTry(_ caller: Caller, at now: Date) -> Bool {
        counts.withLock { counts in
            let minute = Int(now.timeIntervalSince1970 / 60)
            if minute != counts.minute { counts = Counts(minute: minute, admitted: counts.admitted) }
            guard counts.ofCaller[caller, default: 0] < Self.mostOfOneName else { return false }
            return counts.admitted.contains(caller)
                || counts.ofAddress[caller.address, default: 0] < Self.mostOfOneAddress && counts.ofCaller.count < Self.mostEntries
        }
    }

    func failed(_ caller: Caller) {
        counts.withLock { counts in
            counts.ofCaller[caller, default: 0] += 1
            counts.ofAddress[caller.address, default: 0] += 1
        }
    }

    func succeeded(_ caller: Caller) {
        counts.withLock { counts in
            if counts.admitted.count >= Self.mostEntries { counts.admitted.removeAll() }
            counts.admitted.insert(caller)
        }
    }
}
