import Foundation
import Kernel

/// How long somebody was at school on one day, as far as the gates can tell: time counts only between an entry and the exit after it.
struct TimeAtSchool: Sendable, Equatable {
    /// The minutes at school, counted between times without seconds so that the sum agrees with the times on a page.
    private(set) var minutes = 0
    /// The exit that ended this day's last stay on the day after.
    private(set) var leftAfterMidnight: Passage?
    /// An exit has no entry before it.
    private(set) var lacksEntry = false
    /// An entry has no exit after it, and never will.
    private(set) var lacksExit = false
    /// The time of an entry or an exit is unknown, so its stay is not counted.
    private(set) var lacksTime: Bool = false
    /// Whether the person is inside now; that stay is not counted yet.
    private(set) var isRunning = false

    /// The same direction again within this time is a second door on one way.
    private static let oneWay: TimeInterval = 600

    var isIncomplete: Bool { lacksEntry || lacksExit || lacksTime }

    /// Returns one person's time at school for each day with a passage. A stay over midnight counts for its first day.
    ///
    /// - Parameter passages: oldest first.
    static func byDay(_ passages: [Passage], _ way: WayThrough, at now: Date) -> [Day: TimeAtSchool] {
        var days: [Day: TimeAtSchool] = [:]
        var entry: Passage? = nil
        var last: Passage? = nil
        func stays(_ entry: Passage, at time: Date) -> Bool { time < way.endOfStay(begunAt: entry.occurredAt, at: entry.schoolID) }
        for passage in passages where passage.direction != nil {
            defer { last = passage }
            days[passage.day] = days[passage.day] ?? TimeAtSchool()
            if let last, last.direction == passage.direction, passage.occurredAt.timeIntervalSince(last.occurredAt) < oneWay { continue }
            if let open = entry, passage.direction == .left, open.schoolID == passage.schoolID, stays(open, at: passage.occurredAt) {
                if open.isTimeUnknown || passage.isTimeUnknown {
                    days[open.day]?.lacksTime = true
                } else {
                    days[open.day]?.minutes += minute(of: passage) - minute(of: open)
                }
                if open.day != passage.day { days[open.day]?.leftAfterMidnight = passage }
            } else {
                if let entry { days[entry.day]?.lacksExit = true }
                if passage.direction == .left { days[passage.day]?.lacksEntry = true }
            }
            entry = passage.direction == .entered ? passage : nil
        }
        if let entry, stays(entry, at: now) { days[entry.day]?.isRunning = true } else if let entry { days[entry.day]?.lacksExit = true }
        return days
    }

    private static func minute(of passage: Passage) -> Int { Int((passage.occurredAt.timeIntervalSince1970 / 60).rounded(.down)) }
}
