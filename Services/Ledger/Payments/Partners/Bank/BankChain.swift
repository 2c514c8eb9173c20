import Foundation
import Kernel
import Postgres

/// A school's statements of one bank account and owner, in the order of their days.
struct BankChain: Sendable {
    /// Money that has moved between two statements and stands in none.
    struct Gap: Sendable, Equatable {
        let first: Day
        let last: Day
        /// Below zero if more has left than come.
        let amount: Money
    }

    let owner: StatementPayee
    let periods: [BankPeriod]
    let first: Day
    let last: Day

    /// The latest closing balance, with its day.
    var balance: (day: Day, amount: Money)? {
        periods.reversed().compactMap { period in period.closing.map { (day: period.last, amount: $0) } }.max { $0.day < $1.day }
    }

    /// Compares each opening balance with the closing one before it. A statement that overlaps the earlier ones only extends them.
    var gaps: [Gap] {
        var gaps: [Gap] = []
        // A day has several closing balances if its statement was also taken before the day's end.
        var reached: (day: Day, closings: [Money])?
        for period in periods {
            guard let opening = period.opening, let closing = period.closing else { continue }
            if let reached, reached.day < period.first, let gap = gap(after: reached, before: period.first, opening: opening) {
                gaps.append(gap)
            }
            if let day = reached?.day, day >= period.last {
                if day == period.last { reached?.closings.append(closing) }
            } else {
                reached = (period.last, [closing])
            }
        }
        return gaps
    }

    /// Statements without balances fill a gap by the sums of their documents.
    private func gap(after reached: (day: Day, closings: [Money]), before next: Day, opening: Money) -> Gap? {
        guard !reached.closings.contains(opening) else { return nil }
        var covered: Day = reached.day
        var moved: Money = .zero
        var uncovered: [Day] = []
        for period in periods where period.opening == nil && period.first > covered && period.last < next {
            if period.first > covered + 1 { uncovered += [covered + 1, period.first - 1] }
            covered = period.last
            moved += period.turnover
        }
        if next > covered + 1 { uncovered += [covered + 1, next - 1] }
        guard let closing = reached.closings.last, !reached.closings.contains(opening - moved) else { return nil }
        return Gap(first: uncovered.first ?? reached.day, last: uncovered.last ?? next - 1, amount: opening - moved - closing)
    }

    /// Returns the days since the last statement, if a whole working day is among them.
    func missingDays(on today: Day) -> ClosedRange<Day>? { last.adding(workingDays: 1) < today ? (last + 1)...(today - 1) : nil }

    /// A statement that names no INN belongs to the owner whom the account's latest other statement names.
    static func all(of periods: [BankPeriod]) -> [BankChain] {
        let named: [(String, String)] = periods.filter { !$0.owner.inn.isEmpty }.map { ($0.owner.account, $0.owner.inn) }
        let inns: [String: String] = Dictionary(named) { $1 }
        let groups: [StatementPayee: [BankPeriod]] = Dictionary(grouping: periods) { period in
            period.owner.inn.isEmpty ? StatementPayee(account: period.owner.account, inn: inns[period.owner.account] ?? "") : period.owner
        }
        let chains: [BankChain] = groups.compactMap { owner, own in
            guard let first = own.map(\.first).min(), let last = own.map(\.last).max() else { return nil }
            return BankChain(owner: owner, periods: own.sorted { $0.first < $1.first }, first: first, last: last)
        }
        return chains.sorted { $0.owner < $1.owner }
    }

    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [BankChain] {
        let periods: [BankPeriod] = try tx.records(
            """
            select account, inn, first_on, last_on, opening, closing, turnover from bank_period
            where school_id = \(school) order by first_on, last_on desc, brought_at, id
            """
        ) { row in
            try BankPeriod(
                owner: StatementPayee(account: row["account"], inn: row["inn"]), first: row["first_on"], last: row["last_on"],
                opening: row["opening"], closing: row["closing"], turnover: row["turnover"])
        }
        return all(of: periods)
    }
}
