import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A page of the reader's threads, each with its last line. A message that he sent to many is a row of its own.
struct ThreadList: Encodable, Sendable {
    struct Row: Encodable, Sendable {
        /// The other person, or the message to many.
        let id: UUID
        let address: String
        let who: String
        /// The person's work, class or children.
        let what: String?
        let subject: String?
        let line: String
        let time: String
        let unread: Int?
    }

    private struct Found: Sendable {
        let last: Message
        let unread: Int
        let firstUnread: UUID?
    }

    static let pageSize: Int = 15

    let rows: [Row]
    let pager: Pager?
    let empty: StateBlock?

    /// With words to search for, a row shows the thread's last message that has them.
    init(at asked: MailboxPlace, for visit: Visit, in tx: borrowing Transaction) throws {
        let owner: UUID = visit.viewer.personID
        let condition: SQL = try Self.condition(asked.words, owner, in: tx)
        var place: MailboxPlace = asked
        var found: [Found] = try Self.find(condition, page: place.page, owner, in: tx)
        // The reader has deleted all of the last page.
        if found.isEmpty, place.page > 0 {
            place = place.turned(to: place.page - 1)
            found = try Self.find(condition, page: place.page, owner, in: tx)
        }
        let people: Correspondents = try Correspondents(of: Set(found.compactMap(\.last.partner)), for: visit, in: tx)
        let toMany: [Message] = found.map(\.last).filter { $0.partner == nil }
        let addressed: Addressed? = toMany.isEmpty ? nil : try Addressed(toMany, on: visit.today, in: tx)
        rows = found.prefix(Self.pageSize).map { thread in
            let last: Message = thread.last
            let opened: UUID = asked.words.isEmpty ? thread.firstUnread ?? last.id : last.id
            return Row(
                id: last.partner ?? last.id, address: Routes.address("/notifier/messages/{message}", opened) + place.queryString,
                who: last.partner.map { people.name($0, visit) } ?? addressed?.line(last, maximumNames: 2, visit) ?? "",
                what: last.partner.flatMap { people.what($0, visit) }, subject: last.text.isEmpty ? nil : last.ownSubject,
                line: last.isOwn ? visit.tr("You: %@", last.preview) : last.preview,
                time: visit.format.moment(last.sentAt, now: visit.now), unread: thread.unread == 0 ? nil : thread.unread)
        }
        pager = place.pager(next: found.count > Self.pageSize ? place.turned(to: place.page + 1) : nil, visit)
        empty = rows.isEmpty ? place.emptyState(visit) : nil
    }

    private static func condition(_ words: String, _ owner: UUID, in tx: borrowing Transaction) throws -> SQL {
        guard let query = SearchWords.query(words) else { return words.isEmpty ? "true" : "false" }
        let partners: [UUID?] = try tx.rows(
            """
            select distinct \(Mailbox.partner) from message_copy c join message m on m.id = c.message_id
            where c.person_id = \(owner) and c.deleted_at is null
            """, as: UUID?.self)
        let people: [UUID: PersonRecord] = try Directory.people(partners.compactMap(\.self), in: tx)
        let called: [UUID] = people.values.filter { SearchWords.match(words, in: $0.name.full) }.map(\.id)
        return "(m.words @@ (\(query)) or \(Mailbox.partner) = any(\(called)))"
    }

    private static func find(_ condition: SQL, page: Int, _ owner: UUID, in tx: borrowing Transaction) throws -> [Found] {
        let isUnread: SQL = "not c.is_sent and c.read_at is null"
        return try tx.records(
            """
            select \(Mailbox.fields), t.unread, t.first_unread
            from (
                select (array_agg(m.id order by c.sent_at desc, m.id desc))[1] as last_id, count(*) filter (where \(isUnread)) as unread,
                    (array_agg(m.id order by c.sent_at, m.id) filter (where \(isUnread)))[1] as first_unread
                from message_copy c join message m on m.id = c.message_id
                where c.person_id = \(owner) and c.deleted_at is null and \(condition)
                group by coalesce(\(Mailbox.partner), m.id)
                order by max(c.sent_at) desc, last_id desc offset \(page * pageSize) limit \(pageSize + 1)
            ) t join message m on m.id = t.last_id join message_copy c on c.message_id = m.id and c.person_id = \(owner)
            order by c.sent_at desc, m.id desc
            """
        ) { try Found(last: Message(row: $0), unread: $0["unread"], firstUnread: $0["first_unread"]) }
    }
}
