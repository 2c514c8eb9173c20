import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

extension AccessLetters {
    /// Warnings go like letters about access: before all others, and nobody can unsubscribe.
    func take(warnings: [SendWarningLetter], in tx: borrowing Transaction) throws {
        let zones = try Directory.zones(of: warnings.map(\.personID), in: tx)
        let letters = warnings.map { warning in
            let language = Language(rawValue: warning.language) ?? .russian
            let words = Words(catalogue: pages.catalogue, language: language, zone: zones[warning.personID] ?? zone)
            let content = AccessLetterContent(warning: warning, words)
            return QueuedLetter(
                id: warning.letterID, personID: warning.personID, kind: .access, email: warning.email, subject: content.subject,
                text: pages.render(content, template: "access/text", language: language) ?? "",
                html: pages.render(content, template: "access/html", language: language) ?? "", name: "access.\(warning.letterID.text)",
                expiresAt: warning.expiresAt)
        }
        try LetterQueue.add(letters, at: Date(), in: tx)
    }
}

extension AccessLetterContent {
    fileprivate init(warning: SendWarningLetter, _ words: Words) {
        greeting = warning.greeting
        link = warning.link
        brand = words.tr("Zvonok")
        fact = warning.about.isEmpty ? nil : warning.about
        let when = words.format.moment(warning.at, now: .distantPast)
        switch warning.kind {
        case .newBrowser:
            subject = words.tr("A sign-in from a new browser")
            paragraphs = [words.tr("Somebody signed in to your account from a new browser: %@.", when)]
            button = words.tr("View your profile")
            closing = words.tr("If it was not you, change your password and tell the curator, who manages sign-ins at the school.")
        case .bankDetails:
            subject = words.tr("Bank details were changed")
            paragraphs = [words.tr("Bank details were changed at your school: %@. The log says which, and by whom.", when)]
            button = words.tr("Open the log of changes")
            closing = words.tr("If you did not expect it, stop payments and talk to the accountant.")
        }
    }
}
