import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A missing consent that stops a guardian's e-mails, with the URL of the page where it can be given.
struct MissingConsent: Encodable, Sendable {
    let text: String
    let href: String
    /// Whose consent it is: a child's name, or «you».
    let person: String
    /// Whether the user may give the consent; false with delegated access, and `href` then leads to the e-mail page.
    var mayDecide = true
    /// False for the reader's own consent.
    var isOfChild: Bool = false
}

extension MissingConsent {
    /// Where all of them are given at once.
    private static let page = "/identity/family/consents"

    /// The reader's own consent first, then those for his children.
    static func all(for visit: Visit, in tx: borrowing Transaction) throws -> [MissingConsent] {
        let reader = visit.viewer.personID
        let children = visit.viewer.children
        let consents = try LetterConsents(of: visit.viewer, in: tx)
        var all: [MissingConsent] = []
        if let own = consents.state(of: reader), own != .given {
            let text =
                own == .open
                ? "You have not consented to data processing yet, so we cannot e-mail you."
                : "You have withdrawn your consent to data processing, so we cannot e-mail you."
            all.append(MissingConsent(text: visit.tr(text), href: page, person: visit.tr("you")))
        }
        let stopped = children.filter { consents.stop(lettersAbout: $0.id, to: reader) }
        guard !stopped.isEmpty else { return all }
        let own = try tx.rows("select child_id from \(Directory.representatives) r where guardian_id = \(reader)", as: UUID.self)
        for child in stopped {
            let text = visit.tr("%@ is left out of e-mails until there is consent to data processing.", child.name)
            let mayDecide = own.contains(child.id)
            let href = mayDecide ? page : "/notifier/letters"
            let advice = mayDecide ? "" : " " + visit.tr("A parent must give it.")
            all.append(MissingConsent(text: text + advice, href: href, person: child.name, mayDecide: mayDecide, isOfChild: true))
        }
        return all
    }
}
