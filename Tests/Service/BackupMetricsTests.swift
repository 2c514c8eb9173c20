import CoreMetrics
import Logging
import Messaging
import Postgres
import Support
import Testing

@testable import Service

@Suite("Metrics of backups", .database(BellService.migrations)) struct BackupMetricsTests {
    let database = TestDatabase.current.database

    private func measured() async throws -> [Double?] {
        let metrics = NotedMetrics()
        _ = try await withMetricsFactory(metrics) {
            try await BackupMetrics(
                context: JobContext(database, Outbox(service: "test"))
            ).round()
        }
        let names = [
            "backup_success_timestamp_seconds", "backup_failed", "backup_size_bytes", "drill_success_timestamp_seconds", "drill_failed",
            "drill_duration_seconds",
        ]
        return names.map { metrics.last("zvonok_\($0)") }
    }

    @Test("before the first backup every gauge is there, at zero") func never() async throws {
        try await expectEqual(measured(), [0, 0, 0, 0, 0, 0])
    }

    @Test("a failed drill shows beside the time of the last one that passed") func outcomes() async throws {
        try await database.execute(
            """
            insert into backup_outcome values
                ('backup', false, to_timestamp(1800000000), 4096, 1), ('drill', true, to_timestamp(1700000000), 2048, 2.5)
            """)
        try await expectEqual(measured(), [1_800_000_000, 0, 4096, 1_700_000_000, 1, 2.5])
    }
}
