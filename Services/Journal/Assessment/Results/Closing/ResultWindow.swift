import Kernel
import Web

/// The range of days around a period's end in which the school lets teachers set the period's marks.
struct ResultWindow: Sendable, Equatable {
    /// The window's first day; nil for no limit.
    let first: Day?
    /// The window's last day; nil for no limit.
    let last: Day?

    /// - Parameter last: the last day of the period by the calendar.
    init(_ rules: AssessmentRules, ofPeriodEnding last: Day) {
        first = rules.resultsBefore.map { last - $0 }
        self.last = rules.resultsAfter.map { last + $0 }
    }

    func isOpen(on day: Day) -> Bool { first.map { $0 <= day } ?? true && last.map { day <= $0 } ?? true }

    /// Returns a sentence with the day by which a period's marks are due, or else its last day; nil once past.
    static func deadline(_ period: StudyPeriods.Period, _ rules: AssessmentRules, _ visit: Visit) -> String? {
        if let last = ResultWindow(rules, ofPeriodEnding: period.lastDay).last, visit.today <= last {
            return visit.tr("Period marks are due by %@.", visit.format.date(last))
        }
        guard !period.isYear, visit.today <= period.lastDay else { return nil }
        return visit.tr("%@ ends on %@.", period.title(visit), visit.format.date(period.lastDay))
    }

    /// Returns the sentence that tells teachers the window's days; nil if it has no limits.
    func words(_ visit: Visit) -> String? {
        switch (first, last) {
        case (let first?, let last?):
            visit.tr("Teachers set these marks from %@ to %@.", visit.format.date(first), visit.format.date(last))
        case (let first?, nil): visit.tr("Teachers set these marks from %@ on.", visit.format.date(first))
        case (nil, let last?): visit.tr("Teachers set these marks until %@.", visit.format.date(last))
        case (nil, nil): nil
        }
    }
}
