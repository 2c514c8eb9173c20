public import Foundation
public import Kernel

// What the other services tell Ledger's register of certificates.

/// What the keeper of a register does about a child's certificate.
public enum CertificateAction: String, DescribedEnum {
    /// Gives a number to a child who has none. A child who has one keeps it.
    case issue
    /// The documents are checked (CE-3). Issues the certificate where there is none, and answers a waiting request.
    case activate
    /// Says no to the waiting request.
    case decline
    /// Decides which number is the child's, and closes the disagreement. The state stays, but a certificate is issued where there is none.
    case settle
}

/// The keeper of a register decides about a child's certificate. The answer is in the next `CertificateAccountChanged`.
public struct RegisterCertificate: Command {
    public static let name = "ledger.certificate.register.v1"

    /// A command that comes again under the same identifier changes nothing.
    public let commandID: UUID
    public let personID: UUID
    /// The register for which the keeper acts. Ledger refuses unless it is the child's.
    public let registerID: UUID
    public let action: CertificateAction
    /// Ten digits, or one of the child's stored numbers. Without it the child keeps his own, and Ledger makes one if he has none.
    /// `settle` also makes one if his own is another child's too.
    public let number: String?
    /// The day before the child is eighteen. Without it the stored one stays.
    public let lastDay: Day?
    /// Why a request is declined; the family reads it.
    public let reason: String?
    /// The register keeper who decided.
    public let by: UUID

    public init(
        commandID: UUID, personID: UUID, registerID: UUID, action: CertificateAction, number: String? = nil, lastDay: Day? = nil,
        reason: String? = nil, by: UUID
    ) {
        self.commandID = commandID
        self.personID = personID
        self.registerID = registerID
        self.action = action
        self.number = number
        self.lastDay = lastDay
        self.reason = reason
        self.by = by
    }

    public var aggregate: UUID { personID }
    public var expiresAt: Date? { nil }

    /// The last day of the certificate of a child born on a day (CE-2). One born on 29 February is eighteen on 1 March.
    public static func lastDay(born: Day) -> Day {
        Day(year: born.year + 18, month: born.month, day: born.day).map { $0 - 1 }
            ?? Day(year: born.year + 18, month: 2, day: 28) ?? Day.range.upperBound
    }

    public static var example: RegisterCertificate {
        RegisterCertificate(
            commandID: Example.request, personID: Example.child, registerID: Example.school, action: .activate, number: "4702118635",
            lastDay: Example.lastDay, reason: "Нет свидетельства о рождении", by: Example.accountant)
    }
}

/// A family has typed the number of a child's certificate: a request to the keeper (CE-3).
public struct CertificateTyped: VersionedEvent {
    public static let name = "journal.certificate.typed.v1"

    public let personID: UUID
    /// Grows with every request about this child.
    public let version: Int64
    public let number: String
    /// True for a number from the time when typing it activated a certificate; that one stays active and is no request.
    public let wasActivated: Bool
    /// The day before the child is eighteen, by what the family typed. It counts only with `wasActivated`.
    public let lastDay: Day?
    /// When the number was typed. Only the latest request is pending, and one published again is not reopened.
    public let at: Date
    public let ended: Bool

    public init(personID: UUID, version: Int64, number: String, wasActivated: Bool, lastDay: Day? = nil, at: Date, ended: Bool = false) {
        self.personID = personID
        self.version = version
        self.number = number
        self.wasActivated = wasActivated
        self.lastDay = lastDay
        self.at = at
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: CertificateTyped {
        CertificateTyped(
            personID: Example.child, version: 1, number: "4702118653", wasActivated: false, lastDay: Example.lastDay, at: Example.moment)
    }
}

/// The number that Identity made for a child's printed statement before there was a register.
public struct CertificatePrinted: VersionedEvent {
    public static let name = "identity.certificate.printed.v1"

    public let personID: UUID
    /// The version of the state; a printed number never changes.
    public let version: Int64
    public let number: String
    public let ended: Bool

    public init(personID: UUID, version: Int64 = 1, number: String, ended: Bool = false) {
        self.personID = personID
        self.version = version
        self.number = number
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: CertificatePrinted { CertificatePrinted(personID: Example.child, number: "9051273340") }
}
