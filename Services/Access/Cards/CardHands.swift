import Events
import Foundation
import Messaging
import Postgres

/// Enforces the rules for cards changing hands:
/// a number has at most one owner, and a temporary card suspends its holder's own cards.
enum CardHands {
    /// Locks the ownership of all card numbers until the transaction ends. The commit wakes the allow-list senders.
    static func wait(in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext('access.card'))")
        ListSenders.wake(after: transaction)
    }

    /// Suspends people's own cards while they have a temporary one, and opens them afterwards (D-11); a lost one stays blocked.
    static func settle(_ people: [UUID], in transaction: borrowing Transaction, outbox: Outbox) throws {
        guard !people.isEmpty else { return }
        let changed = try transaction.rows(
            """
            update card as own set status = case own.status when 'active' then 'suspended' else 'active' end,
                version = own.version + 1, changed_at = now()
            where own.person_id = any(\(people)) and own.kind <> 'temporary' and own.status = case when exists (
                select from card as other
                where other.person_id = own.person_id and other.kind = 'temporary' and other.status = 'active')
                then 'active' else 'suspended' end
            returning own.id
            """, as: UUID.self)
        try outbox.publish(try Card.events(of: changed, in: transaction), in: transaction)
    }
}
