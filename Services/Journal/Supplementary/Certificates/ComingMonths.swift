import Events
import Kernel
import Web

/// The months ahead of a certificate: what it will pay, or how its nominal shrinks while nothing is chosen (SE-03, BY-20).
struct ComingMonths: Encodable, Sendable, Equatable {
    struct Month: Encodable, Sendable, Equatable {
        let title: String
        /// What the certificate pays, or its nominal.
        let certificate: String
        /// Of a payment.
        let parents: String?
        /// Of a nominal: the length of its bar.
        let width: String?
    }

    /// One table, for the partials `certificate/payments` and `certificate/forecast`.
    struct Table: Encodable, Sendable, Equatable {
        let months: [Month]
    }

    /// How many months stand unfolded.
    static let shown = 3

    let first: Table
    /// The folded rest.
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

    /// Nil where the nominal is not shown, shrinks no more, or has no month left to shrink in.
    ///
    /// - Parameter lastDay: the certificate's, after which it has no nominal.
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
