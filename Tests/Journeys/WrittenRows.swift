import Events
import Foundation
import Kernel
import Postgres

@testable import Notifier

/// What people have written and were told, as rows with the words that a test looks for.
extension Transaction {
    func putFile(_ name: String, on thing: UUID, by person: UUID) throws {
        try execute(
            """
            insert into attached_file (id, thing_id, added_by, name, size, added_at)
            values (\(UUID.v7()), \(thing), \(person), \(name), 1, now())
            """)
    }

    func putMessage(_ text: String, from writer: UUID, to reader: UUID) throws -> UUID {
        let id = UUID.v7()
        try execute(
            """
            insert into message (id, written_by, subject, body, school_ids, audiences, files, sent_at, words)
            values (\(id), \(writer), \(text), \(text), '{}', '{}', 0, now(), '')
            """)
        try execute(
            """
            insert into message_copy (message_id, person_id, is_sent, is_named, sent_at)
            values (\(id), \(writer), true, false, now()), (\(id), \(reader), false, true, now())
            """)
        return id
    }

    /// - Returns: the answer.
    func putAppeal(_ text: String, answer: String, by writer: UUID, to worker: UUID, at school: UUID) throws -> UUID {
        let appeal = UUID.v7()
        let answered = UUID.v7()
        try execute(
            """
            insert into appeal (id, school_id, written_by, addressee, subject, asked_at, due_on, seen_at)
            values (\(appeal), \(school), \(writer), 'school', 'x', now(), current_date + 30, now())
            """)
        try execute(
            """
            insert into appeal_entry (id, appeal_id, written_by, is_answer, body, said_at)
            values (\(UUID.v7()), \(appeal), \(writer), false, \(text), now()), (\(answered), \(appeal), \(worker), true, \(answer), now())
            """)
        return answered
    }

    /// A letter that was sent, and told of the diaries of these children.
    func putDigest(to reader: UUID, of children: [(id: UUID, name: String)]) throws {
        struct Content: Codable, Sendable {
            var subject = "x"
            var heading = "x"
            let preview: String
            let kids: [LetterContent.Kid]
            var staff: [LetterContent.Line] = []
            var school = ""
            var occasion = ""
            var count = 1
        }
        let kids = children.map { child in
            LetterContent.Kid(
                childID: child.id, sharing: Sharing(guardianWith: [.diary]), childName: child.name, className: nil, status: "",
                accent: .sea, balance: nil, balanceNote: "", isAlarm: false, groups: [], homeworkTitle: nil, homework: "", files: nil)
        }
        let content = Content(preview: children.map { $0.name }.joined(separator: ". "), kids: kids)
        try execute(
            """
            insert into digest (id, person_id, rhythm, day, state, since, until, email, content)
            values (\(UUID.v7()), \(reader), 'daily', current_date, 'sent', now(), now(), 'a@example.org', \(JSON(content)))
            """)
    }

    func putNote(_ words: String, of child: UUID, by parent: UUID) throws -> UUID {
        let id = UUID.v7()
        try execute(
            """
            insert into absence_note (id, school_id, class_id, person_id, from_on, until_on, reason, words, written_by, written_at)
            values (\(id), \(UUID.v7()), \(UUID.v7()), \(child), current_date, current_date, 'illness', \(words), \(parent), now())
            """)
        return id
    }
}
