import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for a teacher who is reminded of incomplete gradebooks, until they are done or the period closes.
enum WhenTeacherIsReminded {
    static func remember(_ received: [Received<GradebookReminderChanged>], in tx: borrowing Transaction) throws {
        for one in received.sorted(by: { ($0.event.reminderID, $0.version) < ($1.event.reminderID, $1.version) }) {
            let reminder = one.event
            let counts = [
                reminder.missingPeriodMarks, reminder.pupilsWithFewMarks, reminder.lessonsWithoutTopic, reminder.lessonsWithoutHomework,
            ]
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, person_id, counts, day, version, ended, told_at)
                values (\(reminder.reminderID), \(StaffErrand.Kind.gradebookReminder.rawValue), \(reminder.schoolID), \(reminder.teacherID),
                    \(counts), \(reminder.lastDay), \(one.version), \(reminder.ended),
                    case when \(one.isRepublished) then clock_timestamp() end)
                on conflict (id) do update set counts = excluded.counts, version = excluded.version, ended = excluded.ended
                where excluded.version > known.version
                """)
        }
    }
}
