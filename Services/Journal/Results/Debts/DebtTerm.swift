import Kernel

/// The time in which a debt can be made up for: a year, without the days of illness (MV-8).
struct DebtTerm: Sendable, Equatable {
    static let illDays = 0...366

    /// What the school has typed; nil where the journal's word holds.
    let typedSince: Day?
    let typedIllDays: Int?
    /// The day on which the result was set, or the year's last if it was set later.
    let usualSince: Day
    /// Days with «б» in the journal, in their order.
    let illness: [Day]

    var since: Day { typedSince ?? usualSince }

    /// Those days of the journal that fall within the term, which each of them prolongs.
    var notedIllDays: Int { illness.reduce(0) { since < $1 && $1 <= anniversary + $0 ? $0 + 1 : $0 } }

    var lastDay: Day { anniversary + (typedIllDays ?? notedIllDays) }

    /// A year after 29 February is 28 February.
    private var anniversary: Day { Day(year: since.year + 1, month: since.month, day: since.day) ?? since + 365 }
}
