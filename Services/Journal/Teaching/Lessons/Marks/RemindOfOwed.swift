import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Reminds pupils and their parents of an owed mark, once, three days before it is due (MK-4).
/// The reminder is a comment in the name of the teacher who noted the owed mark.
package struct RemindOfOwed {
    let school: UUID

    package init(school: UUID) { self.school = school }

    /// How many days before the due day the reminder is sent.
    private static let ahead = 3

    /// - Returns: how many were reminded.
    @discardableResult
    package func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        let today = try Directory.zone(of: school, in: transaction).day(of: now)
        let reminders = try transaction.records(
            """
            select mark.lesson_id, person_id, mark.place, mark.due_on, subject, \(LessonWork.joinedTitle) as work, noted_by, noted_by_name
            from owed_mark as mark cross join lateral (select * from lesson where id = mark.lesson_id offset 0) lesson \(LessonWork.joined)
            where lesson_school_id = \(school) and mark.due_on between \(today) and \(today + Self.ahead) and noted_by is not null
            order by mark.lesson_id, person_id
            """
        ) { row in
            let person = try row["person_id", as: UUID.self]
            let due = try row["due_on", as: Day.self]
            let place = try row["place", as: Int.self]
            let work = try row["work", as: String?.self]
            return try WriteRemark(
                id: .derived(from: row["lesson_id", as: UUID.self], "reminder \(person) \(place) \(due)"), school: school, person: person,
                day: today, subject: row["subject", as: String.self], text: "До \(due.short) нужно сдать: \(work ?? "работу на оценку").",
                isForParentsOnly: false, by: row["noted_by"], byName: row["noted_by_name"])
        }
        guard !reminders.isEmpty, try OutsideMarks.school(school, nil, in: transaction) == nil else { return 0 }
        // Taken back by the teacher, it does not come again.
        let sent: [UUID] = try transaction.rows("select id from comment where id = any(\(reminders.map(\.id)))", as: UUID.self)
        let new = reminders.filter { !sent.contains($0.id) }
        for reminder in new { try reminder.run(at: now, in: transaction, outbox: outbox) }
        return new.count
    }
}
