import Events
import Foundation
import Kernel
import Postgres

/// A lesson's topic and own homework, with the files and with what other lessons have given to it.
struct LessonTask: Sendable {
    /// A row of `lesson_copy`.
    struct Copy: Codable, Sendable {
        let source: UUID
        let topic: String?
        let homework: UUID?
    }

    /// Nil if the lesson is not recorded.
    var key: LessonKey?
    var topic: String?
    var homework: String?
    var due: Day?
    var minutes: Int?
    var files: [HomeworkFile] = []
    var needsSubmission: Bool = false
    var hasSubmissions: Bool = false
    var schoolTakesWork: Bool = false
    /// The number of the lesson's `ExtraHomework` tasks.
    var extraCount: Int = 0
    var copies: [Copy] = []
    /// Whether the lesson's attendance is taken.
    var isCalled: Bool = false
    /// Whether a teacher has pressed «Все были».
    var areAllPresent: Bool = false

    /// The column `is_called`, for a query that joins `lesson` to the identifiers `wanted.id`.
    static let isCalledColumn: SQL = """
        lesson.called_at is not null or exists (select from attendance where lesson_id = wanted.id offset 0)
            or exists (select from mark where lesson_id = wanted.id and not ended offset 0) as is_called
        """

    /// Changes with every edit of the homework.
    var fingerprint: UUID? {
        guard let key, let homework else { return nil }
        let names: String = files.map(\.id.text).sorted().joined(separator: " ")
        return .derived(from: key.lessonID, "\(due?.iso ?? "") \(minutes ?? 0) \(needsSubmission) \(names): \(homework)")
    }

    /// Whether the topic stands as a lesson gave it.
    func hasTopic(from source: UUID) -> Bool { topic != nil && copies.contains { $0.source == source && $0.topic == topic } }

    /// Whether the homework stands as a lesson gave it, and no pupil has answered it.
    func hasHomework(from source: UUID) -> Bool {
        homework != nil && !hasSubmissions && copies.contains { $0.source == source && $0.homework == fingerprint }
    }

    func hasAnything(from source: UUID) -> Bool { hasTopic(from: source) || hasHomework(from: source) }

    /// Reads a lesson, those that it has given to or taken from, and some others, by identifier and in one statement.
    static func around(
        _ lesson: UUID, and others: [UUID] = [], at school: UUID, in tx: borrowing Transaction
    ) throws -> [UUID: LessonTask] {
        let found: [(UUID, LessonTask)] = try tx.records(query(around: lesson, and: others, at: school)) { row in
            let id: UUID = try row["id"]
            let key: LessonKey? = try row["class_id", as: UUID?.self].map {
                try LessonKey(classID: $0, day: row["day"], number: row["number"], groupID: row["group_id"], ownID: id)
            }
            let task: LessonTask = try LessonTask(
                key: key, topic: row["topic"], homework: row["homework"], due: row["due_on"], minutes: row["homework_minutes"],
                files: row["files", as: JSON<[HomeworkFile]>?.self]?.value ?? [], needsSubmission: row["needs_submission"],
                hasSubmissions: row["has_submissions"], schoolTakesWork: row["takes_work"], extraCount: row["extra_count"],
                copies: row["copies", as: JSON<[Copy]>?.self]?.value ?? [], isCalled: row["is_called"],
                areAllPresent: row["are_all_present"])
            return (id, task)
        }
        return Dictionary(found) { $1 }
    }

    static func query(around lesson: UUID, and others: [UUID], at school: UUID) -> SQL {
        """
        select wanted.id, class_id, group_id, day, number, topic, homework, due_on, homework_minutes,
            coalesce(needs_submission, false) as needs_submission, \(LessonFiles.column(of: "wanted.id")),
            exists (select from submission where task_id = wanted.id offset 0) as has_submissions,
            \(SubmissionSettings.isEnabled(at: "\(school)")) as takes_work,
            (select count(*) from homework_task where lesson_id = wanted.id) as extra_count, \(isCalledColumn),
            all_present_at is not null as are_all_present,
            (select jsonb_agg(jsonb_build_object('source', c.source_id, 'topic', c.topic, 'homework', c.homework))
                from lesson_copy c where c.lesson_id = wanted.id) as copies
        from (
            select unnest(\([lesson] + others)::uuid[]) as id
            union select lesson_id from lesson_copy where source_id = \(lesson)
            union select source_id from lesson_copy where lesson_id = \(lesson)) wanted
        left join lateral (select * from lesson where id = wanted.id offset 0) lesson on true
        """
    }

    static func of(_ lesson: UUID, at school: UUID, in tx: borrowing Transaction) throws -> LessonTask {
        try around(lesson, at: school, in: tx)[lesson] ?? LessonTask()
    }
}
