import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Publishes which work is due, returned or waits for review.
///
/// Triggers note a changed task in `submission_check`. A school with open work is also checked as a whole every hour.
package struct PublishSubmissions: ScheduledJob {
    package static let name: String = "handed-in work"

    package let context: JobContext
    package var pause: Duration { .seconds(3) }

    package init(context: JobContext) { self.context = context }

    /// Has a task checked soon.
    static func check(_ task: Assignment, in tx: borrowing Transaction) throws {
        try tx.execute("insert into submission_check (school_id, task_id) values (\(task.schoolID), \(task.id))")
    }

    /// Has the former and the present schools of pupils who moved checked soon.
    package static func check(pupils: some Sequence<UUID>, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into submission_check (school_id) select school_id from submission_setting
            where school_id in (select stay.school_id from \(Directory.allStays) stay where stay.person_id = any(\(Array(pupils))))
            """)
    }

    /// Returns one page of what was published last, for `republish`.
    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [SubmissionChanged] {
        try published(where: page.rows(by: "id"), in: tx)
    }

    /// - Returns: how many events were published.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools: [UUID] = try await database.rows(
            "select distinct school_id from submission_check where due_at <= \(now) order by school_id", as: UUID.self)
        return try await Round.each("school", of: schools, in: database) { school in
            try await database.transaction { try publish(at: school, now: now, in: $0) }
        }
    }

    private func publish(at school: UUID, now: Date, in tx: borrowing Transaction) throws -> Int {
        try tx.execute("select pg_advisory_xact_lock(hashtext('submission_check'), hashtext(\(school.text)))")
        // The notes go before the works are read: a change that commits later leaves its own.
        let notes: [UUID?] = try tx.rows(
            "delete from submission_check where school_id = \(school) and due_at <= \(now) returning task_id", as: UUID?.self)
        guard !notes.isEmpty else { return 0 }
        let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
        let current: [UUID] = try notes.contains(nil) ? Self.currentTasks(at: school, today: today, now: now, in: tx) : []
        let tasks: [UUID] = Set(notes.compactMap(\.self) + current).sorted()
        let open: [SubmissionChanged] = try OpenSubmissions.of(tasks, at: school, today: today, in: tx)
        let stored: [SubmissionChanged] = try Self.published(
            where: "task_id = any(\(tasks)) and not ended or id = any(\(open.map(\.submissionID)))", in: tx)
        let changed: [SubmissionChanged] = Self.changes(from: stored, to: open)
        try tx.execute(
            """
            insert into published_submission (school_id, id, task_id, person_id, ended, event)
            select \(school), * from unnest(\(changed.map(\.submissionID)), \(changed.map(\.taskID)), \(changed.map(\.personID)),
                \(changed.map(\.ended)), \(changed.map { JSON($0) }))
            on conflict (id) do update set ended = excluded.ended, event = excluded.event
            """)
        try outbox.publish(changed, in: tx)
        try tx.execute(
            """
            insert into submission_check (school_id, due_at) select \(school), \(now + 3600)
            where \(!tasks.isEmpty) and not exists (select from submission_check where school_id = \(school) and task_id is null)
            """)
        return changed.count
    }

    /// Returns the next versions of the states that differ, and the ends of those that are not open any more.
    private static func changes(from stored: [SubmissionChanged], to open: [SubmissionChanged]) -> [SubmissionChanged] {
        var left: [UUID: SubmissionChanged] = Dictionary(stored.map { ($0.submissionID, $0) }) { $1 }
        var changed: [SubmissionChanged] = []
        for var state in open {
            let old: SubmissionChanged? = left.removeValue(forKey: state.submissionID)
            state.version = old?.version ?? 0
            guard state != old else { continue }
            state.version += 1
            changed.append(state)
        }
        for var state in left.values where !state.ended {
            state.version += 1
            state.ended = true
            changed.append(state)
        }
        return changed.sorted { $0.submissionID < $1.submissionID }
    }

    /// Returns the tasks that are open for somebody, or may become so by a move, a new timetable or a reopened period.
    private static func currentTasks(at school: UUID, today: Day, now: Date, in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            select task_id from published_submission where school_id = \(school) and not ended
            union
            select id from \(Assignment.table) a where school_id = \(school) and needs_submission
                and day >= \(today - ExtraHomework.farthest - OpenSubmissions.daysOverdue)
            union
            select task_id from submission s
            where school_id = \(school) and handed_at > \(now - 180 * 86_400) and \(Submission.stateColumn) <> 'accepted'
            """, as: UUID.self)
    }

    private static func published(where condition: SQL, in tx: borrowing Transaction) throws -> [SubmissionChanged] {
        try tx.rows("select event from published_submission where \(condition)", as: JSON<SubmissionChanged>.self).map(\.value)
    }
}
