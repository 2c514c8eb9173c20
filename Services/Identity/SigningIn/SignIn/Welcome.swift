import Foundation
import Postgres
import Web

/// The pages that a new user sees once. For a parent, the last of them is Notifier's screen with the questions about e-mails.
///
/// A page of Identity always comes first, so that registration ends on a working page while Notifier is down, and Notifier has
/// time to learn the new rights. A Notifier without that screen shows its whole page about e-mails at the same address.
struct Welcome: Sendable {
    /// Where the user goes afterwards.
    let next: String

    private var questions: String {
        Routes.address("/notifier/letters", query: ["first": 1, "to": next == "/" ? nil : ReturnPath(next)])
    }

    /// The way of a parent who was not asked for consents by the registration form.
    var throughConsents: String { Routes.address("/identity/family/consents", query: ["to": ReturnPath(questions)]) }

    /// Returns the first page after a sign-in, and records that the user has been led there.
    func begin(for person: SignedInPerson, in transaction: borrowing Transaction) throws -> String {
        let isParent: Bool = !person.children.isEmpty
        // ID-14: after registration the first thing seen is what is to be confirmed; every section is open all the same.
        if try transaction.execute("update login set confirms_data = false where person_id = \(person.id) and confirms_data") == 1 {
            return Routes.address("/identity/profile/confirmation", query: ["to": ReturnPath(isParent ? questions : next)])
        }
        guard isParent else { return next }
        // A parent without a login has come through Gosuslugi, and has never seen the registration form.
        let changed: Int = try transaction.execute(
            """
            update person p set is_welcomed = true
            where p.id = \(person.id) and not p.is_welcomed and not exists (select from login l where l.person_id = p.id)
            """)
        return changed == 1 ? throughConsents : next
    }
}
