import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension AccessReset {
    /// E-mails the person that their access was reset.
    ///
    /// The message holds no secret, so it also goes to an unconfirmed address from the school's lists.
    func tell(_ personID: UUID, now: Date, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let found = try transaction.first(
            """
            select c.email, c.language, concat_ws(' ', p.given_name, p.patronymic) from contact c join person p on p.id = c.person_id
            where p.id = \(personID) and c.email is not null and (c.email_confirmed or c.email_from_school)
            """, as: String.self, String.self, String.self)
        guard let (email, language, greeting) = found else { return }
        let letter = SendAccessLetter(
            letterID: UUID.v7(at: now), personID: personID, kind: .accessChanged, email: email, language: language, greeting: greeting,
            about: rawValue, expiresAt: now.addingTimeInterval(3 * 86_400))
        try outbox.publish(letter, in: transaction)
    }
}
