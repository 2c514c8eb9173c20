import Foundation
import Kernel

/// Keeps a test from running across midnight in Moscow, where the tests' schools are.
///
/// Consumers of messages and the database read the real clock, so a test cannot give them its own time. If midnight passed during the
/// test, they would disagree with it about which day is today.
public enum Midnight {
    /// Returns at once, unless less than `margin` is left of the day. Then it returns when the next day has begun.
    public static func waitIfNearer(than margin: Duration) async throws {
        let now = Date()
        let midnight = SchoolZone.moscow.start(of: SchoolZone.moscow.day(of: now) + 1)
        let left: Duration = .seconds(midnight.timeIntervalSince(now))
        guard left < margin else { return }
        // Some tests date an event a few seconds back.
        try await Task.sleep(for: left + .seconds(5))
    }
}
