import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Says why a pupil was not there, for all lessons of some days at once (AB-1, AB-2).
///
/// Only lessons that he missed are touched: a reason makes nobody absent.
struct GiveReason {
    let person: UUID
    let term: AbsenceTerm
    let reason: AbsenceReason
    /// Whether it also takes the place of another reason.
    let replaces: Bool

    /// - Returns: how many lessons were changed.
    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        let state = RegisterSign.state(for: reason)
        let events = try transaction.records(
            """
            update attendance set state = \(state.rawValue), reason = \(reason.rawValue), version = attendance.version + 1
            from lesson
            where lesson.id = lesson_id and person_id = \(person) and lesson.day between \(term.from) and \(term.until)
                and (\(term.firstLesson)::bigint is null or lesson.number >= \(term.firstLesson))
                and (\(term.lastLesson)::bigint is null or lesson.number <= \(term.lastLesson))
                and (state = 'absent' and reason is null or \(replaces) and state in ('absent', 'excused')
                    and reason is distinct from \(reason.rawValue))
            returning attendance.id, attendance.version, noted_at, lesson.id as lesson_id, class_id, day, number, subject, topic
            """
        ) { row in
            let key = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"])
            let attendance = try NotedAttendance(
                id: row["id"], version: row["version"], person: person, state: state, lateMinutes: nil, reason: reason, at: row["noted_at"])
            return try LessonFacts(key: key, id: row["lesson_id"], subject: row["subject"], topic: row["topic"]).changed(attendance)
        }
        try outbox.publish(events, in: transaction)
        return events.count
    }
}
