import Foundation
import Kernel
import Lists
import Postgres

/// The latest list that was uploaded for a test: waiting in its preview, or taken.
struct ImportedQuestions: Sendable {
    /// What is stored beside the file, as its `about`. The trigger `waiting_questions_deleted` reads it too.
    struct Reading: Codable, Sendable {
        let pasted: String
        let list: QuestionList
    }

    let id: UUID
    let reading: Reading
    let isTaken: Bool

    var list: QuestionList { reading.list }

    /// Returns the name under which a test's uploads are stored.
    static func door(of quiz: UUID) -> String { "quiz \(quiz.text)" }

    static func latest(of quiz: UUID, in transaction: borrowing Transaction) throws -> ImportedQuestions? {
        try transaction.record(
            """
            select id, about::jsonb as reading, taken_at is not null as is_taken from brought_list
            where door = \(door(of: quiz)) order by brought_at desc, id desc limit 1
            """
        ) { row in
            try Self(id: row["id"], reading: row["reading", as: JSON<Reading>.self].value, isTaken: row["is_taken"])
        }
    }

    /// Returns the statement that moves a teacher's lists out of `quiz_list`, where versions before 0.4.0 put them.
    static func adoption(of teacher: UUID, _ school: UUID, now: Date) -> SQL {
        """
        with earlier as (
            delete from quiz_list where quiz_id = any(array(select id from quiz where made_by = \(teacher)))
            returning *)
        insert into brought_list
            (id, door, school_id, brought_by, brought_at, file_name, content, about, taken_at, outcome, kept_until)
        select id, 'quiz ' || quiz_id::text, \(school), \(teacher), brought_at, coalesce(file_name, ''),
            coalesce(content, ''::bytea), jsonb_build_object('pasted', coalesce(pasted, ''), 'list', reading)::text,
            case when is_taken then brought_at end,
            case when is_taken then to_jsonb(jsonb_array_length(reading -> 'questions')) end,
            \(now + ImportEndpoint.usualLife)
        from earlier
        """
    }
}
