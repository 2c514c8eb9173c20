import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A letter that warns members of staff, each at his confirmed address.
struct StaffWarning: Sendable {
    let kind: WarningKind
    /// The deduplication key: a person gets one e-mail per occasion.
    let occasion: String
    let about: String
    let link: String
    let at: Date

    func send(to people: [UUID], _ letters: AccessLetters, in transaction: borrowing Transaction) throws {
        let readers = try transaction.rows(
            """
            select p.id, concat_ws(' ', p.given_name, p.patronymic), c.email, c.language
            from person p join contact c on c.person_id = p.id
            where p.id = any(\(people)) and not p.ended and c.email_confirmed and c.email is not null
            """, as: UUID.self, String.self, String.self, String.self)
        for (id, greeting, email, language) in readers {
            let letter = SendWarningLetter(
                letterID: .derived(from: id, occasion), personID: id, kind: kind, email: email, language: language, greeting: greeting,
                about: about, link: letters.publicAddress + link, at: at)
            try letters.outbox.publish(letter, in: transaction)
        }
    }
}
