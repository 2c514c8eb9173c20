public import Foundation
import Kernel

/// Somebody has entered or changed the bank details on a school's payment orders: the supplier's, or its own as the payer.
/// With `isShop`, he has changed the acquirer's shop that takes families' payments.
public struct SupplyAccountChanged: Event {
    public static let name = "ledger.supply-account.changed.v1"

    public let changeID: UUID
    public let schoolID: UUID
    /// True for the supplier's details, false for the school's own as the payer.
    public let isSupplier: Bool
    /// The last four digits of the account from now on.
    public let accountEnding: String
    public let changedBy: UUID
    public let at: Date
    /// True when it is the shop: then the digits are the last of the shop's number.
    public let isShop: Bool?

    public init(
        changeID: UUID, schoolID: UUID, isSupplier: Bool, accountEnding: String, changedBy: UUID, at: Date,
        isShop: Bool? = nil
    ) {
        self.isShop = isShop
        self.changeID = changeID
        self.schoolID = schoolID
        self.isSupplier = isSupplier
        self.accountEnding = accountEnding
        self.changedBy = changedBy
        self.at = at
    }

    public var aggregate: UUID { schoolID }

    public static var example: SupplyAccountChanged {
        SupplyAccountChanged(
            changeID: Example.digest, schoolID: Example.school, isSupplier: true, accountEnding: "0001", changedBy: Example.teacher,
            at: Example.moment, isShop: false)
    }
}

/// What a member of staff is warned of; Notifier has the words.
public enum WarningKind: String, DescribedEnum {
    /// The person's account was signed in to from a new browser.
    case newBrowser
    /// Bank details of the school that the person directs were changed.
    case bankDetails
}

/// Warn a member of staff by letter. Each identifier is one letter, however often the command arrives.
public struct SendWarningLetter: Command {
    public static let name = "notifier.warning-letter.send.v1"

    public let letterID: UUID
    public let personID: UUID
    public let kind: WarningKind
    public let email: String
    /// “ru” or “en”.
    public let language: String
    /// The name by which the letter addresses the person.
    public let greeting: String
    /// The browser with its network address, or the school's name.
    public let about: String
    /// The page that tells more.
    public let link: String
    /// When it happened.
    public let at: Date

    public init(
        letterID: UUID, personID: UUID, kind: WarningKind, email: String, language: String, greeting: String, about: String, link: String,
        at: Date
    ) {
        self.letterID = letterID
        self.personID = personID
        self.kind = kind
        self.email = email
        self.language = language
        self.greeting = greeting
        self.about = about
        self.link = link
        self.at = at
    }

    public var aggregate: UUID { personID }
    /// A warning is worth sending for a week.
    public var expiresAt: Date? { at.addingTimeInterval(7 * 86_400) }

    public static var example: SendWarningLetter {
        SendWarningLetter(
            letterID: Example.digest, personID: Example.teacher, kind: .newBrowser, email: "orlov@example.org", language: "ru",
            greeting: "Глеб Ильич", about: "Firefox, Linux, 192.0.2.7", link: "https://school.example/identity/profile", at: Example.moment)
    }
}
