import Foundation
import Kernel

/// A calendar month, as statements are read.
struct Month: Equatable, Comparable {
    let year: Int
    let month: Int
    /// The first of the month.
    let first: Day

    init(of day: Day) {
        year = day.year
        month = day.month
        first = day - (day.day - 1)
    }

    /// Reads `2026-11`; nil for anything else.
    init?(_ iso: String) {
        guard iso.count == 7, let day = Day(iso + "-01") else { return nil }
        self.init(of: day)
    }

    /// `2026-11`.
    var iso: String { String(first.iso.prefix(7)) }

    var next: Month { Month(of: first.adding(days: 31)) }
    var previous: Month { Month(of: first.adding(days: -1)) }
    /// How many days it has.
    var length: Int { first.days(until: next.first) }

    static func < (left: Month, right: Month) -> Bool { left.first < right.first }
}
