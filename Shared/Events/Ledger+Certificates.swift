public import Foundation
public import Kernel

/// What a child's newest certificate of supplementary education can pay, and whether it shrinks (SE-02, SE-03).
public struct CertificateChanged: VersionedEvent {
    public static let name = "ledger.certificate.changed.v1"

    public let personID: UUID
    /// Grows with every change of this child's certificates; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let year: Int
    /// The face value for the whole year, as the municipality has set it.
    public let nominal: Money
    /// When a certified programme was chosen: from then on it shrinks no more.
    public let chosenOn: Day?
    /// False when the municipality has given out all the money of the year (SE-05).
    public let isUsable: Bool
    public let ended: Bool

    public init(
        personID: UUID, version: Int64, schoolID: UUID, year: Int, nominal: Money, chosenOn: Day? = nil, isUsable: Bool, ended: Bool = false
    ) {
        self.personID = personID
        self.version = version
        self.schoolID = schoolID
        self.year = year
        self.nominal = nominal
        self.chosenOn = chosenOn
        self.isUsable = isUsable
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    /// What is left of a year's nominal in one of its months (D-06): the share of the months to come, this one included, rounded down to
    /// kopecks.
    public static func left(of nominal: Money, in month: Int) -> Money { Money(kopecks: nominal.kopecks * Int64(13 - month) / 12) }

    public static var example: CertificateChanged {
        CertificateChanged(
            personID: Example.child, version: 1, schoolID: Example.school, year: 2026, nominal: Money(kopecks: 1_200_000),
            chosenOn: Example.day, isUsable: true, ended: false)
    }
}
