import Foundation
import Synchronization

/// Suppresses repeats of the same status from a device that calls every second. Losing it costs one extra status.
final class SentStatuses: Sendable {
    /// An unchanged status is repeated after this time, as a sign of life.
    private static let pause: TimeInterval = 30

    private let sent = Mutex<[String: (status: GateStatus, at: Date)]>([:])

    /// Whether to send a status now; if so, it counts as sent.
    func claim(_ status: GateStatus, of device: String, at now: Date) -> Bool {
        sent.withLock { sent in
            if let last = sent[device], last.status == status, abs(now.timeIntervalSince(last.at)) < Self.pause { return false }
            sent[device] = (status, now)
            return true
        }
    }

    /// Makes the next status of a device due.
    func forget(_ device: String) { sent.withLock { $0[device] = nil } }
}
