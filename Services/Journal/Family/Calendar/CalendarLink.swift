import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A secret URL from which a user's calendar program reads a child's lessons.
/// It works until the user revokes it, loses access to the child, or has all his sessions ended.
package struct CalendarLink: Sendable, Equatable {
    let id: UUID
    let createdAt: Date
    let readAt: Date?

    /// The maximum number of links per user and child; each device may have its own.
    static let maximumCount = 10

    static func of(_ child: UUID, for person: UUID, in transaction: borrowing Transaction) throws -> [CalendarLink] {
        try transaction.records(
            """
            select id, created_at, read_at from calendar_link
            where person_id = \(person) and child_id = \(child) and not ended order by created_at
            """
        ) { try CalendarLink(id: $0["id"], createdAt: $0["created_at"], readAt: $0["read_at"]) }
    }

    /// - Returns: the secret part of the new address, which is never shown again; nil when there are too many.
    static func make(_ child: UUID, for viewer: Viewer, at now: Date, in transaction: borrowing Transaction) throws -> String? {
        let person = viewer.personID
        guard try of(child, for: person, in: transaction).count < maximumCount else { return nil }
        var dice = SystemRandomNumberGenerator()
        let secret = (0..<4).map { _ in String(dice.next() as UInt64, radix: 36) }.joined()
        try transaction.execute(
            """
            insert into calendar_link (id, person_id, child_id, secret_hash, created_at, session_id)
            values (\(UUID.v7(at: now)), \(person), \(child), sha256(convert_to(\(secret), 'UTF8')), \(now), \(viewer.sessionID))
            """)
        return secret
    }

    package static func end(_ id: UUID, of child: UUID, for person: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("update calendar_link set ended = true where id = \(id) and child_id = \(child) and person_id = \(person)")
        try forgetEvents(ofEndedLinksOf: person, in: transaction)
    }

    private static func forgetEvents(ofEndedLinksOf person: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            "delete from calendar_event where link_id in (select id from calendar_link where person_id = \(person) and ended)")
    }

    package static let hearing = Hearing(
        queue: "journal.calendars", [.each(SignInsEnded.self, neverSkip: true) { heard, tx, _ in try end(after: heard.event, in: tx) }])

    /// Ends the person's earlier addresses and those made by the ended sessions, because an intruder may have made
    /// them.
    static func end(after ended: SignInsEnded, in transaction: borrowing Transaction) throws {
        // Applied here too: this queue may be ahead of the directory's, and the session could make another.
        let sessions = ended.sessionIDs.map { SessionEnded(sessionID: $0, personID: ended.personID, at: ended.at) }
        try Directory.apply(ended: sessions, in: transaction)
        try transaction.execute(
            """
            update calendar_link set ended = true
            where person_id = \(ended.personID) and not ended and (created_at <= \(ended.at) or session_id = any(\(ended.sessionIDs)))
            """)
        try forgetEvents(ofEndedLinksOf: ended.personID, in: transaction)
    }

    /// Returns the link with this secret and its child; nil unless the link's owner may still see the child.
    /// Records the time of reading, which locks the link until the transaction ends.
    static func read(_ secret: String, at now: Date, in transaction: borrowing Transaction) throws -> (link: UUID, child: ChildRecord)? {
        guard
            let (id, person, child) = try transaction.first(
                "select id, person_id, child_id from calendar_link where secret_hash = sha256(convert_to(\(secret), 'UTF8')) and not ended",
                as: UUID.self, UUID.self, UUID.self), let record = try Directory.child(child, in: transaction)
        else { return nil }
        let owner = Viewer(personID: person, sessionID: id, rightsNumber: 0, name: "", isPupil: person == child)
        let today = try Directory.zone(of: record.schoolID, in: transaction).day(of: now)
        guard try Directory.decide(owner, .readCalendar, about: .child(child), on: today, in: transaction) == .allowed else { return nil }
        try transaction.execute("update calendar_link set read_at = \(now) where id = \(id)")
        return (id, record)
    }
}
