import Events
import Foundation
import Kernel
import Postgres

extension LessonRecorded {
    /// The SQL expression for `hasMajorWork` of a row of `lesson`.
    static let majorWorkCondition: SQL = "coalesce(coalesce(tenths, weight * 10) >= \(HomeworkExpectation.majorWorkTenths), false)"

    /// Returns the SQL column `files` of a lesson, whose identifier must be named with its table.
    static func filesColumn(of lesson: SQL) -> SQL {
        """
        (select jsonb_agg(jsonb_build_object('id', file.id, 'name', file.name) order by file.added_at, file.id)
            from attached_file file where file.thing_id = \(lesson)) as files
        """
    }

    /// Returns the present states of the lessons that match a condition. A removed lesson is blank.
    package static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [LessonRecorded] {
        try tx.records(
            """
            select id, version, class_id, day, number, subject, topic, homework, due_on, group_id, called_at is not null as was_held,
                has_major_work, \(filesColumn(of: "lesson.id"))
            from (
                select id, version, class_id, day, number, subject, topic, homework, due_on, group_id, called_at,
                    \(majorWorkCondition) as has_major_work
                from lesson
                union all
                select id, version, class_id, day, number, subject, null::text, null::text, null::date, group_id, null::timestamptz, false
                from removed_lesson
            ) lesson where \(condition)
            """
        ) { row in
            try LessonRecorded(
                lessonID: row["id"], version: row["version"], classID: row["class_id"], day: row["day"], number: row["number"],
                subject: row["subject"], topic: row["topic"], homework: row["homework"], due: row["due_on"], groupID: row["group_id"],
                files: row["files", as: JSON<[HomeworkFile]>?.self]?.value, wasHeld: row["was_held"], hasMajorWork: row["has_major_work"])
        }
    }
}

extension HomeworkChanged {
    /// Returns the present states of the extra tasks that match a condition and have a known due day, or with `ended` their last events.
    static func all(where condition: SQL, ended: Bool = false, in transaction: borrowing Transaction) throws -> [HomeworkChanged] {
        try transaction.records(
            """
            select id, class_id, group_id, subject, body, told_for, told_version,
                is_for_all and not exists (select from homework_task_pupil where task_id = id) as is_for_all,
                array(select person_id from homework_task_pupil where task_id = id order by person_id) as pupils,
                (select coalesce(jsonb_agg(jsonb_build_object('id', file.id, 'name', file.name) order by file.id), '[]')
                    from attached_file file where file.thing_id = homework_task.id) as files
            from homework_task where told_for is not null and \(condition)
            """
        ) { row in
            let stored: Int64 = try row["told_version"]
            // An even version takes the task away. A withdrawal gets the next even one.
            let version: Int64 = ended ? (stored / 2 + 1) * 2 : stored
            return try HomeworkChanged(
                homeworkID: row["id"], version: version, classID: row["class_id"], groupID: row["group_id"], subject: row["subject"],
                text: row["body"], due: row["told_for", as: Day.self], isForAll: row["is_for_all"],
                personIDs: row["pupils", as: [UUID].self], files: row["files", as: JSON<[HomeworkFile]>.self].value,
                ended: version.isMultiple(of: 2))
        }
    }
}

extension ControlWorkRequestChanged {
    /// Ends the permissions of tests that leave their hours, and returns the events that take the teachers' notices away.
    static func endingPermissions(of tests: [UUID], in tx: borrowing Transaction) throws -> [ControlWorkRequestChanged] {
        guard !tests.isEmpty else { return [] }
        let ended: [UUID] = try tx.rows(
            """
            update control_work_request set ended = true, version = version + 1
            where id = any(\(tests)) and is_allowed and not ended returning id
            """, as: UUID.self)
        return ended.isEmpty ? [] : try all(where: "id = any(\(ended))", in: tx)
    }

    /// Returns the present states of the requests that match a condition.
    static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [ControlWorkRequestChanged] {
        try tx.records(
            """
            select id, version, school_id, class_id, group_id, asked_by, subject, day, is_allowed, answered_on, ended
            from control_work_request where \(condition)
            """
        ) { row in
            try ControlWorkRequestChanged(
                requestID: row["id"], version: row["version"], schoolID: row["school_id"], classID: row["class_id"],
                groupID: row["group_id"], teacherID: row["asked_by"], subject: row["subject"], day: row["day"],
                isAllowed: row["is_allowed"], answeredOn: row["answered_on"], ended: row["ended"])
        }
    }
}
