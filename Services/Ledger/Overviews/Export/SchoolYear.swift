import Kernel
import Web

/// A school year, from 1 July to 30 June.
struct SchoolYear: Sendable, Equatable {
    static let input = Input.whole("year", in: 2000...2198).optional
    /// The calendar year in which the school year begins.
    let number: Int

    var first: Day { Day(year: number, month: 7, day: 1) ?? Day.range.lowerBound }
    var next: SchoolYear { SchoolYear(number: number + 1) }
    /// The year for display: «2026/2027».
    var title: String { "\(number)/\(number + 1)" }
}

extension SchoolYear {
    init(of day: Day) { number = day.month >= 7 ? day.year : day.year - 1 }
}
