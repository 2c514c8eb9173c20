import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Someone of the school gives a card to a person, or a list of cards does.
struct AssignCard {
    let person: UUID
    let number: CardNumber
    /// The number as it was typed or stands in a list: the form in which people know the card.
    var written: String?
    let kind: Carrier
    /// Whether a card that was blocked opens again by it: a list says whose a card is, not that it was found.
    var opensAgain = true
    /// Whether a card that the person has already keeps its kind, as it does by a list without that column.
    var keepsKind: Bool = false

    /// Why a card was not given.
    enum Refused: Error, Equatable {
        /// The number is another person's, or cannot be told from another person's at a 26-bit reader.
        case belongsToSomebodyElse
        /// It is one of the school's temporary cards.
        case isTemporary(UUID)
        /// The person has left the school.
        case hasLeft
    }

    /// What came of it.
    enum Outcome: Equatable, Sendable {
        case assigned(UUID)
        /// The person has this very card already.
        case unchanged(UUID)
    }

    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        try CardHands.wait(in: transaction)
        guard try WhenPupilsLeave.gone(among: [person], in: transaction).isEmpty else { throw Refused.hasLeft }
        if let spare = try SpareCard.alike(number, in: transaction) { throw Refused.isTemporary(spare) }
        let alike = try Card.alike(number, in: transaction)
        if let own = alike.first(where: { $0.personID == person }) {
            // A longer form of the same number tells more cards apart: keep the longest.
            let isLonger = number.mask.nonzeroBitCount > own.number.mask.nonzeroBitCount
            let opens = opensAgain && own.status != .active
            guard isLonger || opens else { return .unchanged(own.id) }
            try save(
                own.id, isLonger ? number : own.number, opens ? .active : own.status, kind: keepsKind ? own.kind : kind,
                version: own.version + 1, in: transaction, outbox: outbox)
            return .assigned(own.id)
        }
        guard alike.isEmpty else { throw Refused.belongsToSomebodyElse }
        let id = UUID.v7()
        try save(id, number, .active, kind: kind, version: 1, in: transaction, outbox: outbox)
        return .assigned(id)
    }

    private func save(
        _ id: UUID, _ number: CardNumber, _ status: CardStatus, kind: Carrier, version: Int64, in transaction: borrowing Transaction,
        outbox: Outbox
    ) throws {
        try transaction.execute(
            """
            insert into card (id, person_id, number, written, value, mask, low16, kind, status, version)
            values (\(id), \(person), \(number.text), \(written), \(Int64(bitPattern: number.value)),
                \(Int64(bitPattern: number.mask)), \(number.low16), \(kind.rawValue), \(status.rawValue), \(version))
            on conflict (id) do update set number = excluded.number, written = coalesce(excluded.written, card.written),
                value = excluded.value, mask = excluded.mask, kind = excluded.kind, status = excluded.status,
                version = excluded.version, changed_at = now()
            """)
        try outbox.publish(try Card.events(of: [id], in: transaction), in: transaction)
        try CardHands.settle([person], in: transaction, outbox: outbox)
    }
}
