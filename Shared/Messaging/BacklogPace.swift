import Synchronization

/// Lets history and replays out of the outbox in slices, so that a consumer has applied one before the next arrives.
final class BacklogPace: Sendable {
    private static let slicesPerSecond: Int = 10

    private let rate: Int?
    /// Its users are never inlined: Swift 6.3.1 may reuse a thread's number across an `await`, and the unlock then traps.
    private let nextSlice: Mutex<ContinuousClock.Instant?> = Mutex(nil)

    /// - Parameter rate: messages in a second; nil sets no limit.
    init(rate: Int?) { self.rate = rate }

    /// Returns how many rows may leave at this moment. Idle time earns no larger slice.
    func allowance(at now: ContinuousClock.Instant) -> Int {
        guard let rate else { return Relay.batch }
        return pause(at: now) > Duration.zero ? 0 : min(Relay.batch, max(1, rate / Self.slicesPerSecond))
    }

    /// Returns the time until the next slice.
    @inline(never) func pause(at now: ContinuousClock.Instant) -> Duration {
        guard let next = nextSlice.withLock({ $0 }), next > now else { return Duration.zero }
        return now.duration(to: next)
    }

    @inline(never) func note(sent count: Int, at now: ContinuousClock.Instant) {
        guard let rate, count > 0 else { return }
        let next: ContinuousClock.Instant = now.advanced(by: Duration.seconds(count) / rate)
        nextSlice.withLock { $0 = next }
    }
}
