import Foundation
import Synchronization

/// Counts each API key's requests to this process in the current minute of the clock.
final class KeyRateLimit: Sendable {
    private struct Window {
        var minute: Int = 0
        var requests: [UUID: Int] = [:]
    }

    static let standard: Int = 600

    let perMinute: Int
    private let window: Mutex<Window> = Mutex(Window())

    init(perMinute: Int = standard) { self.perMinute = perMinute }

    /// Counts a request. Returns nil if it is within the limit, and otherwise the seconds until the next minute.
    func secondsToWait(for key: UUID, at now: Date) -> Int? {
        let second: Int = Int(now.timeIntervalSince1970)
        return window.withLock { window in
            if window.minute != second / 60 { window = Window(minute: second / 60) }
            window.requests[key, default: 0] += 1
            return window.requests[key, default: 0] > perMinute ? 60 - second % 60 : nil
        }
    }
}
