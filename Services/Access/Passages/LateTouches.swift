import Foundation
import Kernel
import Postgres

/// Judges readings that are older than a person's newest one, as when a gate was off the network.
///
/// Presence knows only the newest reading. A late one is compared with the passages around its own time instead, so that a double touch is
/// one passage however late it arrives.
struct LateTouches {
    /// Where each passage left its person, oldest first.
    private var passages: [UUID: [LastSeen]] = [:]

    /// Loads the passages of the days of these late readings.
    init(_ late: [(person: UUID, day: Day)], in transaction: borrowing Transaction) throws {
        guard let first = late.map(\.day).min(), let last = late.map(\.day).max() else { return }
        let rows = try transaction.records(
            """
            select person_id, direction = 'entered' as is_inside, occurred_at, day, device_id from passage
            where person_id = any(\(Array(Set(late.map(\.person))))) and day between \(first) and \(last) order by occurred_at, id
            """
        ) { row -> (person: UUID, seen: LastSeen) in
            let time: Date = try row["occurred_at"]
            let seen = try LastSeen(isInside: row["is_inside"], since: time, day: row["day"], readingAt: time, device: row["device_id"])
            return (try row["person_id"], seen)
        }
        for row in rows { passages[row.person, default: []].append(row.seen) }
    }

    /// What a late reading means. Readings must come oldest first.
    ///
    /// - Parameter judge: applies ``WayThrough`` to the reading, given what was known before it.
    mutating func outcome(of person: UUID, at time: Date, judge: (inout LastSeen?) -> WayThrough.Outcome) -> WayThrough.Outcome {
        var known = passages.removeValue(forKey: person) ?? []
        defer { passages[person] = known }
        let place = known.firstIndex { $0.since > time } ?? known.count
        // The second touch may have arrived before the first.
        var next = place < known.count ? known[place] : nil
        if judge(&next) == .doubleTouch { return .doubleTouch }
        var state = place > 0 ? known[place - 1] : nil
        let outcome = judge(&state)
        guard let state else { return outcome }
        if outcome == .doubleTouch { known[place - 1] = state } else if state.since == time { known.insert(state, at: place) }
        return outcome
    }
}
