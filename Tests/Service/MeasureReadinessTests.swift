import CoreMetrics
import Logging
import Support
import Testing

@testable import Service

@Suite("Readiness as a metric") struct MeasureReadinessTests {
    @Test("each check is a gauge, also one that leaves the service ready") func gauges() async throws {
        let checks = [ReadinessCheck("database") { "answers" }, ReadinessCheck("letters", isVital: false) { throw NotReady("3 wait") }]
        let metrics = NotedMetrics()
        _ = try await withMetricsFactory(metrics) { try await MeasureReadiness(checks: checks, logger: Logger(label: "test")).round() }
        expectEqual(metrics.last("zvonok_check_ok{check=database}"), 1)
        expectEqual(metrics.last("zvonok_check_ok{check=letters}"), 0)
    }
}
