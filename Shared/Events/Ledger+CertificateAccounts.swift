public import Foundation
public import Kernel

/// The state of a child's certificate (CE-2, CE-3).
public enum CertificateState: String, DescribedEnum {
    /// The child has no certificate. A family's request may be pending.
    case notIssued = "none"
    /// It has its number, and the child's documents are not checked yet.
    case issued
    /// Organisations can enrol the child, until the certificate's last day.
    case active
}

/// Where a certificate's number came from.
public enum CertificateSource: String, DescribedEnum {
    /// Staff entered it with a nominal.
    case ledger
    /// A family activated the certificate with it, before numbers were checked.
    case journal
    /// It was printed on a statement.
    case identity
    /// The number is in a family's pending request.
    case request
}

/// A number that one source gives for a child's certificate.
public struct CertificateClaim: Codable, Sendable, Equatable {
    public let source: CertificateSource
    public let number: String

    public init(source: CertificateSource, number: String) {
        self.source = source
        self.number = number
    }
}

/// A family's request to activate a certificate, which waits for the keeper of the register.
public struct CertificateRequest: Codable, Sendable, Equatable {
    /// The certificate's number as the family typed it.
    public let number: String
    public let day: Day

    public init(number: String, day: Day) {
        self.number = number
        self.day = day
    }
}

/// The register keeper's refusal of a family's last request.
public struct CertificateDecline: Codable, Sendable, Equatable {
    /// In the keeper's words.
    public let reason: String
    public let day: Day

    public init(reason: String, day: Day) {
        self.reason = reason
        self.day = day
    }
}

/// A certificate's own figures for a financial year; those common to all children are in the register's terms.
public struct CertificateYear: Codable, Sendable, Equatable {
    public let year: Int
    /// The face value for the whole year, if staff entered one for this child; it overrides that of the terms.
    public let nominal: Money?
    /// How many programmes the budget pays, where staff has entered it for this child.
    public let programmes: Int?
    /// When a certified programme was chosen: from then on the nominal shrinks no more (SE-03).
    public let chosenOn: Day?
    /// The certificate's balance at the year's first reservation (CE-7).
    public let frozen: Money?
    /// The money reserved for the coming months of contracts.
    public let reserved: Money
    public let paid: Money

    public init(
        year: Int, nominal: Money? = nil, programmes: Int? = nil, chosenOn: Day? = nil, frozen: Money? = nil, reserved: Money = .zero,
        paid: Money = .zero
    ) {
        self.year = year
        self.nominal = nominal
        self.programmes = programmes
        self.chosenOn = chosenOn
        self.frozen = frozen
        self.reserved = reserved
        self.paid = paid
    }
}

/// Why a command of the keeper was not carried out.
public enum CertificateRefusal: String, DescribedEnum {
    /// The child's school belongs to another register.
    case otherRegister
    /// Another child has this number.
    case numberTaken
    /// The number is neither ten digits nor one that the child has had.
    case badNumber
    /// The child has another number, which only `settle` changes.
    case hasOtherNumber
    /// The certificate's last day has passed.
    case tooOld
    /// No request waits.
    case noRequest
}

/// What came of a `RegisterCertificate`.
public struct CertificateAnswer: Codable, Sendable, Equatable {
    public let commandID: UUID
    /// Nil when it was carried out.
    public let refusal: CertificateRefusal?

    public init(commandID: UUID, refusal: CertificateRefusal? = nil) {
        self.commandID = commandID
        self.refusal = refusal
    }
}

/// A child's one certificate of supplementary education: its number and state, what waits for the keeper, and its money by year.
public struct CertificateAccountChanged: VersionedEvent {
    public static let name = "ledger.certificate-account.changed.v1"

    public let personID: UUID
    /// Grows with every change of this child's certificate; only a higher one applies.
    public let version: Int64
    /// The municipality of the child's school, or the school where it has none.
    public let registerID: UUID
    /// Nil until it is issued. Ten digits, unless staff entered another text before there was a register.
    public let number: String?
    public let state: CertificateState
    /// The day before the child is eighteen; nil where nobody has given it.
    public let lastDay: Day?
    /// When staff activated it; nil for one that was active before there was a register.
    public let activatedOn: Day?
    public let request: CertificateRequest?
    /// The refusal of the last request, until the next request or the activation.
    public let declined: CertificateDecline?
    /// The stored numbers of the child while they disagree and the keeper has not decided; else empty.
    public let claims: [CertificateClaim]
    /// Whether another child has the same number.
    public let isNumberShared: Bool
    /// The figures by year, oldest first. A year without figures of the child's own is left out.
    public let years: [CertificateYear]
    /// The result of the last command about this child.
    public let answer: CertificateAnswer?
    /// True when the child's personal data has been erased.
    public let ended: Bool

    public init(
        personID: UUID, version: Int64, registerID: UUID, number: String? = nil, state: CertificateState, lastDay: Day? = nil,
        activatedOn: Day? = nil, request: CertificateRequest? = nil, declined: CertificateDecline? = nil, claims: [CertificateClaim] = [],
        isNumberShared: Bool = false, years: [CertificateYear] = [], answer: CertificateAnswer? = nil, ended: Bool = false
    ) {
        self.personID = personID
        self.version = version
        self.registerID = registerID
        self.number = number
        self.state = state
        self.lastDay = lastDay
        self.activatedOn = activatedOn
        self.request = request
        self.declined = declined
        self.claims = claims
        self.isNumberShared = isNumberShared
        self.years = years
        self.answer = answer
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    /// Whether the child is eighteen on a day (CE-2).
    public func hasExpired(on day: Day) -> Bool { lastDay.map { $0 < day } ?? false }

    /// Whether an organisation can enrol the child on a day (SE-01).
    public func isActive(on day: Day) -> Bool { state == .active && !ended && !hasExpired(on: day) }

    /// Returns the certificate's balance for a year, as of a day.
    ///
    /// - Parameter terms: the terms of the certificate's register, if it has any.
    public func balance(of year: Int, on day: Day, terms: CertificateTermsChanged?) -> CertificateBalance {
        let isValid = state != .notIssued && !ended && !hasExpired(on: day) && year <= (lastDay?.year ?? year)
        return CertificateBalance(
            own: years.first { $0.year == year } ?? CertificateYear(year: year), terms: terms?.terms(of: year), isValid: isValid, on: day)
    }

    public static var example: CertificateAccountChanged {
        CertificateAccountChanged(
            personID: Example.child, version: 3, registerID: Example.school, number: "4702118635", state: .active, lastDay: Example.lastDay,
            activatedOn: Example.day, request: CertificateRequest(number: "4702118653", day: Example.day),
            declined: CertificateDecline(reason: "Нет свидетельства о рождении", day: Example.day),
            claims: [CertificateClaim(source: .ledger, number: "4702118635"), CertificateClaim(source: .identity, number: "9051273340")],
            years: [
                CertificateYear(
                    year: 2026, nominal: Money(kopecks: 1_000_000), programmes: 2, chosenOn: Example.day, frozen: Money(kopecks: 166_666),
                    reserved: Money(kopecks: 83_788), paid: Money(kopecks: 81_969))
            ], answer: CertificateAnswer(commandID: Example.request, refusal: .numberTaken))
    }
}
