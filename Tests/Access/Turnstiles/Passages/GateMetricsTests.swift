import CoreMetrics
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("What the operator sees of gates", .database(AccessService.migrations)) struct GateMetricsTests {
    let gate = GateOfTests()
    let metrics = NotedMetrics()
    let log = NotedLog()

    private struct RolledBack: Error {}

    @Test("readings are counted by outcome, unreadable ones are logged too, and a batch that is rolled back counts nothing")
    func counted() async throws {
        try await gate.open()
        let report = withMetricsFactory(metrics) { ReadingReport(logger: log.logger) }
        let unreadable = ["oops", "oops", #"{"boot":"first","seq":1,"card":"1"}"#, #"{"device":"0001000977","card":"1"}"#]
        let messages =
            [gate.touch(1, at: gate.now), gate.touch(1, at: gate.now), gate.touch(2, at: gate.now, card: "4123456789")]
            + unreadable.map { gate.message($0, at: gate.now) }
        await #expect(throws: RolledBack.self) {
            try await gate.database.transaction { [gate] tx in
                try WhenReadingArrives.react(to: messages, in: tx, outbox: gate.outbox, report: report)
                throw RolledBack()
            }
        }
        try await gate.receive(messages, report: report)
        for outcome in ["passage", "repeat", "unknown_card"] { expectEqual(metrics.sum("access_readings_total{outcome=\(outcome)}"), 1) }
        expectEqual(metrics.sum("access_device_readings_total{device=gate-1}"), 3)
        expectEqual(metrics.sum("access_unreadable_messages_total{device=gate-1}"), 4)
        expectEqual(
            log.errors(with: "a device sent what cannot be read").sorted(), ["it claims to be another device", "not readable as JSON"])
    }

    @Test("a device shows when it was heard, and that it is out of service") func devices() async throws {
        try await gate.open()
        let labels = "{device=gate-1,school=\(gate.school.text)}"
        let work = MeasureDevices(context: JobContext(gate.database, Outbox(service: "test"), logger: log.logger))
        try await withMetricsFactory(metrics) {
            _ = try await work.round()
            try await gate.receive([gate.touch(1, at: Date(timeIntervalSince1970: 1_800_000_000))])
            _ = try await work.round()
            try await gate.database.execute("update device set ended = true")
            _ = try await work.round()
        }
        expectEqual(metrics.values("access_device_in_service\(labels)"), [1, 1, 0])
        expectEqual(metrics.values("access_device_last_heard_timestamp_seconds\(labels)"), [0, 1_800_000_000])
        expectEqual(metrics.last("access_device_readings_total{device=gate-1}"), 0)
    }
}
