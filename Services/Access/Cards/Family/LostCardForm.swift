import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A family, or the pupil himself, says that a card was lost or found.
struct LostCardForm {
    let database: Database
    let outbox: Outbox

    func say(_ status: CardStatus, _ visit: Visit) async throws -> Answer {
        let card = try visit.uuid("card")
        let outbox = outbox
        let pupil: UUID? = visit.viewer.isPupil ? visit.viewer.personID : nil
        let change = ChangeCard(card: card, status: status, isByFamily: true, pupil: pupil)
        let changed = try await database.transaction { try change.run(in: $0, outbox: outbox) }
        guard let changed else { throw Problem.notFound }
        if changed.isBlockedBySchool { return .seeOther("/access/security?done=school") }
        if status == .active, changed.status == .blocked { return .seeOther("/access/security?done=parent") }
        let done = status == .blocked ? "blocked" : changed.status == .active ? "opened" : "later"
        return .seeOther(Routes.address("/access/security", query: ["done": done]))
    }
}
