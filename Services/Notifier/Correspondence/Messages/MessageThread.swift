import Foundation
import Postgres

/// A stretch of what two people have written to each other, as far as the mailbox's owner has it.
///
/// Threads are not stored. They are read from the owner's own copies, so they cannot contain what a third person was sent.
struct MessageThread: Sendable {
    struct Entry: Sendable {
        let message: Message
        let isReadByPartner: Bool
        /// Whether other people got it too.
        let isShared: Bool
        /// How many messages of the thread are newer.
        var place: Int = 0
        fileprivate var hours: MessageHours?
    }

    /// Which stretch is read, given one of its messages.
    enum Stretch: Sendable {
        /// The page that holds the message.
        case page
        /// The message and all newer ones.
        case onward
    }

    static let pageSize: Int = 30
    private static let maximumOnward: Int = 300

    /// The other person; nil for the owner's message to many, which stands alone.
    let partner: UUID?
    /// Oldest first.
    let entries: [Entry]
    /// The nearest messages outside the stretch.
    let older: UUID?
    let newer: UUID?

    var unread: [UUID] { entries.map(\.message).filter { !$0.isOwn && $0.readAt == nil }.map(\.id) }
    /// The other person's hours for messages.
    var hours: MessageHours? { entries.first?.hours }
    /// The message that the reply field answers.
    var answered: Message? { entries.last { $0.message.partner != nil }?.message }

    /// - Parameter first: the message from which the stretch is counted, if it is not `message`.
    init(of message: Message, _ stretch: Stretch, from first: UUID? = nil, owner: UUID, in tx: borrowing Transaction) throws {
        partner = message.partner
        guard let partner = message.partner else {
            entries = [Entry(message: message, isReadByPartner: false, isShared: true)]
            older = nil
            newer = nil
            return
        }
        let size: Int = Self.pageSize
        let isWanted: SQL =
            switch stretch {
            case .page: "c.place between a.place / \(size) * \(size) - 1 and a.place / \(size) * \(size) + \(size)"
            case .onward: "c.place <= least(a.place, \(Self.maximumOnward))"
            }
        let found: [Entry] = try tx.records(
            """
            with thread as (
                select c.message_id, c.is_sent, c.read_at, other.read_at is not null as is_read,
                    row_number() over (order by c.sent_at desc, c.message_id desc) - 1 as place
                from message_copy c join message_copy other on other.message_id = c.message_id and other.is_sent <> c.is_sent
                where c.person_id = \(owner) and c.deleted_at is null and other.person_id = \(partner))
            select \(Mailbox.fields), c.is_read, c.place, \(Mailbox.soleRecipient) is null as is_shared, \(MessageHours.fields)
            from (select coalesce(max(place), \(size - 1)) as place from thread where message_id = \(first ?? message.id)) a
            join thread c on \(isWanted) join message m on m.id = c.message_id
            left join \(MessageHours.table(of: [partner])) hours on true
            order by c.place desc
            """
        ) {
            try Entry(
                message: Message(row: $0), isReadByPartner: $0["is_read"], isShared: $0["is_shared"], place: $0["place"],
                hours: MessageHours(joined: $0))
        }
        let page: Int = (found.first { $0.message.id == message.id }?.place ?? 0) / size
        entries = stretch == .page ? found.filter { $0.place / size == page } : found
        older = stretch == .page ? found.first { $0.place / size > page }?.message.id : nil
        newer = stretch == .page ? found.first { $0.place / size < page }?.message.id : nil
    }

    /// Returns the nearest other message on the same page whose address opens this thread, an older one first.
    static func neighbour(of id: UUID, owner: UUID, in tx: borrowing Transaction) throws -> UUID? {
        guard let message = try Mailbox(owner: owner).message(id, in: tx) else { return nil }
        let page: [Message] = try MessageThread(of: message, .page, owner: owner, in: tx).entries.map(\.message)
        let ids: [UUID] = page.filter { $0.partner != nil }.map(\.id)
        return ids.prefix { $0 != id }.last ?? ids.first { $0 != id }
    }
}
