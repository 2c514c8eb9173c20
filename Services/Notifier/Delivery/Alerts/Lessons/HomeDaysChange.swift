import Directory
import Events
import Foundation
import Kernel

/// Compares one pupil's days of a period at home with those that his family knows.
struct HomeDaysChange {
    /// What the family knows; nil if it has heard nothing.
    let known: HomeDays?
    /// What holds; nil if the period is withdrawn or no longer concerns the pupil.
    let present: HomeDays?

    var isUnchanged: Bool { known?.kind == present?.kind && known?.first == present?.first && known?.last == present?.last }

    /// Returns the first day from a given one on that is no longer what the family knows; nil if only earlier days have changed.
    func firstChangedDay(from day: Day) -> Day? {
        func kind(_ days: HomeDays?, on day: Day) -> HomePeriodKind? { days.flatMap { $0.first <= day && day <= $0.last ? $0.kind : nil } }
        let edges: [Day] = [known, present].compactMap(\.self).flatMap { [$0.first, $0.last + 1] }
        return ([day] + edges.filter { $0 > day }).sorted().first { kind(known, on: $0) != kind(present, on: $0) }
    }

    /// Returns what to tell; nil if nothing changes from today on.
    ///
    /// - Parameters:
    ///   - isOrdered: whether an order about the pupil is the cause, and not the school's change of the period.
    ///   - mornings: from the coming morning to the first one with lessons.
    func news(on today: Day, isOrdered: Bool, mornings: ClosedRange<Day>) -> HomeDaysNews? {
        guard firstChangedDay(from: today) != nil else { return nil }
        let isPressing: Bool = firstChangedDay(from: mornings.lowerBound).map(mornings.contains) ?? false
        guard let present else {
            return known.map { HomeDaysNews(change: isOrdered ? .left : .withdrawn, days: $0, isPressing: isPressing) }
        }
        guard let known, known.kind == present.kind, max(known.first, today) == max(present.first, today) else {
            return HomeDaysNews(change: .entered, days: present, isPressing: isPressing)
        }
        if isOrdered, present.last < known.last {
            let lost: HomeDays = HomeDays(kind: known.kind, first: present.last + 1, last: known.last)
            return HomeDaysNews(change: .left, days: lost, isPressing: isPressing)
        }
        let change: HomeDaysNews.Change = isOrdered ? .entered : present.last > known.last ? .prolonged : .shortened
        return HomeDaysNews(change: change, days: present, isPressing: isPressing)
    }
}
