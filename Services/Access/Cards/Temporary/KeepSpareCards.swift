import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Adds a card to a school's stock of temporary cards.
struct AddSpareCard {
    enum Refused: Error, Equatable {
        case belongsToSomebody
        /// The card is already a temporary one.
        case isKnown
    }

    let school: UUID
    let number: CardNumber
    let written: String

    /// Adds the card and returns the label to write on it.
    func run(in transaction: borrowing Transaction) throws -> Int {
        try CardHands.wait(in: transaction)
        guard try SpareCard.alike(number, in: transaction) == nil else { throw Refused.isKnown }
        guard try Card.alike(number, in: transaction).isEmpty else { throw Refused.belongsToSomebody }
        // What stands on one that was lost is not written on another.
        let label =
            try transaction.first("select coalesce(max(label), 0) + 1 from spare_card where school_id = \(school)", as: Int.self) ?? 1
        try transaction.execute(
            """
            insert into spare_card (id, school_id, label, number, written, value, mask, low16)
            values (\(UUID.v7()), \(school), \(label), \(number.text), \(written), \(Int64(bitPattern: number.value)),
                \(Int64(bitPattern: number.mask)), \(number.low16))
            """)
        return label
    }
}

/// Takes a temporary card back, or writes it off as lost or broken.
struct TakeBackSpareCard {
    let spare: UUID
    /// Whether the card is written off.
    var isLost = false

    func run(in transaction: borrowing Transaction, outbox: Outbox) throws {
        try CardHands.wait(in: transaction)
        guard let known = try SpareCard.spare(spare, in: transaction) else { return }
        if let card = known.cardID {
            try ChangeCard(card: card, status: .ended).run(in: transaction, outbox: outbox)
            // Its day may have been over before it came back.
            try SpareCard.layBack(card: card, in: transaction)
        }
        if isLost { try transaction.execute("update spare_card set ended = true where id = \(spare)") }
    }
}
