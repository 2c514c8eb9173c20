import Metrics
import Synchronization

/// Counts a replica's open streams, and admits no more than a maximum of those whose pages can poll instead.
final class LiveStreamLimit: Sendable {
    /// One open stream's part in the count. It is also given back when a response is dropped unsent.
    final class Place: Sendable {
        private let limit: Mutex<LiveStreamLimit?>

        fileprivate init(in limit: LiveStreamLimit) { self.limit = Mutex(limit) }

        deinit { release() }

        func release() { limit.withLock { $0.take() }?.leave() }
    }

    private let maximum: Int
    private let open: Mutex<Int> = Mutex(0)

    /// Reports both metrics as 0, so that they exist before the first stream.
    init(maximum: Int) {
        self.maximum = maximum
        Self.report(0)
        Self.countPolls(0)
    }

    /// Returns a place for a stream; nil if its page must poll.
    func admit(canPoll: Bool) -> Place? {
        let isAdmitted: Bool = open.withLock { count in
            guard count < maximum || !canPoll else { return false }
            count += 1
            Self.report(count)
            return true
        }
        guard isAdmitted else {
            Self.countPolls(1)
            return nil
        }
        return Place(in: self)
    }

    private func leave() {
        open.withLock { count in
            count -= 1
            Self.report(count)
        }
    }

    private static func countPolls(_ count: Int) { Counter(label: "zvonok_live_polls_total").increment(by: count) }

    private static func report(_ count: Int) { Gauge(label: "zvonok_live_streams").record(count) }
}
