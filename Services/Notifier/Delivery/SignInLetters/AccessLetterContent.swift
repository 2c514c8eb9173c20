import Events
import Foundation
import Web

/// What a letter about access says, for both of its forms.
struct AccessLetterContent: Sendable {
    let subject: String
    let greeting: String
    let paragraphs: [String]
    let fact: String?
    let button: String?
    let link: String?
    let closing: String
    let brand: String

    init(_ letter: SendAccessLetter, _ words: Words) {
        greeting = letter.greeting
        link = letter.link
        brand = words.tr("Zvonok")
        let until = letter.expiresAt.map { words.format.moment($0, now: .distantPast) }
        switch letter.kind {
        case .confirmAddress:
            subject = words.tr("Confirm your e-mail address")
            paragraphs = [
                words.tr(
                    "This address was entered for your school account. Confirm it to get e-mails and to reset a forgotten password."
                )
            ]
            (fact, button) = (nil, words.tr("Confirm the address"))
            closing = words.tr("If this is not your account, do not confirm the address.")
        case .addressChanged:
            subject = words.tr("Another address was entered for your account")
            let new = letter.about.map {
                words.tr("The new address is %@. Until it is confirmed, we will keep writing to this one.", $0)
            }
            paragraphs = [new ?? words.tr("Your address was removed from your school account. E-mails will not come here any more.")]
            (fact, button) = (nil, words.tr("View your profile"))
            closing = words.tr("If it was not you, change your password and tell the curator, who manages sign-ins at the school.")
        case .recoverAccess:
            subject = words.tr("A new password for your school account")
            paragraphs = [
                words.tr("Somebody, probably you, asked to reset your password."),
                until.map { words.tr("The link works once, until %@.", $0) },
            ].compactMap(\.self)
            (fact, button) = (letter.about.map { words.tr("Your login: %@", $0) }, words.tr("Choose a new password"))
            closing = words.tr("If it was not you, do nothing: your password stays as it is.")
        case .accessChanged where letter.about.flatMap(AccessReset.init) != nil:
            subject = words.tr("Your sign-in settings were changed")
            let what =
                letter.about == AccessReset.password.rawValue
                ? words.tr("The school or the site's operator has reset your password.")
                : words.tr("The school or the site's operator has reset your two-step verification.")
            paragraphs = [what, words.tr("You were signed out everywhere. Your profile shows who did it and when.")]
            (fact, button) = (nil, nil)
            closing = words.tr("If you did not ask for it, tell the director or the operator of the system at once.")
        case .accessChanged:
            subject = words.tr("Your sign-in settings were changed")
            paragraphs = [words.tr("Your password or two-step verification was changed. Your other devices were signed out.")]
            (fact, button) = (nil, words.tr("View your profile"))
            closing = words.tr("If it was not you, at once tell the curator, who manages sign-ins at the school.")
        }
    }
}
