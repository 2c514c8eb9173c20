import Foundation
import Kernel
import Postgres

/// For how long a school lends its books.
struct LoanRules: Sendable, Equatable {
    /// The loan period of everything but textbooks.
    var days = 14
    /// The last day of the school year, on which textbooks are due.
    var yearEndsMonth = 5
    var yearEndsDay = 31

    /// A textbook lent fewer than this many days before the school year ends is due at the end of the next year.
    static let beforeNextYear = 14

    /// The last day on which a book comes back in time.
    func due(_ kind: BookFacts.Kind, from today: Day) -> Day {
        guard kind == .textbook else { return today + days }
        return [today.year, today.year + 1].compactMap(yearEnd).first { today + Self.beforeNextYear <= $0 } ?? today + 365
    }

    /// Returns the school year's last day in a calendar year; 29 February becomes the 28th where needed.
    private func yearEnd(in year: Int) -> Day? {
        (0...3).lazy.compactMap { Day(year: year, month: yearEndsMonth, day: yearEndsDay - $0) }.first
    }

    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> LoanRules {
        try found("where school_id = \(school)", in: tx) ?? LoanRules()
    }

    /// Locks and returns a school's rules, so that no counter sees a copy as free that another is just lending.
    static func lock(_ school: UUID, in tx: borrowing Transaction) throws -> LoanRules {
        try tx.execute("insert into library_rules (school_id) values (\(school)) on conflict do nothing")
        return try found("where school_id = \(school) for update", in: tx) ?? LoanRules()
    }

    func write(for school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into library_rules (school_id, days, year_ends_month, year_ends_day)
            values (\(school), \(days), \(yearEndsMonth), \(yearEndsDay))
            on conflict (school_id) do update
            set days = excluded.days, year_ends_month = excluded.year_ends_month, year_ends_day = excluded.year_ends_day
            """)
    }

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> LoanRules? {
        try tx.record("select days, year_ends_month, year_ends_day from library_rules \(condition)") {
            try LoanRules(days: $0["days"], yearEndsMonth: $0["year_ends_month"], yearEndsDay: $0["year_ends_day"])
        }
    }
}
