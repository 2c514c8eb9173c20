import Foundation
import Kernel

/// A card held to a reader, or the guard's button, by somebody who then went through.
struct Touch: Sendable, Equatable {
    /// What is fixed of a passage, whatever touches arrive later: a guard has said so, or its readings are gone.
    struct Ruling: Sendable, Equatable {
        var direction: Direction
        var time: Date
        var isTakenBack = false
        /// The first and the last touch that it was made about.
        var touched: ClosedRange<Date>
        var madeAt = Date.distantFuture
    }

    /// A passage has the identifier of one of its touches.
    var id: UUID
    var schoolID: UUID
    var deviceID: UUID
    /// As the device counts; it orders the touches of one moment.
    var key: String
    var time: Date
    var receivedAt: Date
    /// What the device names or stands for; nil at a wall terminal.
    var direction: Direction?
    var isTimeRepaired = false
    var isByHand = false
    /// Whether others know a passage by this identifier.
    var isKnown = false
    var ruling: Ruling?
    /// The building of the device; nil for the main one.
    var buildingID: UUID?
    /// Whether `time` only keeps its place among the device's readings.
    var isTimeUnknown: Bool = false
    var card: UUID?
    /// Whether the card was suspended or expired, so that a finder may have held it.
    var isLapsed: Bool = false
}

/// Makes one passage of each real one: terminals without a turnstile do not know the direction, and people hold their card twice.
///
/// The result depends on the touches alone, not on the order in which they are given.
struct WayThrough {
    /// Two touches at the same device within this time are one: real logs are full of them.
    static let doubleTouchSeconds: TimeInterval = 60
    /// Whoever comes at this hour or later may stay for the night. An earlier entry without an exit ends with its day.
    private static let eveningHour = 18
    /// When the night is over: before the first pupils come, and for a guard after the change of shifts.
    private static let morningHour = 7
    private static let guardsMorningHour = 9

    /// Where a passage left somebody.
    struct Step: Sendable, Equatable {
        let schoolID: UUID
        let direction: Direction
        let time: Date
        /// Of somebody inside, the cards with which every entry of his stay was made.
        var cards: Set<UUID> = []
    }

    /// The touches of one passage, oldest first, and what they mean.
    struct Crossing: Sendable, Equatable {
        let touches: [Touch]
        /// The touch whose identifier the passage has.
        let named: Touch
        let step: Step
        /// Whether the direction or the time is ours and not the device's.
        let isRepaired: Bool
        /// False for an exit with a suspended or expired card with which the person has not entered. It makes no passage.
        var counts: Bool = true

        var isTimeUnknown: Bool { touches.allSatisfy(\.isTimeUnknown) }
    }

    var zones: [UUID: SchoolZone] = [:]
    var isGuard = false

    func zone(of school: UUID) -> SchoolZone { zones[school] ?? .moscow }

    /// Until when somebody who entered counts as inside without another touch.
    func endOfStay(begunAt time: Date, at school: UUID) -> Date {
        let zone = zone(of: school)
        let hour = zone.timeOfDay(of: time).minutes < Self.eveningHour * 60 ? 0 : isGuard ? Self.guardsMorningHour : Self.morningHour
        return zone.date(zone.day(of: time) + 1, .midnight.adding(minutes: hour * 60))
    }

    /// One person's passages in their order, with those that were taken back or do not count.
    ///
    /// - Parameter before: his last passage before these touches.
    func crossings(of touches: [Touch], after before: Step? = nil) -> [Crossing] {
        let groups = Self.groups(of: touches).enumerated().map { place, touches in
            (place: place, touches: touches, named: touches.first { $0.ruling != nil } ?? touches.first(where: \.isKnown) ?? touches[0])
        }
        let ordered = groups.sorted { one, other in
            let (first, second) = (one.named.ruling?.time ?? one.touches[0].time, other.named.ruling?.time ?? other.touches[0].time)
            guard first == second else { return first < second }
            return switch (one.named.ruling, other.named.ruling) {
            case (nil, nil): one.place < other.place
            case (.some, .some): one.named.id < other.named.id
            default: one.named.ruling != nil
            }
        }
        var last = before
        return ordered.map { _, touches, named in
            let held: Set<UUID> = Set(touches.compactMap(\.card))
            let stay: Step? = isInside(named.schoolID, at: named.ruling?.time ?? touches[0].time, after: last) ? last : nil
            let cards: Set<UUID> = stay?.cards.intersection(held) ?? held
            if let ruling = named.ruling {
                let step = Step(schoolID: named.schoolID, direction: ruling.direction, time: ruling.time, cards: cards)
                // A guard may have moved it to before the passage that these touches follow.
                if !ruling.isTakenBack, step.time >= before?.time ?? .distantPast { last = step }
                return Crossing(touches: touches, named: named, step: step, isRepaired: false)
            }
            let (first, told) = (touches[0], touches.lazy.compactMap(\.direction).first)
            // Passages of one moment, as a device without a clock sends them, stand a millisecond apart: every reader sorts by time.
            let time = last.map { max(first.time, $0.time + 0.001) } ?? first.time
            let step = Step(schoolID: first.schoolID, direction: told ?? (stay == nil ? .entered : .left), time: time, cards: cards)
            let counts: Bool = step.direction == .entered || !touches.allSatisfy(\.isLapsed) || stay != nil && !cards.isEmpty
            if counts { last = step }
            return Crossing(touches: touches, named: named, step: step, isRepaired: told == nil || first.isTimeRepaired, counts: counts)
        }
    }

    /// Whether a passage leaves somebody inside a school at a later moment.
    func isInside(_ school: UUID, at time: Date, after last: Step?) -> Bool {
        guard let last, last.direction == .entered, last.schoolID == school else { return false }
        return time < endOfStay(begunAt: last.time, at: last.schoolID)
    }

    /// The touches of each passage; no group is empty, and none has two rulings.
    private static func groups(of touches: [Touch]) -> [[Touch]] {
        let ordered = touches.sorted { ($0.time, $0.deviceID, $0.key.utf8.count, $0.key) < ($1.time, $1.deviceID, $1.key.utf8.count, $1.key) }
        return chains(of: ordered).flatMap { chain -> [[Touch]] in
            let ruled = chain.filter { $0.ruling != nil }
            guard !ruled.isEmpty else { return [chain] }
            // A ruling takes in the double touches of its passage, but does not spread along the chain to another passage.
            let owners = Dictionary(grouping: chain) { touch in touch.ruling == nil ? ruled.first { covers($0, touch) }?.id : touch.id }
            return ruled.compactMap { owners[$0.id] } + chains(of: owners[nil] ?? [])
        }
    }

    /// Runs of touches of which each repeats the one before.
    private static func chains(of ordered: [Touch]) -> [[Touch]] {
        var chains: [[Touch]] = []
        var (last, direction): (Touch?, Direction?) = (nil, nil)
        for touch in ordered {
            defer { last = touch }
            if let last, repeats(touch, last), direction == nil || touch.direction == nil || direction == touch.direction {
                chains[chains.count - 1].append(touch)
                direction = direction ?? touch.direction
            } else {
                chains.append([touch])
                direction = touch.direction
            }
        }
        return chains
    }

    /// Whoever is let in by hand and then finds his card has come once.
    private static func repeats(_ touch: Touch, _ last: Touch) -> Bool {
        // A touch without a time stands next to its neighbour however long before it was, so only equal directions make them one.
        if touch.isTimeUnknown != last.isTimeUnknown, touch.direction == nil || last.direction == nil { return false }
        return touch.time.timeIntervalSince(last.time) < doubleTouchSeconds && touch.schoolID == last.schoolID
            && (touch.deviceID == last.deviceID || touch.isByHand || last.isByHand)
    }

    /// What happens after the guard has spoken is a new passage.
    private static func covers(_ ruled: Touch, _ touch: Touch) -> Bool {
        guard let ruling = ruled.ruling, (touch.isByHand ? touch.receivedAt : touch.time) <= ruling.madeAt else { return false }
        return ruling.touched.lowerBound - doubleTouchSeconds < touch.time && touch.time < ruling.touched.upperBound + doubleTouchSeconds
    }
}
