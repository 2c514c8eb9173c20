public import Foundation
public import Kernel

/// The state of a contract's funding by a certificate.
public enum FundingState: String, DescribedEnum {
    /// The certificate's part is set aside and is paid month by month; it stays so after the last month.
    case reserved
    /// The parents' part is above what they agreed to; nothing is reserved until they say yes (CE-7).
    case needsConsent
    case refused
    /// Withdrawn or terminated: what the contract no longer needs has gone back (CE-10).
    case ended
}

/// Why a certificate pays nothing for a contract.
public enum FundingRefusal: String, DescribedEnum {
    /// The child has no active certificate on the contract's first day.
    case notActive
    /// Nobody has set the certificate's nominal for the contract's year.
    case noNominal
    /// The certificate's part would exceed the year's cap (CE-13).
    case cap
    /// None of the contract's days lies within its group's dates.
    case noDays
}

/// One month of a contract, less the money that has been returned.
public struct FundedMonth: Codable, Sendable, Equatable {
    /// The first day of the calendar month.
    public let month: Day
    public let certificate: Money
    public let parents: Money
    /// Whether its day has come, and the certificate's sum has moved from the reserve to the organisation (CE-9).
    public let isPaid: Bool

    public init(month: Day, certificate: Money, parents: Money, isPaid: Bool) {
        self.month = month
        self.certificate = certificate
        self.parents = parents
        self.isPaid = isPaid
    }
}

/// Ledger's answer to `FundingRequested`, and every later movement of that contract's money.
public struct FundingChanged: VersionedEvent {
    public static let name = "ledger.funding.changed.v1"

    public let contractID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The version of the request that it answers.
    public let requestVersion: Int64
    public let personID: UUID
    public let organisationID: UUID
    /// What the programme is called.
    public let programme: String
    public let state: FundingState
    /// Why funding was refused; nil in any other state.
    public let refusal: FundingRefusal?
    /// The financial year that pays.
    public let year: Int
    public let price: Money
    public let normativeCost: Money
    /// The certificate's part as reserved, or as it would be with the parents' consent; later returns are not deducted.
    public let certificatePart: Money
    /// The part taken from the child's account, without deducting later returns.
    ///
    /// Zero for an inherited contract, whatever the certificate leaves of its price.
    public let parentsPart: Money
    /// The months that are funded, or would be with the parents' consent.
    public let months: [FundedMonth]
    /// The money returned to the certificate.
    public let returned: Money
    /// The contract ran before certificates paid.
    public let isInherited: Bool
    /// True in the state `ended`.
    public let ended: Bool

    public init(
        contractID: UUID, version: Int64, requestVersion: Int64, personID: UUID, organisationID: UUID, programme: String,
        state: FundingState,
        refusal: FundingRefusal? = nil, year: Int, price: Money, normativeCost: Money, certificatePart: Money, parentsPart: Money,
        months: [FundedMonth] = [], returned: Money = .zero, isInherited: Bool = false
    ) {
        self.contractID = contractID
        self.version = version
        self.requestVersion = requestVersion
        self.personID = personID
        self.organisationID = organisationID
        self.programme = programme
        self.state = state
        self.refusal = refusal
        self.year = year
        self.price = price
        self.normativeCost = normativeCost
        self.certificatePart = certificatePart
        self.parentsPart = parentsPart
        self.months = months
        self.returned = returned
        self.isInherited = isInherited
        self.ended = state == .ended
    }

    public var aggregate: UUID { contractID }

    public static var example: FundingChanged {
        FundingChanged(
            contractID: Example.enrolment, version: 1, requestVersion: 1, personID: Example.child, organisationID: Example.school,
            programme: "Робототехника", state: .refused, refusal: .cap, year: 2026, price: Money(kopecks: 122_637),
            normativeCost: Money(kopecks: 98_109), certificatePart: Money(kopecks: 98_109), parentsPart: Money(kopecks: 24_528),
            months: [
                FundedMonth(month: Example.day + 11, certificate: Money(kopecks: 98_109), parents: Money(kopecks: 24_528), isPaid: false)
            ])
    }
}
