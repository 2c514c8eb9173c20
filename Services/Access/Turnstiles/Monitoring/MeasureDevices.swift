import Foundation
import Kernel
import Logging
import Metrics
import Postgres
import Service

/// A job that exports each device's metrics: its school, whether it is in service, and its last message's time; and each school's silence.
struct MeasureDevices: ScheduledJob {
    static let name = "devices measured"

    let context: JobContext
    var pause: Duration { .seconds(60) }

    func round(at now: Date) async throws -> Int {
        let report = ReadingReport(logger: logger)
        for device in try await database.read({ try Device.all(in: $0) }) where !device.isDesk {
            let labels = [("device", device.name), ("school", device.schoolID.text)]
            Gauge(label: "access_device_in_service", dimensions: labels).record(device.isEnded ? 0 : 1)
            guard !device.isEnded else { continue }
            Gauge(label: "access_device_last_heard_timestamp_seconds", dimensions: labels)
                .record(device.lastSeenAt?.timeIntervalSince1970 ?? 0)
            report.expect(device: device.name)
        }
        try await SilentSchools.measure(at: now, database)
        return 0
    }
}
