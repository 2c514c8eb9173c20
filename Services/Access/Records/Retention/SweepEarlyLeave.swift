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
        var count = try await database.execute("delete from class_hours where day < \(today - Self.copyDays)")
        count += try await database.execute("delete from noted_absence where until_on < \(today - Self.copyDays)")
        count += try await database.execute("delete from trip_place where until_on < \(today - Self.copyDays)")
        count += try await database.execute("delete from noted_pickup where day < \(today - Self.copyDays)")
        count += try await database.execute("delete from noted_attendance where day < \(today - WhenHoursChange.attendanceDays)")
        count += try await database.execute("delete from presence_report where day < \(today - WhenHoursChange.attendanceDays)")
        if let permissionDays { count += try await database.execute("delete from leave_permission where day < \(today - permissionDays)") }
        return count
    }
}
