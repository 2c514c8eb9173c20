import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Ends the cards of a pupil who leaves the school, so that they may go to others.
///
/// A pupil who comes back, as after a wrong import, gets them back unless somebody else has them by then.
enum WhenPupilsLeave {
    /// Returns the people among these who have left as pupils and are not on the staff either.
    static func gone(among people: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try tx.rows("select person_id from \(Directory.leavers) gone where person_id = any(\(people))", as: UUID.self))
    }

    /// Ends the cards of the given pupils who have left, and restores the cards of those who have come back.
    static func react(_ pupils: [UUID], in tx: borrowing Transaction, outbox: Outbox) throws {
        guard !pupils.isEmpty else { return }
        let gone = try Self.gone(among: pupils, in: tx)
        let here = pupils.filter { !gone.contains($0) }
        let returning = try tx.rows(
            "select id from card where person_id = any(\(here)) and left_as is not null order by changed_at desc, id", as: UUID.self)
        // Mostly nothing is to be done, and nobody has to wait.
        guard !gone.isEmpty || !returning.isEmpty else { return }
        try CardHands.wait(in: tx)
        let ended = try tx.rows(
            """
            update card set status = 'ended', version = version + 1, changed_at = now(),
                left_as = case when kind = 'temporary' then null when status = 'blocked' then 'blocked' else 'active' end
            where person_id = any(\(Array(gone))) and status <> 'ended' returning id
            """, as: UUID.self)
        let back = try giveBack(returning, in: tx)
        let changed = try Card.these(ended + back, in: tx)
        try outbox.publish(changed.map(\.changed), in: tx)
        try CardHands.settle(Array(Set(changed.map(\.personID))), in: tx, outbox: outbox)
    }

    /// Restores the ended cards whose numbers are still free, and returns their IDs.
    private static func giveBack(_ cards: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        var back: [UUID] = []
        for card in try Card.these(cards, in: tx) {
            let others = try Card.alike(card.number, in: tx)
            let spare = try SpareCard.alike(card.number, in: tx)
            if others.isEmpty, spare == nil, try !hasLeftWithAnother(card, in: tx) {
                let changed = try tx.execute(
                    """
                    update card set status = left_as, left_as = null, version = version + 1, changed_at = now()
                    where id = \(card.id) and left_as is not null
                    """)
                if changed == 1 { back.append(card.id) }
            } else {
                try tx.execute("update card set left_as = null where id = \(card.id)")
            }
        }
        return back
    }

    /// Whether the card was later given to somebody else who left with it,
    /// as a newcomer does when a year change is undone.
    ///
    /// That person still carries it, and it must not spend its first owner's money.
    private static func hasLeftWithAnother(_ card: Card, in tx: borrowing Transaction) throws -> Bool {
        try tx.records(
            """
            select id, person_id, written, value, mask, kind, status, valid_until, version, is_lost from card
            where status = 'ended' and low16 = \(card.number.low16) and left_as is not null and person_id <> \(card.personID)
                and given_at > (select own.given_at from card own where own.id = \(card.id))
            """, as: Card.self
        ).contains { $0.number.matches(card.number) }
    }
}
