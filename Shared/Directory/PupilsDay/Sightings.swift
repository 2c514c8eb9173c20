public import Events
public import Foundation
public import Kernel

/// Whether somebody is at school, by everything that has seen him on a day. [The README](../README.md) has the rules.
public struct Sightings: Sendable, Equatable {
    /// What is known at one second of the day. Each case has the record that decides.
    public enum State: Sendable, Equatable {
        case unseen
        /// He counts as present.
        case inside(PresenceRecord)
        /// Only a roll call expects him.
        case inDoubt(PresenceRecord)
        /// He has gone out through a gate, or has been handed over.
        case left(PresenceRecord)
        /// He was seen, and that sighting has run out.
        case over(PresenceRecord)

        public var record: PresenceRecord? {
            switch self {
            case .unseen: nil
            case .inside(let record), .inDoubt(let record), .left(let record), .over(let record): record
            }
        }

        public var isInside: Bool { if case .inside = self { true } else { false } }
    }

    /// For how many seconds a sighting lasts at least, and for how many a roll call expects somebody after his day's end.
    public static let margin: Int = 15 * 60
    private static let night: Int = 86_400

    /// The records in the order of time, without the empty cells of lessons that began while he had gone out.
    public let records: [PresenceRecord]
    /// When his own lessons and groups end.
    public let dayEndsAt: TimeOfDay?
    /// Until when lessons that no timetable lists may keep him at school. He is in doubt until then, and not counted as present.
    public let mayStayUntil: TimeOfDay?

    /// - Parameter records: of two records of one second, the later in this list happened later.
    public init(_ records: [PresenceRecord], dayEndsAt: TimeOfDay?, mayStayUntil: TimeOfDay? = nil) {
        var isOut: Bool = false
        let ordered: [PresenceRecord] = records.enumerated().sorted { ($0.element.second, $0.offset) < ($1.element.second, $1.offset) }
            .map(\.element)
        self.records = ordered.filter { record in
            if record.isFromEmptyCell == true { return !isOut }
            isOut = record.kind == .exit || isOut && !record.isSighting
            return true
        }
        self.dayEndsAt = dayEndsAt
        self.mayStayUntil = mayStayUntil
    }

    public func state(at second: Int) -> State { judge(at: second).state }

    /// Returns why a roll call expects him, and until which second it does if nothing more is recorded; nil if it does not.
    public func expectation(at second: Int) -> (record: PresenceRecord, until: Int)? {
        let (state, until) = judge(at: second)
        switch state {
        case .inside(let record), .inDoubt(let record): return (record, until)
        case .unseen, .left, .over: return nil
        }
    }

    private func judge(at second: Int) -> (state: State, until: Int) {
        let past: ArraySlice<PresenceRecord> = records.prefix { $0.second <= second }
        guard past.contains(where: { $0.isDoubtful == true }) else { return judge(past, at: second) }
        // A doubtful record can only add him to a roll call, or keep him on it for longer.
        let known: (state: State, until: Int) = judge(past.filter { $0.isDoubtful != true }[...], at: second)
        let assumed: (state: State, until: Int) = judge(past, at: second)
        switch (known.state, assumed.state) {
        case (.inside, _), (.inDoubt, _): return (known.state, max(known.until, assumed.until))
        case (_, .inside(let record)), (_, .inDoubt(let record)): return (.inDoubt(record), assumed.until)
        default: return known
        }
    }

    /// Judges the records up to a second, taking each of them as certain.
    private func judge(_ past: ArraySlice<PresenceRecord>, at second: Int) -> (state: State, until: Int) {
        let end: Int? = past.lastIndex { $0.kind == .exit || $0.kind == .pickup }
        let open: ArraySlice<PresenceRecord> = past.dropFirst(end.map { $0 + 1 } ?? 0)
        // A gate or a door list will record his leaving, so neither an absence nor the end of lessons ends these.
        if let entry = open.last(where: { $0.kind == .entry }) { return (.inside(entry), Self.night) }
        if let door = open.last(where: { $0.kind == .doorList || $0.kind == .sentToLessons }), door.kind == .doorList {
            return (.inside(door), Self.night)
        }
        let awaited: PresenceRecord? = open.last { $0.kind == .awaitedAtDoor }
        guard let index = open.lastIndex(where: { $0.kind.isSighting || $0.kind == .absenceWithMark }) else {
            if let end { return (.left(past[end]), second) }
            let isAway: Bool = past.contains { $0.kind == .absence || $0.kind == .release }
            guard let awaited, !isAway else { return (.unseen, second) }
            return (.inDoubt(awaited), Self.night)
        }
        let seen: PresenceRecord = open[index]
        let since: ArraySlice<PresenceRecord> = open[index...]
        if since.contains(where: { $0.kind == .release }) { return (.over(seen), second) }
        let dayEnd: Int = (dayEndsAt?.minutes ?? 0) * 60
        let presentUntil: Int = max(dayEnd, seen.second + Self.margin)
        let expectedUntil: Int = awaited == nil ? max(presentUntil, dayEnd + Self.margin, (mayStayUntil?.minutes ?? 0) * 60) : Self.night
        guard second < expectedUntil else { return (.over(seen), second) }
        let isPresent: Bool = second < presentUntil && !since.contains { $0.kind == .absence || $0.kind == .absenceWithMark }
        return (isPresent ? .inside(seen) : .inDoubt(seen), expectedUntil)
    }
}

extension PresenceKind {
    /// Whether a record of this kind shows that he was at school.
    public var isSighting: Bool {
        switch self {
        case .entry, .lesson, .classTeacher, .purchase, .doorList, .sentToLessons: true
        case .exit, .awaitedAtDoor, .pickup, .absence, .absenceWithMark, .release: false
        }
    }
}

extension PresenceRecord {
    /// Whether it shows that he was at school.
    public var isSighting: Bool { kind.isSighting && isDoubtful != true }

    public init(_ kind: PresenceKind, at time: TimeOfDay) { self.init(kind: kind, second: time.minutes * 60) }

    public init(_ kind: PresenceKind, at moment: Date, _ zone: SchoolZone) { self.init(kind: kind, second: zone.second(of: moment)) }

    public var time: TimeOfDay { .midnight.adding(minutes: second / 60) }
}
