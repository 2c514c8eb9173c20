import Events
import Foundation
import Kernel
import Postgres

/// A school year, which turns on 1 July.
struct SchoolYear: Sendable, Equatable {
    /// 2026 for 2026/27.
    let number: Int

    init(_ number: Int) { self.number = number }

    init(of day: Day) { number = day.month >= 7 ? day.year : day.year - 1 }

    var firstDay: Day { Day(year: number, month: 7, day: 1) ?? Day(daysSince1970: 0) }
    var lastDay: Day { SchoolYear(number + 1).firstDay - 1 }
    /// «2026-2027».
    var text: String { "\(number)-\(number + 1)" }

    /// Returns the day on which a school's pupils go to their new classes; nil unless a year change is scheduled.
    static func awaitedChange(at school: UUID, in tx: borrowing Transaction) throws -> Day? {
        try tx.first(
            """
            select day from year_change where school_id = \(school) and state = \(YearChangeState.scheduled.rawValue) and day is not null
            order by day desc limit 1
            """, as: Day.self)
    }
}
