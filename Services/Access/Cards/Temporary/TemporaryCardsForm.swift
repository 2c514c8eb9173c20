import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The school adds a temporary card, takes one back or writes it off.
struct TemporaryCardsForm {
    static let number = CardNumberInput(.tr("Card number"), hint: .tr("Hold one card after the other to the reader, or type the number."))

    let database: Database
    let outbox: Outbox

    func add(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let card = try await visit.formReader().read(Self.number)
        let add = AddSpareCard(school: school, number: card.number, written: card.written)
        do {
            let label = try await database.transaction { try add.run(in: $0) }
            return .seeOther(Routes.address("/access/schools/{school}/temporary-cards", school, query: ["label": label]))
        } catch AddSpareCard.Refused.isKnown {
            throw FieldErrors(Self.number.line, visit.tr("This card is one of the temporary ones already."))
        } catch AddSpareCard.Refused.belongsToSomebody {
            throw FieldErrors(Self.number.line, visit.tr("This card belongs to somebody: take it back first."))
        }
    }

    /// Takes a temporary card back, or writes it off as lost.
    func takeBack(_ visit: Visit, isLost: Bool) async throws -> Answer {
        let id = try visit.uuid("spare")
        let outbox = outbox
        let school = try await database.transaction { tx in
            guard let school = try SpareCard.school(of: id, in: tx) else { throw Problem.notFound }
            try TakeBackSpareCard(spare: id, isLost: isLost).run(in: tx, outbox: outbox)
            return school
        }
        return .seeOther(Routes.address("/access/schools/{school}/temporary-cards", school))
    }
}
