import Foundation
import Kernel
import Postgres

/// A pupil's handed-in work with a file, which no stranger may reach.
enum HandedInSample {
    /// Returns the file's identifier.
    static func store(for task: UUID, of pupil: UUID, at school: UUID, in database: Database) async throws -> UUID {
        let work: UUID = .derived(from: task, "submission \(pupil.text)")
        let file: UUID = .v7()
        try await database.transaction { tx in
            try tx.execute("insert into submission_setting values (\(school), true, 1073741824) on conflict do nothing")
            try tx.execute("update homework_task set needs_submission = true where id = \(task)")
            try tx.execute(
                """
                insert into submission (id, task_id, school_id, person_id, version, handed_at)
                values (\(work), \(task), \(school), \(pupil), 1, now())
                """)
            try tx.execute(
                """
                insert into submission_version (submission_id, number, token, body, file_ids, sent_by, sent_at)
                values (\(work), 1, \(UUID.v7()), 'Секретина', \([file]), \(pupil), now())
                """)
            try tx.execute(
                """
                insert into submission_file (id, task_id, school_id, person_id, name, size, is_kept, changed_at)
                values (\(file), \(task), \(school), \(pupil), 'Секретина.txt', 18, true, now())
                """)
            try tx.execute("insert into submission_content (file_id, content) values (\(file), \(Data("Секретина".utf8)))")
        }
        return file
    }
}
