import Foundation
import Synchronization

/// Tells when a starting process has applied the events that waited for it: they have stopped coming.
final class FeedBacklog: Sendable {
    static let shared: FeedBacklog = FeedBacklog(startedAt: Date())

    private static let quiet: TimeInterval = 5
    /// An endless backlog must not silence every alert.
    private static let longest: TimeInterval = 300

    private let startedAt: Date
    private let lastAppliedAt: Mutex<Date>

    init(startedAt: Date) {
        self.startedAt = startedAt
        lastAppliedAt = Mutex(startedAt)
    }

    func note(eventOf time: Date?, at now: Date = Date()) {
        if let time, time < startedAt { lastAppliedAt.withLock { $0 = now } }
    }

    func isApplied(at now: Date) -> Bool { now >= min(lastAppliedAt.withLock { $0 } + Self.quiet, startedAt + Self.longest) }
}
