import Events
import Kernel
import Web

/// A table of a certificate's coming months (SE-03, BY-20).
/// It shows either the payments due, or how the nominal shrinks while no programme is chosen.
struct ComingMonths: Encodable, Sendable, Equatable {
    struct Month: Encodable, Sendable, Equatable {
        let title: String
        /// What the certificate pays, or its nominal.
        let certificate: String
        /// What the parents pay in the month; nil in a forecast of the nominal.
        let parents: String?
        /// The width of the nominal's bar; nil in a table of payments.
        let width: String?
    }

    /// One table, for the partials `certificate/payments` and `certificate/forecast`.
    struct Table: Encodable, Sendable, Equatable {
        let months: [Month]
    }

    /// How many months are shown before the rest is collapsed.
    static let shown = 3

    let first: Table
    /// The remaining months, shown collapsed; nil when there are none.
    let later: Table?

    private init?(_ months: [Month]) {
        guard !months.isEmpty else { return nil }
        // One month more takes no more room than the line that would unfold it.
        let count = months.count > Self.shown + 1 ? Self.shown : months.count
        first = Table(months: Array(months.prefix(count)))
        later = count < months.count ? Table(months: Array(months.dropFirst(count))) : nil
    }

    /// The months that are reserved and not paid yet, all contracts together. Nil where there are none.
    static func payments(_ contracts: [FamilyContract], _ visit: Visit) -> ComingMonths? {
        let due = Dictionary(grouping: contracts.flatMap(\.months).filter { !$0.isPaid }, by: \.month)
        return ComingMonths(
            due.sorted { $0.key < $1.key }.map { month, parts in
                Month(
                    title: visit.format.month(month, thisYear: visit.today.year),
                    certificate: visit.format.amount(parts.map(\.certificate).total),
                    parents: visit.format.amount(parts.map(\.parents).total), width: nil)
            })
    }

    /// Returns the nominal of each remaining month; nil when it is not shown or will not shrink any more.
    ///
    /// - Parameter lastDay: the certificate's last day, after which it has no nominal.
    static func forecast(_ balance: CertificateBalance, lastDay: Day?, _ visit: Visit) -> ComingMonths? {
        guard !balance.isCapReached, let now = balance.nominal, now > .zero else { return nil }
        let months = balance.forecast(from: visit.today).compactMap { month, nominal -> Month? in
            guard let first = Day(year: balance.year, month: month, day: 1), first <= lastDay ?? first else { return nil }
            return Month(
                title: visit.format.month(first), certificate: visit.format.amount(nominal), parents: nil,
                width: "\(nominal.percent(of: now))%")
        }
        return months.count > 1 ? ComingMonths(months) : nil
    }
}
