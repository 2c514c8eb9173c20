import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A reminder to a teacher of what his gradebooks lack in a period; while it is active he gets no second one.
package struct GradebookReminder: Sendable, Equatable {
    /// How many days a reminder stays active at most, from its period's end or its sending, whichever is later.
    private static let lastingDays = 30
    /// Seconds between recounts of a reminder, which notice other people's changes and the passing of time.
    static let recount: TimeInterval = 900

    let teacherID: UUID
    let at: Date
    let ended: Bool

    /// The newest reminder of each teacher.
    static func latest(of school: UUID, year: Int, part: ResultPart, in tx: borrowing Transaction) throws -> [UUID: GradebookReminder] {
        let all = try tx.records(
            """
            select teacher_id, reminded_at, ended from gradebook_reminder
            where school_id = \(school) and year = \(year) and part = \(part.key) order by not ended, reminded_at
            """
        ) { try GradebookReminder(teacherID: $0["teacher_id"], at: $0["reminded_at"], ended: $0["ended"]) }
        return Dictionary(all.map { ($0.teacherID, $0) }) { $1 }
    }

    /// Stores and publishes a reminder for each teacher in `late` who has no active one for the period.
    ///
    /// - Returns: how many teachers were reminded.
    static func send(
        _ late: [UUID: JournalKeeping.Due], school: UUID, _ period: StudyPeriods.Period, by sender: UUID, at now: Date, today: Day,
        in tx: borrowing Transaction, outbox: Outbox
    ) throws -> Int {
        // In one order, so that two who press at once wait for each other instead of for ever.
        let all = late.sorted { $0.key < $1.key }
        let ids = try tx.rows(
            """
            insert into gradebook_reminder (id, school_id, teacher_id, year, part, reminded_by, reminded_at, reminded_on, last_day,
                results, marks, topics, homework, checks_at)
            select id, \(school), teacher, \(period.year), \(period.part.key), \(sender), \(now), \(today),
                \(max(period.lastDay, today) + lastingDays), results, marks, topics, homework, \(now.addingTimeInterval(recount))
            from unnest(\(all.map { _ in UUID.v7() }), \(all.map(\.key)), \(all.map(\.value.results)), \(all.map(\.value.marks)),
                \(all.map(\.value.topics)), \(all.map(\.value.homework))) as late (id, teacher, results, marks, topics, homework)
            on conflict (school_id, year, part, teacher_id) where not ended do nothing returning id
            """, as: UUID.self)
        try outbox.publish(events("id = any(\(ids)) order by id", in: tx), in: tx)
        return ids.count
    }

    /// Marks a school's active reminders as stale, so that the next run of `ReminderRound` recounts them.
    static func recheck(school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            "insert into stale_reminder (reminder_id) select id from gradebook_reminder where school_id = \(school) and not ended")
    }

    package static func events(_ condition: SQL, in tx: borrowing Transaction) throws -> [GradebookReminderChanged] {
        try tx.records(
            """
            select id, version, school_id, teacher_id, reminded_on, last_day, results, marks, topics, homework, ended
            from gradebook_reminder where \(condition)
            """
        ) { row in
            try GradebookReminderChanged(
                reminderID: row["id"], version: row["version"], schoolID: row["school_id"], teacherID: row["teacher_id"],
                remindedOn: row["reminded_on"], lastDay: row["last_day"], lessonsWithoutTopic: row["topics"],
                lessonsWithoutHomework: row["homework"], pupilsWithFewMarks: row["marks"], missingPeriodMarks: row["results"],
                ended: row["ended"])
        }
    }
}
