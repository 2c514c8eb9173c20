import Kernel

/// The time in which a debt can be made up for: a year, without the days of illness (MV-8).
struct DebtTerm: Sendable, Equatable {
    static let illDays = 0...366

    /// The first day and the days of illness as the school entered them; nil where the journal's value applies.
    let typedSince: Day?
    let typedIllDays: Int?
    /// The default first day: when the result was set, or the year's last day if it was set later.
    let usualSince: Day
    /// The days on which the journal marks the pupil as ill («б»), in ascending order.
    let illness: [Day]

    var since: Day { typedSince ?? usualSince }

    /// How many days of `illness` fall within the term, which each of them extends by a day.
    var notedIllDays: Int { illness.reduce(0) { since < $1 && $1 <= anniversary + $0 ? $0 + 1 : $0 } }

    var lastDay: Day { anniversary + (typedIllDays ?? notedIllDays) }

    /// The day one year after `since`; for 29 February it is 28 February.
    private var anniversary: Day { Day(year: since.year + 1, month: since.month, day: since.day) ?? since + 365 }
}
