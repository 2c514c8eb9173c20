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
            closing = words.tr("If you did not enter it, do nothing: no more letters will come.")
        case .addressChanged:
            subject = words.tr("Another address was entered for your account")
            let new = letter.about.map {
                words.tr("The new address is %@. It counts as soon as it is confirmed there; until then letters come here.", $0)
            }
            paragraphs = [new ?? words.tr("Your address was removed from your school account. Letters will not come here any more.")]
            (fact, button) = (nil, words.tr("Look at the profile"))
            closing = words.tr("If it was not you, change your password and tell the curator of the school.")
        case .recoverAccess:
            subject = words.tr("A new password for your school account")
            paragraphs = [
                words.tr("Somebody, probably you, has asked for the way to a new password."),
                until.map { words.tr("The link is good once, until %@.", $0) },
            ].compactMap(\.self)
            (fact, button) = (letter.about.map { words.tr("Your login: %@", $0) }, words.tr("Choose a new password"))
            closing = words.tr("If it was not you, do nothing: your password stays as it is.")
        case .accessChanged where letter.about.flatMap(AccessReset.init) != nil:
            subject = words.tr("Your sign-in settings were changed")
            let what =
                letter.about == AccessReset.password.rawValue
                ? words.tr("The curator or the operator has reset your password.")
                : words.tr("The curator or the operator has reset your second step of signing in.")
            paragraphs = [what, words.tr("All your sessions were ended. Your profile says who did it and when.")]
            (fact, button) = (nil, nil)
            closing = words.tr("If you did not ask for it, tell the director or the operator of the system at once.")
        case .accessChanged:
            subject = words.tr("Your sign-in settings were changed")
            paragraphs = [words.tr("Your password or the second step of signing in was changed, and other sessions were ended.")]
            (fact, button) = (nil, words.tr("Look at the profile"))
            closing = words.tr("If it was not you, tell the curator of the school at once.")
        }
    }
}
