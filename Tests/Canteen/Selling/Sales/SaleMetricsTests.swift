import CoreMetrics
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("What the operator sees of sales", .database(CanteenService.migrations)) struct SaleMetricsTests {
    let canteen = CanteenOfTests()
    let metrics = NotedMetrics()

    @Test("a till's answers are counted: a refusal by rule apart from a Ledger that is late") func outcomes() async throws {
        try await canteen.open()
        let paid = UUID.v7()
        let poor = UUID.v7()
        let late = UUID.v7()
        let unanswered = UUID.v7()
        for id in [paid, poor, late] { try await canteen.sell(id) }
        try await canteen.accept(paid)
        try await canteen.decline(poor)
        try await canteen.decline(late, .tooLate)
        let till = SellAndWait(database: canteen.database, outbox: canteen.outbox, patience: .zero)
        try await withMetricsFactory(metrics) {
            for id in [paid, poor, late, unanswered] { _ = try await till.run(canteen.selling(id), now: canteen.now) }
        }
        expectEqual(["completed", "refused", "unanswered"].map { metrics.sum("canteen_till_sales_total{outcome=\($0)}") }, [1, 1, 2])
    }

    @Test("sales that wait for Ledger show with the age of the oldest") func pending() async throws {
        try await canteen.open()
        let old = UUID.v7()
        let fresh = UUID.v7()
        for id in [old, fresh] { try await canteen.sell(id) }
        try await canteen.database.execute("update attempt set asked_at = now() - interval '1 hour' where sale_id = \(old)")
        let work = MeasureSales(context: JobContext(canteen.database, Outbox(service: "test")))
        try await withMetricsFactory(metrics) {
            _ = try await work.round()
            for id in [old, fresh] { try await canteen.accept(id) }
            _ = try await work.round()
        }
        expectEqual(metrics.values("canteen_sales_pending"), [2, 0])
        expectEqual(metrics.values("canteen_pending_sale_age_seconds").map { Int($0 / 3600) }, [1, 0])
    }
}
