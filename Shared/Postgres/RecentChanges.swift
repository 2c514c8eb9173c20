import Foundation

/// What has changed in the last ten seconds. It may also name what changed earlier, but never forgets too soon.
struct RecentChanges {
    private static let span: Duration = .seconds(10)

    /// Of what happened before this moment nothing is known.
    private let knownSince: ContinuousClock.Instant
    private var newerSince: ContinuousClock.Instant
    private var newer: Set<UUID> = []
    /// What changed in the ten seconds before `newerSince`.
    private var older: Set<UUID> = []

    init(at now: ContinuousClock.Instant) {
        knownSince = now
        newerSince = now
    }

    mutating func add(_ things: [UUID], at now: ContinuousClock.Instant) {
        forgetOld(at: now)
        newer.formUnion(things)
    }

    mutating func mayHold(_ thing: UUID, at now: ContinuousClock.Instant) -> Bool {
        forgetOld(at: now)
        return now < knownSince + Self.span || newer.contains(thing) || older.contains(thing)
    }

    private mutating func forgetOld(at now: ContinuousClock.Instant) {
        guard now >= newerSince + Self.span else { return }
        older = now < newerSince + Self.span * 2 ? newer : []
        newer = []
        newerSince = now
    }
}
