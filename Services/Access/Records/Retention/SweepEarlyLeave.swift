import Configuration
import Foundation
import Kernel
import Postgres
import Service

/// Deletes permissions to leave early after their term, and the copies of past lessons, notes, attendance, sightings, pickups and trips.
struct SweepEarlyLeave: ScheduledJob {
    static let name = "old permissions to leave early"

    static let term = RetentionTerm(
        "retention.leavePermissionDays", of: "permissions to leave early, after their day", defaultDays: 90, minimumDays: 2)
    /// How many days past lessons and notes are stored: Journal publishes changes of the last six days.
    private static let copyDays = 8

    let context: JobContext
    var pause: Duration { .seconds(3600) }
    private let permissionDays: Int?

    init(_ parts: Parts) {
        context = JobContext(parts)
        permissionDays = Self.term.days(in: parts.configuration)
    }

    /// - Returns: how many rows were deleted.
    func round(at now: Date) async throws -> Int {
        // Every term is longer than the difference between two schools' clocks.
        let today = SchoolZone.moscow.day(of: now)
        var terms: [(table: SQL, column: SQL, days: Int)] = [
            ("class_hours", "day", Self.copyDays), ("noted_absence", "until_on", Self.copyDays), ("trip_place", "until_on", Self.copyDays),
            ("noted_pickup", "day", Self.copyDays), ("noted_attendance", "day", WhenHoursChange.attendanceDays),
            ("presence_report", "day", WhenHoursChange.attendanceDays),
        ]
        if let permissionDays { terms.append(("leave_permission", "day", permissionDays)) }
        // The people of a report go first, or one batch of reports would cascade to all of them.
        try await Batches().delete(
            from: "noted_presence", where: "day < \(today - WhenHoursChange.attendanceDays)", orderedBy: "day", in: database)
        var count: Int = 0
        for (table, column, days) in terms {
            count += try await Batches().delete(from: table, where: "\(column) < \(today - days)", orderedBy: column, in: database)
        }
        return count
    }
}
