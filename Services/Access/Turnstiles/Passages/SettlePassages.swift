import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Recomputes people's passages and presence from their card swipes by `WayThrough`, and publishes the difference.
///
/// It reads the minutes around what is new,
/// and goes on only where a double swipe, an inferred direction, or a suspended or expired card leads further.
/// Swipes that are a person's latest, with no other in the minute before, need only his presence.
struct SettlePassages {
    /// For an imported log: the school's today. Earlier passages are published as history, which notifies nobody.
    var today: Day?
    /// The schools' time zones that the caller knows; others are looked up.
    var zones: [UUID: SchoolZone] = [:]
    /// Passages without a time that a known entry follows. They are published as history too.
    var overtaken: Set<UUID> = []
    private var spans: [UUID: ClosedRange<Date>] = [:]
    /// The swipes that this transaction has stored, by person, and the places of their devices.
    private var newTouches: [UUID: [Touch]] = [:]
    private var places: [UUID: String] = [:]

    /// The longest stay without a swipe; a passage does not decide the direction of one that is later than this.
    private static let longestStay: TimeInterval = 25 * 3600

    init(today: Day? = nil, zones: [UUID: SchoolZone] = [:]) {
        self.today = today
        self.zones = zones
    }

    /// Marks a person's passages around a moment for recomputing.
    mutating func add(_ person: UUID, at time: Date) {
        // The database rounds a time.
        let from = time - 1
        let until = time + 1
        spans[person] = spans[person].map { min($0.lowerBound, from)...max($0.upperBound, until) } ?? from...until
    }

    /// Marks a person's passages for recomputing around a swipe that has just been stored.
    mutating func add(_ touch: Touch, of person: UUID, at place: String) {
        add(person, at: touch.time)
        newTouches[person, default: []].append(touch)
        places[touch.deviceID] = place
    }

    /// Marks a person's passages for recomputing because a stored swipe has got another time. Call it after every ``add(_:of:at:)``.
    mutating func move(_ person: UUID, from earlier: Date, to time: Date) {
        add(person, at: earlier)
        add(person, at: time)
        newTouches[person] = nil
    }

    /// What one pass over the stretches has found to write.
    private struct Writes {
        var new: [Passage] = []
        var changed: [Passage] = []
        var outcomes: [(touch: Touch, outcome: String)] = []
        var presence: [UUID: Presence?] = [:]
    }

    /// - Returns: the passages that there were not before.
    @discardableResult
    func run(in tx: borrowing Transaction, outbox: Outbox) throws -> [Passage] {
        var spans = spans
        var way = WayThrough(zones: zones)
        var added = [Passage]()
        var (present, guards) = try Presence.locked(of: Set(spans.keys), in: tx)
        var latest: [UUID: Stretch] = try Stretch.latest(newTouches, within: spans, places, after: present, in: tx)
        while !spans.isEmpty {
            let others: [UUID: Stretch] = try Stretch.all(spans.filter { latest[$0.key] == nil }, in: tx)
            let stretches = others.merging(latest) { read, _ in read }
            latest = [:]
            let schools = Set(stretches.values.flatMap { $0.touches.map(\.schoolID) + [$0.lastStep?.schoolID].compactMap(\.self) })
            for school in schools where way.zones[school] == nil { way.zones[school] = try Directory.zone(of: school, in: tx) }
            var writes = Writes()
            spans = [:]
            for (person, stretch) in stretches {
                way.isGuard = guards.contains(person)
                let wider: ClosedRange<Date>? = stretch.isOpen ? Self.widened(stretch.span) : stretch.spanWithEntries(by: way)
                spans[person] = wider ?? settle(person, stretch, way, present[person], into: &writes)
            }
            try write(writes, in: tx, outbox: outbox)
            for (person, presence) in writes.presence { present[person] = presence }
            added += writes.new + writes.changed.filter { !$0.isEnded && stretches[$0.personID]?.passages[$0.id]?.isEnded == true }
        }
        return added
    }

    private static func widened(_ span: ClosedRange<Date>) -> ClosedRange<Date> {
        let more = min(max(600, span.upperBound.timeIntervalSince(span.lowerBound)), longestStay)
        return (span.lowerBound - more)...(span.upperBound + more)
    }

    /// Recomputes one person's stretch into `writes`.
    ///
    /// - Returns: the time span to recompute next, if a later swipe may mean something else now.
    private func settle(_ person: UUID, _ stretch: Stretch, _ way: WayThrough, _ known: Presence?, into writes: inout Writes)
        -> ClosedRange<Date>?
    {
        var last = stretch.before
        var left = stretch.passages
        var isDifferent = false
        for crossing in way.crossings(of: stretch.touches, after: stretch.lastStep) {
            let stored = left.removeValue(forKey: crossing.named.id)
            let isRuled = crossing.named.ruling != nil
            for touch in crossing.touches {
                let isFirst: Bool = touch.id == (isRuled ? crossing.named : crossing.touches[0]).id
                let outcome: String = !crossing.counts ? "notCounted" : isFirst ? "passage" : "doubleTouch"
                if stretch.outcomes[touch.id, default: outcome] != outcome { writes.outcomes.append((touch, outcome)) }
            }
            if isRuled {
                isDifferent = isDifferent || stored?.isCorrected == true
                if let stored, !stored.isEnded, stretch.reach.contains(stored.occurredAt) { last = stored }
                continue
            }
            guard crossing.counts else {
                // Those of its touches that were passages end below.
                if let stored { left[stored.id] = stored }
                for touch in crossing.touches { left[touch.id]?.isUncounted = true }
                continue
            }
            var passage = Self.passage(crossing, of: person, stretch.places, way)
            last = passage
            if let stored {
                guard stored.isEnded || passage.differs(from: stored) else { continue }
                passage.version = stored.version + 1
                writes.changed.append(passage)
            } else {
                writes.new.append(passage)
            }
            isDifferent = true
        }
        for var merged in left.values where !merged.isEnded {
            (merged.isEnded, merged.version, isDifferent) = (true, merged.version + 1, true)
            writes.changed.append(merged)
        }
        if known.map({ $0.since <= stretch.reach.upperBound }) ?? true {
            let presence = last.map { Presence(after: $0, way) }
            if presence == nil || presence != known { writes.presence[person] = .some(presence) }
        }
        var later: [Date] = stretch.laterLapsedExit.map { [$0 - 1, $0 + 1] } ?? []
        if isDifferent, let next = stretch.after, next.isRepaired, !next.isCorrected {
            later += [next.occurredAt - 1, next.occurredAt + Self.longestStay]
        }
        guard let from = later.min(), let until = later.max() else { return nil }
        return from...until
    }

    private static func passage(_ crossing: WayThrough.Crossing, of person: UUID, _ places: [UUID: String], _ way: WayThrough) -> Passage {
        let first = crossing.touches[0]
        let step = crossing.step
        return Passage(
            id: crossing.named.id, personID: person, schoolID: first.schoolID, deviceID: first.deviceID, direction: step.direction,
            occurredAt: step.time, receivedAt: first.receivedAt, day: way.zone(of: first.schoolID).day(of: step.time),
            place: places[first.deviceID] ?? "", isRepaired: crossing.isRepaired, buildingID: first.buildingID,
            isTimeUnknown: crossing.isTimeUnknown)
    }

    private func write(_ writes: Writes, in tx: borrowing Transaction, outbox: Outbox) throws {
        if !writes.outcomes.isEmpty {
            try tx.execute(
                """
                update reading set outcome = understood.outcome
                from unnest(\(writes.outcomes.map(\.touch.deviceID)), \(writes.outcomes.map(\.touch.key)), \(writes.outcomes.map(\.outcome)))
                    as understood (device_id, key, outcome)
                where reading.device_id = understood.device_id and reading.key = understood.key
                """)
        }
        let new = writes.new.sorted { $0.occurredAt < $1.occurredAt }
        try Passage.insert(new, in: tx)
        try Passage.replace(writes.changed, in: tx)
        try Presence.save(writes.presence, in: tx)
        let isHistory = { (passage: Passage) in overtaken.contains(passage.id) || passage.day < today ?? passage.day }
        try outbox.publish(history: new.filter(isHistory).map(\.recorded), in: tx)
        try outbox.publish(new.filter { !isHistory($0) }.map(\.recorded), in: tx)
        try outbox.publish(history: writes.changed.filter(isHistory).map(\.changed), in: tx)
        try outbox.publish(writes.changed.filter { !isHistory($0) }.map(\.changed), in: tx)
    }
}

extension Passage {
    fileprivate func differs(from stored: Passage) -> Bool {
        direction != stored.direction || deviceID != stored.deviceID || isRepaired != stored.isRepaired
            || isTimeUnknown != stored.isTimeUnknown || abs(occurredAt.timeIntervalSince(stored.occurredAt)) > 0.0001
    }
}
