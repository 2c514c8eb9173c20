import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Gives a card to somebody of a row, or takes one back.
struct CardRowForm: Sendable {
    static let person: Input<UUID> = Input.identifier("person")
    static let card: Input<UUID> = Input.identifier("card")

    let database: Database
    let outbox: Outbox

    func give(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let inputs: CardForm.Fields = CardForm.inputs
        let (number, written) = try reader.read(inputs.number)
        func refusal(_ words: String) -> FieldErrors { FieldErrors(inputs.number.line, words) }
        do {
            let address: String = try await database.transaction { [outbox] tx in
                try CardHands.wait(in: tx)
                let row = try CardRow(for: visit, in: tx)
                let id: UUID? = reader[Self.person]
                guard let holder = row.people.first(where: { $0.id == id }) else { throw Problem.notFound }
                // A second card that was touched before the page showed the next name is meant for that one.
                guard holder.hasNone || holder.cards.contains(where: { $0.number.matches(number) }) else {
                    let words: String = visit.tr("%@ has a card already. This one was not given.", holder.name)
                    throw FieldErrors(inputs.number.line, words)
                }
                try AssignCard(person: holder.id, number: number, written: written, kind: .serviceCard)
                    .run(in: tx, outbox: outbox)
                return row.address(from: holder.id, given: holder.id)
            }
            return .seeOther(address)
        } catch AssignCard.Refused.hasLeft {
            throw Problem.notFound
        } catch AssignCard.Refused.belongsToSomebodyElse {
            throw refusal(visit.tr("This card is somebody else's, or a reader could not tell the two apart."))
        } catch AssignCard.Refused.isTemporary {
            throw refusal(visit.tr("This is one of the school's temporary cards. Take another."))
        }
    }

    /// Ends a card, so that its number is free again, and leads back to its holder.
    func takeBack(_ visit: Visit) async throws -> Answer {
        guard let card: UUID = try await visit.formReader()[Self.card] else { throw Problem.badRequest }
        let address: String = try await database.transaction { [outbox] tx in
            let row = try CardRow(for: visit, in: tx)
            let holder: UUID? = try Card.person(of: card, in: tx)
            guard row.people.contains(where: { $0.id == holder }) else { throw Problem.notFound }
            try ChangeCard(card: card, status: .ended).run(in: tx, outbox: outbox)
            return row.address(from: holder)
        }
        return .seeOther(address)
    }
}
