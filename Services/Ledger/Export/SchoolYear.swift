import Kernel
import Web

/// From 1 July to 30 June.
struct SchoolYear: Sendable, Equatable {
    static let input = Input.whole("year", in: 2000...2198).optional
    /// In which it begins.
    let number: Int

    var first: Day { Day(year: number, month: 7, day: 1) ?? Day.range.lowerBound }
    var next: SchoolYear { SchoolYear(number: number + 1) }
    /// «2026/2027».
    var title: String { "\(number)/\(number + 1)" }
}

extension SchoolYear {
    init(of day: Day) { number = day.month >= 7 ? day.year : day.year - 1 }
}
