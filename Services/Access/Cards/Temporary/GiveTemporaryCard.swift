import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Lends a temporary card for some days to someone who has forgotten, lost or broken their own.
///
/// It has all the rights of the own card (D-11), which is suspended meanwhile.
struct GiveTemporaryCard {
    /// For how many days a temporary card may be given.
    static let maximumDays = 60

    enum Refused: Error, Equatable {
        /// Somebody else holds the card, or the school no longer has it.
        case isAway
        /// The person has left the school.
        case hasLeft
    }

    let person: UUID
    let school: UUID
    let spare: UUID
    let until: Day
    let today: Day

    /// Returns the temporary card that the person now holds. If they already had one, only its last day changes.
    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> SpareCard {
        try CardHands.wait(in: transaction)
        guard try WhenPupilsLeave.gone(among: [person], in: transaction).isEmpty else { throw Refused.hasLeft }
        if let own = try SpareCard.held(by: person, in: transaction).first(where: \.isOpen), let card = own.cardID {
            if own.validUntil != until {
                try transaction.execute(
                    "update card set valid_until = \(until), version = version + 1, changed_at = now() where id = \(card)")
                try outbox.publish(try Card.events(of: [card], in: transaction), in: transaction)
            }
            return try SpareCard.spare(own.id, in: transaction) ?? own
        }
        guard let known = try SpareCard.spare(spare, in: transaction), known.schoolID == school,
            known.personID == nil || known.personID == person
        else { throw Refused.isAway }
        let card = UUID.v7()
        try transaction.execute(
            """
            insert into card (id, person_id, number, written, value, mask, low16, kind, status, valid_until)
            select \(card)::uuid, \(person)::uuid, number, written, value, mask, low16, 'temporary', 'active', \(until)::date
            from spare_card where id = \(spare)
            """)
        try transaction.execute(
            "update spare_card set person_id = \(person), card_id = \(card), given_on = \(today) where id = \(spare)")
        try outbox.publish(try Card.events(of: [card], in: transaction), in: transaction)
        try CardHands.settle([person], in: transaction, outbox: outbox)
        return try SpareCard.spare(spare, in: transaction) ?? known
    }
}
