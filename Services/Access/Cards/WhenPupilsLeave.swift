import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Ends the cards of a pupil who leaves the school, so that they may go to others.
///
/// A pupil who has begun the day at school keeps them until night (``EndLeaversCards``). One who comes back, as after a wrong order,
/// gets them back as they were, unless somebody else has them by then.
enum WhenPupilsLeave {
    /// Returns the people among these who have left as pupils and are not on the staff either.
    static func gone(among people: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try tx.rows("select person_id from \(Directory.leavers) gone where person_id = any(\(people))", as: UUID.self))
    }

    /// Ends the cards of the given pupils who have left, and restores the cards of those who have come back.
    static func react(_ pupils: [UUID], at now: Date = Date(), in tx: borrowing Transaction, outbox: Outbox) throws {
        guard !pupils.isEmpty else { return }
        // Mostly nothing is to be done, and nobody has to wait. With a begun day he waits for the night's job, which may be at his cards.
        let isConcerned = try tx.first(
            """
            select exists (select from \(Directory.leavers) gone where person_id = any(\(pupils)))
                or exists (select from card where person_id = any(\(pupils)) and left_as is not null)
                or exists (select from \(Directory.movedDuringDay) b where b.person_id = any(\(pupils)))
            """, as: Bool.self)
        guard isConcerned == true else { return }
        try CardHands.wait(in: tx)
        let gone = try Self.gone(among: pupils, in: tx).subtracting(finishingDay(among: pupils, at: now, in: tx))
        let here = pupils.filter { !gone.contains($0) }
        let returning = try tx.rows(
            "select id from card where person_id = any(\(here)) and left_as is not null order by changed_at desc, id", as: UUID.self)
        let ended = try tx.rows(
            """
            update card set status = 'ended', version = version + 1, changed_at = now(), \(keepingOwnBlock),
                left_as = case when status = 'blocked' then 'blocked' else 'active' end
            where person_id = any(\(Array(gone))) and status <> 'ended' returning id
            """, as: UUID.self)
        let back = try giveBack(returning, at: now, in: tx)
        let changed = try Card.events(of: ended + back, in: tx)
        try outbox.publish(changed, in: tx)
        try CardHands.settle(Array(Set(changed.map(\.personID))), in: tx, outbox: outbox)
    }

    /// Returns those of these pupils who began their school's present day there, before an order moved them.
    static func finishingDay(among pupils: [UUID], at now: Date, in tx: borrowing Transaction) throws -> Set<UUID> {
        var finishing: Set<UUID> = []
        for places in try Directory.moves(of: pupils, during: DayRange(from: SchoolZone.moscow.day(of: now) - 1, until: nil), in: tx) {
            for left in places.finishing where try places.day >= Directory.zone(of: left.place.schoolID, in: tx).day(of: now) {
                finishing.insert(places.pupilID)
            }
        }
        return finishing
    }

    /// The assignment by which a block that the holder has made himself stays his own in the card's next version.
    private static let keepingOwnBlock: SQL = "blocked_by_holder_in = case when blocked_by_holder_in = version then version + 1 end"

    /// Restores the ended cards whose numbers are still free, and returns their IDs.
    private static func giveBack(_ cards: [UUID], at now: Date, in tx: borrowing Transaction) throws -> [UUID] {
        var back: [UUID] = []
        for card in try Card.these(cards, in: tx) {
            if try isStillHis(card, at: now, in: tx) {
                let changed = try tx.execute(
                    """
                    update card set status = left_as, left_as = null, version = version + 1, changed_at = now(), \(keepingOwnBlock)
                    where id = \(card.id) and left_as is not null
                    """)
                if changed == 1 { back.append(card.id) }
            } else {
                try tx.execute("update card set left_as = null where id = \(card.id)")
            }
        }
        return back
    }

    /// Whether nobody else has got an ended card. A temporary one must also be with its holder still, and within its days.
    private static func isStillHis(_ card: Card, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        guard try Card.alike(card.number, in: tx).isEmpty else { return false }
        guard card.kind == .temporary else {
            return try SpareCard.alike(card.number, in: tx) == nil && !hasLeftWithAnother(card, in: tx)
        }
        guard let spare = try SpareCard.held(by: card.personID, in: tx).first(where: { $0.cardID == card.id }) else { return false }
        let today = try Directory.zone(of: spare.schoolID, in: tx).day(of: now)
        return today <= card.validUntil ?? today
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
                and kind <> 'temporary' and given_at > (select own.given_at from card own where own.id = \(card.id))
            """, as: Card.self
        ).contains { $0.number.matches(card.number) }
    }
}
