import Foundation
import Metrics
import Postgres

/// Exports metrics of the last backup and the last restore test, which run as separate processes and leave a row each.
struct BackupMetrics: ScheduledJob {
    static let name = "backups reported"

    let context: JobContext
    var pause: Duration { .seconds(60) }

    /// The last result of a backup or restore test.
    ///
    /// All is zero before the first attempt, so that an alert on the age also fires where nothing was ever backed up.
    private struct Outcome {
        var lastFailed = false
        var succeededAt: Date?
        var sizeBytes: Int64?
        var durationSeconds: Double?
    }

    func round(at _: Date) async throws -> Int {
        let rows = try await database.records("select task, last_failed, succeeded_at, size_bytes, duration_seconds from backup_outcome") {
            let outcome = try Outcome(
                lastFailed: $0["last_failed"], succeededAt: $0["succeeded_at"], sizeBytes: $0["size_bytes"],
                durationSeconds: $0["duration_seconds"])
            return (try $0["task", as: String.self], outcome)
        }
        let outcomes = Dictionary(rows, uniquingKeysWith: { $1 })
        let backup = outcomes["backup"] ?? Outcome()
        let drill = outcomes["drill"] ?? Outcome()
        Gauge(label: "zvonok_backup_success_timestamp_seconds").record(backup.succeededAt?.timeIntervalSince1970 ?? 0)
        Gauge(label: "zvonok_backup_failed").record(backup.lastFailed ? 1 : 0)
        Gauge(label: "zvonok_backup_size_bytes").record(backup.sizeBytes ?? 0)
        Gauge(label: "zvonok_drill_success_timestamp_seconds").record(drill.succeededAt?.timeIntervalSince1970 ?? 0)
        Gauge(label: "zvonok_drill_failed").record(drill.lastFailed ? 1 : 0)
        Gauge(label: "zvonok_drill_duration_seconds").record(drill.durationSeconds ?? 0)
        return 0
    }
}
