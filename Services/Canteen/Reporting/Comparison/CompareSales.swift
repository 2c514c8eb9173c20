import ArgumentParser
import Events
import Foundation
import Kernel
import Messaging
import Metrics
import Postgres
import Service

/// Plans each night's comparison of sales with charges, starts those that are due, and updates their metrics.
struct CompareSales: ScheduledJob {
    static let name = "sales compared"

    /// The consumer of Ledger's reports; it has its own queue so that no till waits behind a report.
    static let hearing = Hearing(
        queue: "canteen.comparisons", prefetch: 4, batch: 1, remembers: false,
        [.each(ChargesReported.self) { report, tx, outbox in try SalesComparison.receive(report.event, in: tx, outbox: outbox) }])

    let context: JobContext
    let zone: SchoolZone
    var pause: Duration { .seconds(5) }

    func round(at now: Date) async throws -> Int { try await advance(at: now) ? 1 : 0 }

    /// - Returns: whether a query was sent.
    func advance(at now: Date) async throws -> Bool {
        let night = zone.night(at: now)
        let outbox = outbox
        let isSent = try await database.transaction { tx in
            try SalesComparison.plan(night: night, in: tx)
            return try SalesComparison.advance(in: tx, outbox: outbox)
        }
        let standing = try await database.rows(
            "select (select count(*) from sale_difference where \(SaleDifference.isOpen)), (select max(finished_at) from sales_comparison)",
            as: Int.self, Date?.self)
        if let (open, comparedAt) = standing.first {
            Gauge(label: "canteen_sale_differences").record(open)
            Gauge(label: "canteen_sales_compared_timestamp_seconds").record(comparedAt?.timeIntervalSince1970 ?? 0)
        }
        return isSent
    }

    /// Handles Ledger's loss of a period of data: deletes that period's booked charges and plans comparisons.
    static func react(to rewound: BooksRewound, in transaction: borrowing Transaction) throws {
        guard rewound.from <= rewound.until else { throw Unacceptable("the period ends before it begins") }
        // Ledger lists a movement ten seconds after it was made at the earliest, so it lists again those of the period that it still has.
        try transaction.execute(
            """
            delete from booked_charge
            where day >= \(SchoolZone.moscow.day(of: rewound.from) - 1) and made_at >= \(rewound.from + 10) and made_at < \(rewound.until)
            """)
        try SalesComparison.plan(afterLosing: DateInterval(start: rewound.from, end: rewound.until), isOwn: false, in: transaction)
    }
}
