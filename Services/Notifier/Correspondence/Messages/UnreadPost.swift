import Foundation
import Postgres

/// A person's unread messages and unseen answers, read in one statement because every page's counters need them.
struct UnreadPost: Sendable {
    let messages: Int
    /// The person's appeals with an unseen answer, newest first.
    let answers: [(id: UUID, subject: String)]

    init(of person: UUID, in tx: borrowing Transaction) throws {
        let rows = try tx.rows(
            """
            select unread.count, a.id, a.subject
            from (
                select count(*) from message_copy where person_id = \(person) and read_at is null and deleted_at is null and not is_sent
            ) unread
            left join appeal a on a.written_by = \(person)
                and a.seen_at < (select max(e.said_at) from appeal_entry e where e.appeal_id = a.id and e.is_answer)
            order by a.asked_at desc, a.id
            """, as: Int.self, UUID?.self, String?.self)
        messages = rows.map { count, _, _ in count }.first ?? 0
        answers = rows.compactMap { _, id, subject in id.map { (id: $0, subject: subject ?? "") } }
    }
}
