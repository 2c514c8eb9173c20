import Kernel

extension SchoolCalendar {
    /// For how many days after its change a year counts as new.
    static let daysOfNewYear = 60

    /// Returns the school year that ends while a school prepares the next one; nil at any other time.
    ///
    /// That is while a change is scheduled, soon after it, and in the summer after a year with terms. A change that
    /// was begun and is still not applied prolongs the summer through October.
    func yearThatEnds(on today: Day) -> Int? {
        if let scheduledTurn { return scheduledTurn.year }
        if let last = turns.max(by: { $0.key < $1.key }), today <= last.value + Self.daysOfNewYear { return last.key }
        let year: Int = today.year - 1
        let lastMonth: Int = awaitedTurns.contains(year) ? 10 : 8
        let hadTerms: Bool = terms.contains { $0.starts.year == today.year && $0.starts.month < 6 }
        return hadTerms && (6...lastMonth).contains(today.month) || turns[year] != nil && today.month <= 9 ? year : nil
    }
}
