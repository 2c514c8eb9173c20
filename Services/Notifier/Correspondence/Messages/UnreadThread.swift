import Directory
import Foundation
import Postgres
import Web

/// What one person has written to a reader, and the reader has not opened.
struct UnreadThread: Sendable, Equatable {
    /// The first unread message.
    let id: UUID
    let sender: String
    /// The subject of the newest unread message. It may be the beginning of the text, so it must not be mailed.
    let subject: String
    let count: Int
    let since: Date

    var address: String { Routes.address("/notifier/messages/{message}", id) }

    /// Returns each reader's unread threads, newest first.
    static func of(_ readers: [UUID], in tx: borrowing Transaction) throws -> [UUID: [UnreadThread]] {
        guard !readers.isEmpty else { return [:] }
        let rows: [(UUID, UnreadThread)] = try tx.records(
            "select person_id, id, sender, subject, unread, since from (\(query(readers))) thread order by since desc, id"
        ) { try ($0["person_id"], UnreadThread(row: $0)) }
        return Dictionary(grouping: rows) { reader, _ in reader }.mapValues { $0.map { _, thread in thread } }
    }

    /// Returns the query with one row for each reader and sender.
    static func query(_ readers: [UUID]) -> SQL {
        """
        select distinct on (c.person_id, m.written_by) c.person_id, m.id, m.sent_at as since,
            first_value(m.subject) over (partition by c.person_id, m.written_by order by m.sent_at desc, m.id desc) as subject,
            coalesce((select p.full_name from \(Directory.names) p where p.person_id = m.written_by), '') as sender,
            count(*) over (partition by c.person_id, m.written_by) as unread
        from message_copy c join message m on m.id = c.message_id
        where c.person_id = any(\(readers)) and c.read_at is null and c.deleted_at is null and not c.is_sent
        order by c.person_id, m.written_by, m.sent_at, m.id
        """
    }
}

extension UnreadThread: Record {
    init(row: DatabaseRow) throws {
        try self.init(id: row["id"], sender: row["sender"], subject: row["subject"], count: row["unread"], since: row["since"])
    }
}
