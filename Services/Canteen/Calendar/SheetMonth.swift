import Foundation
import Kernel
import Web

/// An accounting month. Its movements are those of its own days, and corrections of months that were closed before they came.
struct SheetMonth: Sendable, Hashable {
    let first: Day

    init(of day: Day) { first = day - (day.day - 1) }

    /// `2026-10`.
    static let input = Input.line("month", maximumLength: 7).converted(
        .tr("Choose one."), read: { Day($0 + "-01").flatMap { $0.year >= 2000 ? SheetMonth(of: $0) : nil } }, written: { $0.iso })

    /// The one that the query names, and not a future one; else the last that is over.
    init(askedIn visit: Visit) {
        self.init(of: visit.query(Self.input).map { min($0.first, visit.today) } ?? visit.today - visit.today.day)
    }

    var iso: String { String(first.iso.prefix(7)) }
    var next: SheetMonth { SheetMonth(of: first + 31) }
    var previous: SheetMonth { SheetMonth(of: first - 1) }
    var last: Day { next.first - 1 }
    var days: [Day] { (0..<last.day).map { first + $0 } }

    func contains(_ day: Day) -> Bool { first <= day && day <= last }

    /// `октябрь 2026`.
    func period(_ visit: Visit) -> String { "\(visit.format.month(first)) \(first.year)" }

    func pager(_ visit: Visit, address: (String) -> String) -> Pager {
        Pager(
            visit.tr("Month"), visit.format.month(first, thisYear: visit.today.year).capitalized,
            before: previous.first.year >= 2000 ? address(previous.iso) : nil, visit.tr("The month before"),
            after: next.first <= visit.today ? address(next.iso) : nil, visit.tr("The month after"))
    }

    /// Ledger's page, where the month begins.
    func start(at school: UUID) -> String { Routes.address("/ledger/schools/{school}/month", school, query: ["month": iso]) }
}

extension Format {
    /// A sum for a column: always with kopecks, without the currency.
    func column(_ sum: Money) -> String {
        let (whole, rest) = parts(sum)
        return whole + rest.prefix(3)
    }

    /// `1, 2, 5 октября`, for days in their order.
    func list(of days: [Day]) -> String {
        days.enumerated().map { place, day in
            days.dropFirst(place + 1).first.map(SheetMonth.init(of:)) == SheetMonth(of: day) ? "\(day.day)" : date(day)
        }.joined(separator: ", ")
    }
}
