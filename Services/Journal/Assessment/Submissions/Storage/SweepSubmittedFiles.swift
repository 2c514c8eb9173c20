import Directory
import Foundation
import Kernel
import Metrics
import Postgres
import Service

/// Deletes the files of handed-in work whose time is over, and measures what each school's files take (HW-9).
package struct SweepSubmittedFiles: ScheduledJob {
    package static let name: String = "files of handed-in work"
    /// How many files one transaction deletes. A closed quarter frees gigabytes at once.
    private static let batch: Int = 200
    private static let day: TimeInterval = 86_400

    package let context: JobContext
    package var pause: Duration { .seconds(3600) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: how many files were deleted.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools: [UUID] = try await database.rows("select school_id from submission_setting order by school_id", as: UUID.self)
        return try await Round.run(in: database) { round in
            try await round.each("school", of: schools) { try await sweep($0, at: now) }
        }
    }

    private func sweep(_ school: UUID, at now: Date) async throws -> Int {
        let expired: [UUID] = try await database.read { try Self.expiredTasks(at: school, now, in: $0) }
        let isDue: SQL = "school_id = \(school) and (task_id = any(\(expired)) or not is_kept and changed_at < \(now - Self.day))"
        let total: Int = try await Batches(size: Self.batch).delete(from: "submission_file", where: isDue, in: database)
        try await Self.measure(school, database)
        return total
    }

    /// Gives the operator and the heads a school's figures.
    static func measure(_ school: UUID, _ database: Database) async throws {
        let (used, quota) = try await database.read { tx in
            try (SubmittedFile.bytes(at: school, in: tx), SubmissionSettings.of(school: school, in: tx).quota)
        }
        try await database.transaction { try SubmissionSettings.note(usedBytes: used, at: school, in: $0) }
        Gauge(label: "journal_submission_bytes", dimensions: [("school", school.text)]).record(used)
        Gauge(label: "journal_submission_quota_bytes", dimensions: [("school", school.text)]).record(quota)
    }

    /// Returns the tasks that were withdrawn or whose period closed long enough ago. Work sent during a reopening gets its own 30 days.
    private static func expiredTasks(at school: UUID, _ now: Date, in tx: borrowing Transaction) throws -> [UUID] {
        let days: Int = SubmissionWindow.retentionDays
        let quiet: [UUID] = try tx.rows(
            """
            select task_id from submission_file where school_id = \(school)
            group by task_id having max(changed_at) <= \(now - Double(days) * day)
            """, as: UUID.self)
        guard !quiet.isEmpty else { return [] }
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let today: Day = zone.day(of: now)
        let tasks: [Assignment] = try Assignment.all(where: "a.id = any(\(quiet))", in: tx)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let window: SubmissionWindow = try SubmissionWindow(for: tasks, timetable, zone, today: today, in: tx)
        let kept: [Assignment] = tasks.filter { task in window.closedOn(task).map { today < $0 + days } ?? true }
        return Array(Set(quiet).subtracting(kept.map(\.id)))
    }
}
