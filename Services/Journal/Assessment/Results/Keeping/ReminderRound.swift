import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Counts again what reminded teachers have left to do, and ends the reminders that have nothing left.
///
/// Triggers note a reminder in `stale_reminder` when its teacher writes, in the transaction of the change.
package struct ReminderRound: ScheduledJob {
    package static let name = "reminders of teachers"

    package let context: JobContext
    package var pause: Duration { .seconds(5) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: how many reminders have changed.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        // The notes go before anything is counted: a change that commits later leaves its own.
        try await Batches().run { limit in
            try await database.rows(
                """
                with noted as (\(SQL.deleteBatch(from: "stale_reminder", where: "true", limit: limit)) returning reminder_id),
                due as (
                    update gradebook_reminder set checks_at = \(now) where id = any(array(
                        select id from gradebook_reminder where id = any(array(select reminder_id from noted)) and not ended
                        order by id for update)))
                select count(*) from noted
                """, as: Int.self
            ).first ?? 0
        }
        let periods = try await database.rows(
            "select distinct school_id, year, part from gradebook_reminder where not ended and checks_at <= \(now)", as: UUID.self,
            Int.self,
            String.self)
        return try await Round.each("school", of: periods, id: { school, _, _ in school }, in: database) { school, year, part in
            try await database.transaction { try recount(school, year: year, part: part, at: now, in: $0) }
        }
    }

    private func recount(_ school: UUID, year: Int, part: String, at now: Date, in tx: borrowing Transaction) throws -> Int {
        let taken = try tx.rows(
            """
            select id, teacher_id, last_day from gradebook_reminder
            where school_id = \(school) and year = \(year) and part = \(part) and not ended and checks_at <= \(now)
            order by id for update skip locked
            """, as: UUID.self, UUID.self, Day.self)
        guard !taken.isEmpty else { return 0 }
        let timetable = try SchoolTimetable.of(school: school, in: tx)
        let today = try Directory.zone(of: school, in: tx).day(of: now)
        var late: [UUID: JournalKeeping.Due] = [:]
        let periods: [StudyPeriods.Period] = StudyPeriods(timetable.calendar, grade: nil, today: today).all
        if try OutsideMarks.school(school, nil, in: tx) == nil,
            let period = periods.first(where: { $0.year == year && $0.part.key == part })
        {
            late = try JournalKeeping.of(Set(taken.map(\.1)), in: period, timetable, today: today, in: tx)?.late(in: tx) ?? [:]
        }
        let ids = taken.map(\.0)
        let due = taken.map { _, teacher, lastDay in (today <= lastDay ? late[teacher] : nil) ?? JournalKeeping.Due() }
        try tx.execute(
            "update gradebook_reminder set checks_at = \(now.addingTimeInterval(GradebookReminder.recount)) where id = any(\(ids))")
        let changed = try tx.rows(
            """
            update gradebook_reminder as known set results = due.results, marks = due.marks, topics = due.topics, homework = due.homework,
                ended = due.is_done, version = known.version + 1
            from unnest(\(ids), \(due.map(\.results)), \(due.map(\.marks)), \(due.map(\.topics)), \(due.map(\.homework)), \(due.map(\.isEmpty)))
                as due (id, results, marks, topics, homework, is_done)
            where known.id = due.id
                and (known.results, known.marks, known.topics, known.homework) <> (due.results, due.marks, due.topics, due.homework)
            returning known.id
            """, as: UUID.self)
        try outbox.publish(GradebookReminder.events("id = any(\(changed)) order by id", in: tx), in: tx)
        return changed.count
    }
}
