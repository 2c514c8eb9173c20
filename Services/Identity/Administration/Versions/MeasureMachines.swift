import Foundation
import Metrics
import Postgres
import Service

/// Exports the findings of `zvonok-watch` as metrics, so that Prometheus needs no further exporter.
struct MeasureMachines: ScheduledJob {
    static let name: String = "machines measured"

    let context: JobContext
    var pause: Duration { .seconds(60) }

    func round(at _: Date) async throws -> Int {
        let report: MachineReport = try await database.read { try MachineReport(in: $0) }
        for check in MachineReport.Check.allCases {
            let hasFailed: Bool = report.findings[check]?.isOK == false
            Gauge(label: "zvonok_machine_check_failed", dimensions: [("check", check.rawValue)]).record(hasFailed ? 1 : 0)
        }
        Gauge(label: "zvonok_machine_checked_timestamp_seconds").record(report.checkedAt?.timeIntervalSince1970 ?? 0)
        Gauge(label: "zvonok_disk_free_ratio").record(report.findings[.disk]?.value ?? 0)
        Gauge(label: "zvonok_certificate_end_timestamp_seconds").record(report.findings[.certificate]?.value ?? 0)
        Gauge(label: "zvonok_remote_backup_timestamp_seconds").record(report.findings[.remote]?.value ?? 0)
        return 0
    }
}
