/// A cycle whose days are counted through: ten days are two weeks of five.
struct DayCycle {
    let daysInWeek: Int
    let weeks: Int

    /// Nil for a number of days that makes no whole weeks.
    init?(days: Int) {
        guard let length = days <= 7 ? 7 : [5, 6, 7].first(where: days.isMultiple), days <= length * 12 else { return nil }
        (daysInWeek, weeks) = (length, max(1, days / length))
    }

    /// - Parameter index: of a day of the cycle, from 0.
    func day(at index: Int) -> (weekday: Int, weeks: WeekMask) {
        (index % daysInWeek + 1, NamedWeeks.numbers([index / daysInWeek + 1]).mask(inCycleOf: weeks))
    }
}
