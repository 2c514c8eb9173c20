import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// A photo or another file of a pupil's work. It counts toward the school's quota, and not toward its sender's attachments.
struct SubmittedFile: Sendable, Equatable, Identifiable {
    let id: UUID
    let taskID: UUID
    let pupilID: UUID
    let name: String
    /// Whether a page may show it; any other file is a download.
    let isPicture: Bool
    /// In bytes.
    let size: Int
    /// How far the teacher has turned it clockwise, from 0 to 3.
    let quarterTurns: Int

    var teacherAddress: String { Routes.address("/journal/assignments/{assignment}/files/{upload}", taskID, id) }

    var familyAddress: String { Routes.address("/journal/children/{child}/assignments/{assignment}/files/{upload}", pupilID, taskID, id) }

    /// Returns those of the files that are still stored, by identifier.
    static func all(_ ids: [UUID], in tx: borrowing Transaction) throws -> [UUID: SubmittedFile] {
        guard !ids.isEmpty else { return [:] }
        let files: [SubmittedFile] = try tx.records(
            """
            select id, task_id, person_id, name, media_type is not null as is_picture, size, quarter_turns
            from submission_file where id = any(\(ids))
            """
        ) { row in
            try SubmittedFile(
                id: row["id"], taskID: row["task_id"], pupilID: row["person_id"], name: row["name"], isPicture: row["is_picture"],
                size: row["size"], quarterTurns: row["quarter_turns"])
        }
        return files.reduce(into: [:]) { $0[$1.id] = $1 }
    }

    /// Returns how much of its quota a school has taken.
    static func bytes(at school: UUID, in tx: borrowing Transaction) throws -> Int {
        try tx.first("select coalesce(sum(size), 0)::bigint from submission_file where school_id = \(school)", as: Int.self) ?? 0
    }

    /// Responds with a file that was handed in for a task. The caller checks that the reader may see the work.
    ///
    /// - Parameter pupil: whose file it must be; nil for any pupil's.
    static func answer(_ id: UUID, task: UUID, pupil: UUID?, in tx: borrowing Transaction) throws -> Answer {
        let found: Answer? = try tx.records(
            """
            select f.name, f.media_type, c.content from submission_file f join submission_content c on c.file_id = f.id
            where f.id = \(id) and f.task_id = \(task) and f.person_id = coalesce(\(pupil), f.person_id) and exists (
                select from submission s join submission_version v on v.submission_id = s.id
                where s.task_id = f.task_id and s.person_id = f.person_id and f.id = any(v.file_ids))
            """
        ) { row -> Answer in
            guard let type = try row["media_type", as: String?.self] else { return try .download(row["content"], name: row["name"]) }
            return try .bytes(row["content"], type: type)
        }.first
        guard let found else { throw Problem.notFound }
        // The proxy takes the file at once, so that it does not stay in this process while a slow telephone reads it.
        return HTTPField.Name("X-Accel-Buffering").map { found.with($0, "yes") } ?? found
    }

    /// Notes which files of a work belong to its newest version or to a reviewed one.
    static func markKept(task: UUID, pupil: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update submission_file f set is_kept = not is_kept, changed_at = \(now)
            where task_id = \(task) and person_id = \(pupil) and is_kept <> exists (
                select from submission s join submission_version v on v.submission_id = s.id
                where s.task_id = f.task_id and s.person_id = f.person_id and f.id = any(v.file_ids) and (v.number = s.version
                    or exists (select from submission_review r where r.submission_id = s.id and r.version = v.number)))
            """)
    }
}
