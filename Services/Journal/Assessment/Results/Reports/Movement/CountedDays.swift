import Kernel

/// The days by which a class's pupils and their absences are counted for a period.
struct CountedDays: Sendable, Hashable {
    /// The day on which pupils are counted «at the beginning».
    ///
    /// Within a year it is the last day of the period before, so that a transfer in the holidays belongs to a period,
    /// and the periods add up to the year.
    private(set) var start: Day
    /// The day on which pupils are counted «at the end»: the period's last day, or today while it lasts.
    let end: Day
    /// From the period's first day to ``end``.
    let term: ClosedRange<Day>
    /// The days whose lessons count, up to today; nil for a period that has not begun.
    private(set) var lessons: ClosedRange<Day>?

    init(_ period: StudyPeriods.Period, among periods: StudyPeriods, today: Day) {
        let before = periods.all.first { $0.year == period.year && !$0.isYear && $0.number == period.number - 1 }
        end = period.countingDay(today: today)
        start = min(before?.lastDay ?? period.firstDay, end)
        term = min(period.firstDay, end)...end
        let last = min(period.ends, today)
        lessons = period.starts <= last ? period.starts...last : nil
    }

    /// The days between two years, which have no lessons.
    init(after last: Day, until end: Day) {
        (start, self.end, term, lessons) = (last, end, min(last + 1, end)...end, nil)
    }

    /// Returns a copy that starts on `day`, for classes filled only then; unchanged if `day` is outside these days.
    func beginning(on day: Day) -> CountedDays {
        var later = self
        if start < day, day <= end { later.start = day }
        return later
    }

    /// Narrows the lessons to a month or a week; the pupils stay those of the period.
    mutating func keepLessons(within days: ClosedRange<Day>) {
        lessons = lessons.flatMap { $0.overlaps(days) ? $0.clamped(to: days) : nil }
    }
}
