import Events
import Foundation
import Metrics
import Postgres
import Service

/// How a till's request for a sale ended, as the cashier saw it.
enum TillOutcome: String, CaseIterable {
    case completed
    /// Declined by a rule: no money, the daily limit, a ban or a closed account.
    case refused
    /// Ledger did not answer in time; this outcome needs the operator's attention.
    case unanswered

    init(_ sale: Sale) {
        switch sale.state {
        case .completed, .undone: self = .completed
        case .pending: self = .unanswered
        case .refused: self = sale.reason == .tooLate || sale.reason == .withdrawn ? .unanswered : .refused
        }
    }

    var counter: Counter { Counter(label: "canteen_till_sales_total", dimensions: [("outcome", rawValue)]) }
}

/// Reports the number and age of sales that wait for Ledger; no other metric shows class meals and offline sales.
struct MeasureSales: ScheduledJob {
    static let name = "sales measured"

    let context: JobContext
    var pause: Duration { .seconds(30) }

    func round(at _: Date) async throws -> Int {
        // Prometheus sees no increase in the first value of a series.
        for outcome in TillOutcome.allCases { outcome.counter.increment(by: 0) }
        let pending = try await database.rows(
            """
            select count(*), coalesce(extract(epoch from now() - min(latest.asked_at)), 0)::float8
            from sale cross join lateral (select max(asked_at) as asked_at from attempt where sale_id = sale.id) latest
            where sale.state = 'pending'
            """, as: Int.self, Double.self)
        for (count, age) in pending {
            Gauge(label: "canteen_sales_pending").record(count)
            Gauge(label: "canteen_pending_sale_age_seconds").record(age)
        }
        return 0
    }
}
