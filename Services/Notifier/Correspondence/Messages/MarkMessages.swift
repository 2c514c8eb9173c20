import Files
import Foundation
import Postgres

extension Mailbox {
    /// What is done with marked messages (MS-07).
    enum Mark: String, Sendable, CaseIterable {
        case read, unread, delete
    }

    /// Marks or deletes those of the messages that are in this mailbox, and ignores the others.
    func mark(_ messages: [UUID], _ mark: Mark, at now: Date, in tx: borrowing Transaction) throws {
        let own: SQL = "person_id = \(owner) and message_id = any(\(messages)) and deleted_at is null"
        switch mark {
        case .read:
            try tx.execute("update message_copy set read_at = \(now) where \(own) and read_at is null and not is_sent")
            try SendCopies.withdraw(messages, from: [owner], in: tx)
        case .unread: try tx.execute("update message_copy set read_at = null, note_id = null where \(own) and not is_sent")
        case .delete:
            // Of two who delete the last copies at once, the second must see what the first has done.
            try tx.execute(
                """
                select from message m where exists (select from message_copy c where c.message_id = m.id and \(own)) order by m.id for update
                """)
            try tx.execute("update message_copy set deleted_at = \(now) where \(own)")
            try SendCopies.withdraw(messages, from: [owner], in: tx)
            try forget(messages, in: tx)
        }
    }

    /// Returns who wrote those of the messages that this mailbox has received.
    func writers(of messages: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            select distinct m.written_by from message_copy c join message m on m.id = c.message_id
            where c.person_id = \(owner) and c.message_id = any(\(messages)) and not c.is_sent
            """, as: UUID.self)
    }

    /// Erases the text and files of messages that are in no mailbox any more; the heads' log still lists them.
    private func forget(_ messages: [UUID], in tx: borrowing Transaction) throws {
        let gone = try tx.rows(
            """
            update message m set subject = '', body = '', signature = null, words = '', files = 0, link = null
            where m.id = any(\(messages)) and exists (select from message_copy c where c.message_id = m.id and c.person_id = \(owner))
                and not exists (select from message_copy c where c.message_id = m.id and c.deleted_at is null)
            returning m.id
            """, as: UUID.self)
        try AttachedFile.delete(on: gone, in: tx)
    }
}
