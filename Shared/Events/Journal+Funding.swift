public import Foundation
public import Kernel

/// A share of one month that the organisation did not deliver (CE-10).
public struct UndeliveredShare: Codable, Sendable, Equatable {
    /// Any day of the month.
    public let month: Day
    /// 0 to 100.
    public let percent: Int

    public init(month: Day, percent: Int) {
        self.month = month
        self.percent = percent
    }
}

/// A contract asks for the money of a child's certificate in one financial year. Ledger answers every version with `FundingChanged`.
///
/// Until the money is reserved each higher version is decided anew, also after a refusal. From then on the price and the split stand, and only
/// `endsOn`, `ended` and `undelivered` count. What has gone back is not taken again: an end cannot be put off, nor a share lowered.
public struct FundingRequested: VersionedEvent {
    public static let name = "journal.funding.requested.v1"

    public let contractID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    /// The organisation that teaches, which Identity stores as a school.
    public let organisationID: UUID
    /// What the programme is called.
    public let programme: String
    /// The programme's direction of study, which selects the municipality's rate: `technical`.
    public let direction: String
    /// The price of the programme, from the group's first day to its last.
    public let wholePrice: Money
    /// The hours of the whole programme.
    public let hours: Int
    public let groupFrom: Day
    public let groupUntil: Day
    /// The contract's first day.
    public let from: Day
    /// The contract's last day as it was made, within the year of `from`; a termination is in `endsOn`.
    public let until: Day
    /// The day of the confirmation, by which the nominal is frozen (CE-7).
    public let confirmedOn: Day
    /// Who agreed to the parents' part.
    public let guardianID: UUID?
    /// The most that the family has agreed to pay.
    public let agreedParentsPart: Money
    /// Set for a contract that ran before certificates paid: the first day that is paid for. Such a contract is never refused, and its
    /// parents' part is not taken from the child's account.
    public let chargedFrom: Day?
    /// The certificate's part as Ledger last reported it reserved. A Ledger restored from before that reserves the same again and refuses nothing.
    public let reservedBefore: Money?
    /// The last day of study of a terminated contract.
    ///
    /// The money for months that begin after it is returned, also when they have been paid.
    public let endsOn: Day?
    public let undelivered: [UndeliveredShare]
    /// True when the contract is withdrawn: it never took effect, and all its money is returned.
    public let ended: Bool

    public init(
        contractID: UUID, version: Int64, personID: UUID, organisationID: UUID, programme: String, direction: String, wholePrice: Money,
        hours: Int, groupFrom: Day, groupUntil: Day, from: Day, until: Day, confirmedOn: Day, guardianID: UUID? = nil,
        agreedParentsPart: Money,
        chargedFrom: Day? = nil, reservedBefore: Money? = nil, endsOn: Day? = nil, undelivered: [UndeliveredShare] = [],
        isWithdrawn: Bool = false
    ) {
        self.contractID = contractID
        self.version = version
        self.personID = personID
        self.organisationID = organisationID
        self.programme = programme
        self.direction = direction
        self.wholePrice = wholePrice
        self.hours = hours
        self.groupFrom = groupFrom
        self.groupUntil = groupUntil
        self.from = from
        self.until = until
        self.confirmedOn = confirmedOn
        self.guardianID = guardianID
        self.agreedParentsPart = agreedParentsPart
        self.chargedFrom = chargedFrom
        self.reservedBefore = reservedBefore
        self.endsOn = endsOn
        self.undelivered = undelivered
        self.ended = isWithdrawn
    }

    public var aggregate: UUID { contractID }
    public var isWithdrawn: Bool { ended }
    public var isInherited: Bool { chargedFrom != nil }

    /// Returns the contract's price at a rate, split between the certificate's free balance and the parents.
    ///
    /// Of an inherited contract only the days from `chargedFrom` count.
    public func price(rate: Money?, freeBalance: Money) -> ContractPrice {
        ContractPrice(
            wholePrice: wholePrice, hours: hours, rate: rate, groupFrom: groupFrom, groupUntil: groupUntil,
            from: max(from, chargedFrom ?? from),
            until: until, freeBalance: freeBalance)
    }

    public static var example: FundingRequested {
        FundingRequested(
            contractID: Example.enrolment, version: 2, personID: Example.child, organisationID: Example.school, programme: "Робототехника",
            direction: "technical", wholePrice: Money(kopecks: 1_080_000), hours: 72, groupFrom: Example.day - 80,
            groupUntil: Example.lastDay,
            from: Example.day - 80, until: Example.day + 41, confirmedOn: Example.day - 80, guardianID: Example.guardian,
            agreedParentsPart: Money(kopecks: 149_304), chargedFrom: Example.day - 80, reservedBefore: Money(kopecks: 333_333),
            endsOn: Example.day + 10, undelivered: [UndeliveredShare(month: Example.day - 19, percent: 25)])
    }
}
