import Kernel

/// From when until when a contract holds, and what has become of it (SE-14 to SE-19): a rule without I/O.
///
/// A state follows from the days, so nothing has to happen at night for a contract to be accepted, to begin or to end.
struct StudyTerm: Sendable, Equatable {
    enum State: String, Sendable, CaseIterable {
        /// The place is held until Ledger has reserved the money.
        case waitsForLedger
        /// The place is held until the parent says yes to a greater part than he had agreed to.
        case waitsForParent
        /// Prolonged, and the family may still object.
        case awaiting
        /// It begins later.
        case accepted
        case active
        /// Terminated, and study goes on until the month's end (CE-10).
        case ending
        case finished
        case terminated
        case refused
    }

    /// How it was ended before its last day.
    enum End: String, Sendable {
        /// Before study began, or while it could be objected to.
        case refused
        case terminated
    }

    /// Whose word is missing before the child is enrolled (CE-7).
    enum Wait: String, Sendable {
        case ledger, parent
    }

    /// After Ledger's answer, for the parent's yes; the last of them counts.
    static let daysToConsent = 7
    /// After a prolongation; the last of them counts (SE-17).
    static let daysToObject = 7
    /// How long before its last day, and after it, a contract is prolonged.
    static let daysBefore = 60
    static let daysAfter = 31

    let starts: Day
    let ends: Day
    /// The last day on which the family may object; nil where it has applied itself.
    var objectionUntil: Day? = nil
    /// The day on which it was ended, and from which it holds no more unless it has a ``lastOn``; nil where it ends by itself.
    var closedOn: Day? = nil
    var closedAs: End? = nil
    /// The last day of study, where a termination takes effect at the month's end.
    var lastOn: Day? = nil
    /// Nil once the child is enrolled. It stays on a contract that was closed before that.
    var waitsFor: Wait? = nil
    /// The last day for the parent's yes.
    var consentUntil: Day? = nil

    /// What it is on a day, today or later.
    func state(on day: Day) -> State {
        switch closedAs {
        case .refused: return .refused
        case .terminated: return lastOn.map { day <= $0 } == true ? .ending : .terminated
        case nil: break
        }
        switch waitsFor {
        case .ledger: return .waitsForLedger
        case .parent: return isUnanswered(on: day) ? .refused : .waitsForParent
        case nil: break
        }
        if day > ends { return .finished }
        if let objectionUntil, day <= objectionUntil { return .awaiting }
        return day < starts ? .accepted : .active
    }

    /// Whether the time for the parent's yes has passed. ``ContractRound`` then closes it.
    func isUnanswered(on day: Day) -> Bool { closedAs == nil && consentUntil.map { day > $0 } == true }

    /// What it becomes when somebody ends it on a day; nil when there is nothing left to end.
    func end(on day: Day) -> End? {
        switch state(on: day) {
        case .waitsForLedger, .waitsForParent, .awaiting, .accepted: .refused
        case .active: .terminated
        case .ending, .finished, .terminated, .refused: nil
        }
    }

    /// The first contract of whoever is enrolled today; nil when study is over.
    static func first(groupStarts: Day, groupEnds: Day, on today: Day) -> StudyTerm? {
        let starts = max(groupStarts, today)
        return starts > groupEnds ? nil : StudyTerm(starts: starts, ends: min(groupEnds, lastDay(of: starts.year)))
    }

    /// The contract that prolongs this one (SE-14); nil when study ends with this one, or when it is too early or too late for it.
    func prolonged(groupEnds: Day, on today: Day) -> StudyTerm? {
        guard [.active, .finished].contains(state(on: today)), (ends - Self.daysBefore...ends + Self.daysAfter).contains(today) else {
            return nil
        }
        let next = max(ends + 1, today)
        guard next <= groupEnds else { return nil }
        return StudyTerm(starts: next, ends: min(groupEnds, Self.lastDay(of: next.year)), objectionUntil: today + Self.daysToObject)
    }

    /// A financial year is a calendar year.
    private static func lastDay(of year: Int) -> Day { (Day(year: year + 1, month: 1, day: 1) ?? Day(daysSince1970: 0)) - 1 }

    // MARK: - Rating

    /// The day of termination or end.
    private var over: Day { lastOn ?? closedOn ?? ends }

    /// The last day on which the programme can be rated: within a month, of which the day of termination or end is the first (SE-19).
    /// Nil where nobody studied.
    var ratedUntil: Day? {
        guard closedAs != .refused, waitsFor == nil else { return nil }
        let (year, month) = over.month == 12 ? (over.year + 1, 1) : (over.year, over.month + 1)
        // A month without such a day is over with its last one.
        let next = Day(year: year, month: month, day: over.day) ?? Day(year: year, month: month + 1, day: 1)
        return next.map { $0 - 1 }
    }

    func mayRate(on day: Day) -> Bool { ratedUntil.map { over <= day && day <= $0 } ?? false }
}
