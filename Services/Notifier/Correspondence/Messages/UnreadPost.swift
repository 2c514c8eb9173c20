import Foundation
import Postgres

/// A person's unread messages and unseen answers, read in one statement because every page's counters need them.
struct UnreadPost: Sendable {
    /// The threads with unread messages, newest first.
    let threads: [UnreadThread]
    /// The person's appeals with an unseen answer, newest first.
    let answers: [(id: UUID, subject: String)]

    var messages: Int { threads.reduce(0) { $0 + $1.count } }

    init(of person: UUID, in tx: borrowing Transaction) throws {
        let rows: [(isAppeal: Bool, unread: UnreadThread)] = try tx.records(
            """
            select false as is_appeal, id, sender, subject, unread, since from (\(UnreadThread.query([person]))) thread
            union all
            select true, a.id, '', a.subject, 1, a.asked_at from appeal a
            where a.written_by = \(person)
                and a.seen_at < (select max(e.said_at) from appeal_entry e where e.appeal_id = a.id and e.is_answer)
            order by since desc, id
            """
        ) { try (isAppeal: $0["is_appeal"], unread: UnreadThread(row: $0)) }
        threads = rows.filter { !$0.isAppeal }.map(\.unread)
        answers = rows.filter(\.isAppeal).map { (id: $0.unread.id, subject: $0.unread.subject) }
    }
}
