import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A teacher's request to plan a control work that the norms refuse. The deputy head allows or declines it (JR-12).
package struct ControlWorkRequest: Sendable {
    let schoolID: UUID
    let key: LessonKey
    let subject: String
    let title: String
    /// The teacher's reason why the work must be in this lesson.
    let reason: String
    let teacherID: UUID
    let teacherName: String
    /// The deputy head's decision; nil while the request waits.
    var isAllowed: Bool?
    /// What the deputy head wrote to the teacher.
    var answer: String?

    var id: UUID { ControlWork.id(key) }

    /// The waiting and the declined requests of a class and its groups, for lessons from a day on.
    static func open(in schoolClass: UUID, from day: Day, in tx: borrowing Transaction) throws -> [ControlWorkRequest] {
        try tx.records(
            """
            select school_id, class_id, group_id, day, number, subject, title, reason, asked_by, asked_by_name, is_allowed, answer
            from control_work_request
            where class_id = \(schoolClass) and day >= \(day) and not ended and is_allowed is not true order by day, number, id
            """
        ) { row in
            let key = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"], groupID: row["group_id"])
            return try ControlWorkRequest(
                schoolID: row["school_id"], key: key, subject: row["subject"], title: row["title"], reason: row["reason"],
                teacherID: row["asked_by"], teacherName: row["asked_by_name"], isAllowed: row["is_allowed"], answer: row["answer"])
        }
    }

    /// Stores and publishes the request, replacing an earlier one for its lesson; a repeat is published only once.
    func send(in tx: borrowing Transaction, outbox: Outbox) throws {
        let count = try tx.execute(
            """
            insert into control_work_request as known
                (id, school_id, class_id, group_id, subject, day, number, title, reason, asked_by, asked_by_name)
            values (\(id), \(schoolID), \(key.classID), \(key.groupID), \(subject), \(key.day), \(key.number), \(title), \(reason),
                \(teacherID), \(teacherName))
            on conflict (id) do update set subject = excluded.subject, title = excluded.title, reason = excluded.reason,
                asked_by = excluded.asked_by, asked_by_name = excluded.asked_by_name, is_allowed = null, answered_on = null, answer = null,
                ended = false, version = known.version + 1
            where known.ended or known.is_allowed is not null
                or (known.subject, known.title, known.reason) <> (excluded.subject, excluded.title, excluded.reason)
            """)
        if count > 0 { try outbox.publish(Self.events("id = \(id)", in: tx), in: tx) }
    }

    /// Records the deputy head's answer to an open request.
    static func answer(_ id: UUID, allows: Bool, words: String?, on day: Day, in tx: borrowing Transaction, outbox: Outbox) throws {
        let count = try tx.execute(
            """
            update control_work_request set is_allowed = \(allows), answered_on = \(day), answer = \(words), version = version + 1
            where id = \(id) and not ended and is_allowed is distinct from \(allows)
            """)
        if count > 0 { try outbox.publish(events("id = \(id)", in: tx), in: tx) }
    }

    /// Ends a request that has not been allowed.
    static func withdraw(_ id: UUID, in tx: borrowing Transaction, outbox: Outbox) throws {
        let count = try tx.execute(
            "update control_work_request set ended = true, version = version + 1 where id = \(id) and not ended and is_allowed is not true")
        if count > 0 { try outbox.publish(events("id = \(id)", in: tx), in: tx) }
    }

    package static func events(_ condition: SQL, in tx: borrowing Transaction) throws -> [ControlWorkRequestChanged] {
        try ControlWorkRequestChanged.all(where: condition, in: tx)
    }
}
