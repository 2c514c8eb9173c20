import Foundation

/// Numbers the changes that a process hears of, and remembers each for at least a minute.
struct RecentChanges {
    private static let span: Duration = .seconds(60)

    /// The version that the next change gets. A change is later than every version that was handed out before it.
    private var next: Int = 0
    /// Of what changed after an earlier version, some may be forgotten.
    private var oldestKnown: Int = 0
    private var newerSince: (time: ContinuousClock.Instant, version: Int)
    private var newer: [UUID: Int] = [:]
    /// What changed in the minute before `newerSince`.
    private var older: [UUID: Int] = [:]

    init(at now: ContinuousClock.Instant) { newerSince = (now, 0) }

    /// Returns a version that covers every change so far.
    mutating func version(at now: ContinuousClock.Instant) -> Int {
        forgetOld(at: now)
        defer { next += 1 }
        return next
    }

    mutating func add(_ things: [UUID], at now: ContinuousClock.Instant) {
        forgetOld(at: now)
        for thing in things { newer[thing] = next }
    }

    /// Records that anything may have changed.
    mutating func addEverything() { oldestKnown = next }

    mutating func mayHold(_ things: [UUID], after version: Int, at now: ContinuousClock.Instant) -> Bool {
        forgetOld(at: now)
        return version < oldestKnown || version >= next || things.contains { newer[$0] ?? older[$0] ?? 0 > version }
    }

    private mutating func forgetOld(at now: ContinuousClock.Instant) {
        guard now >= newerSince.time + Self.span else { return }
        let keepsNewer: Bool = now < newerSince.time + Self.span * 2
        older = keepsNewer ? newer : [:]
        oldestKnown = max(oldestKnown, keepsNewer ? newerSince.version : next)
        newer = [:]
        newerSince = (now, next)
    }
}
