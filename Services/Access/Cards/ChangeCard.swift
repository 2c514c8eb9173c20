import Events
import Foundation
import Messaging
import Postgres

/// Changes a card's status when it is lost, found again, or given back.
struct ChangeCard {
    let card: UUID
    let status: CardStatus
    /// Whether the family or the pupil asks for the change. They cannot change a card that the school has blocked.
    var isByFamily = false
    /// The pupil who asks for it; nil for an adult. He cannot undo a block that is not his own.
    var pupil: UUID?

    /// Applies the change and returns the card as it is now; nil when there is no such card.
    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Card? {
        try CardHands.wait(in: transaction)
        guard let card = try Card.card(card, in: transaction) else { return nil }
        // A temporary card that was lost ends for whoever had it; it is away until somebody brings it.
        let wanted = card.kind == .temporary && status == .blocked ? .ended : status
        guard card.status != .ended, !(isByFamily && card.isBlockedBySchool) else { return card }
        if pupil != nil, card.status == .blocked {
            let isOwnBlock: Bool = try !Card.blockedByHolder(among: [card], in: transaction).isEmpty
            guard isOwnBlock, wanted != .blocked else { return card }
        }
        let ownBlock: SQL = pupil == card.personID && wanted == .blocked ? "version + 1" : "null"
        // Also when the school blocks what was lost: from then on it is the school's to open.
        try transaction.execute(
            """
            update card set is_lost = \(isByFamily && wanted == .blocked), blocked_by_holder_in = \(ownBlock)
            where id = \(card.id)
            """)
        guard card.status != wanted else {
            if wanted == .blocked, card.isLost, !isByFamily {
                try transaction.execute("update card set version = version + 1 where id = \(card.id)")
                try outbox.publish(try Card.events(of: [card.id], in: transaction), in: transaction)
            }
            return try Card.card(card.id, in: transaction)
        }
        try transaction.execute(
            """
            update card set status = \(wanted.rawValue), version = version + 1, changed_at = now()
            where id = \(card.id)
            """)
        if status == .ended { try SpareCard.layBack(card: card.id, in: transaction) }
        try outbox.publish(try Card.events(of: [card.id], in: transaction), in: transaction)
        try CardHands.settle([card.personID], in: transaction, outbox: outbox)
        return try Card.card(card.id, in: transaction)
    }
}
