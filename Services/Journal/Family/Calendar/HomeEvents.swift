import Directory
import Events
import Foundation
import Kernel
import Web

/// The whole-day events that say in a child's calendar that he or his class is at home (HM-5).
enum HomeEvents {
    /// Returns an event for each unbroken run of days on which a period counts for the child.
    ///
    /// A period's first event keeps its identifier when its days change, so a calendar program replaces its copy.
    static func of(_ days: ChildDays, from first: Day, _ visit: Visit) -> [ICalendar.Event] {
        let periods: [HomePeriod] = days.calendars.values.flatMap(\.homePeriods).filter {
            first <= $0.last && $0.first <= $0.last && ($0.pupilID ?? days.child) == days.child
        }
        return periods.sorted { ($0.first, $0.id) < ($1.first, $1.id) }.flatMap { period -> [ICalendar.Event] in
            var runs: [ClosedRange<Day>] = []
            for day in period.first...period.last where days.learningDay(day)?.homePeriod?.id == period.id {
                if let last = runs.last, last.upperBound + 1 == day {
                    runs[runs.count - 1] = last.lowerBound...day
                } else {
                    runs.append(day...day)
                }
            }
            let title: String = [HomePeriodNames.title(of: period.kind, visit), period.reason].compactMap(\.self).joined(separator: ": ")
            let words: String = AtHomeWords.inFull(days.ownPart(of: period), visit)
            return runs.enumerated().map { place, run in
                ICalendar.Event(
                    id: place == 0 ? "home-\(period.id.text)" : "home-\(period.id.text)-\(run.lowerBound)",
                    time: .days(run.lowerBound, run.upperBound), title: title, words: words)
            }
        }
    }
}
