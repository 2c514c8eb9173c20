public import Foundation
public import Kernel

/// A child has a certificate of entitlement (AC-08), by which Canteen plans his meals. Its amounts stay in Ledger.
public struct SubsidyChanged: VersionedEvent {
    public static let name = "ledger.subsidy.changed.v1"

    public let subsidyID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    /// What it is for, as the family reads it.
    public let title: String
    public let validFrom: Day
    /// The last day.
    public let validUntil: Day
    /// True when staff ended it before its term.
    public let ended: Bool

    public init(
        subsidyID: UUID, version: Int64, personID: UUID, schoolID: UUID, title: String, validFrom: Day, validUntil: Day, ended: Bool = false
    ) {
        self.subsidyID = subsidyID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.title = title
        self.validFrom = validFrom
        self.validUntil = validUntil
        self.ended = ended
    }

    public var aggregate: UUID { subsidyID }

    public static var example: SubsidyChanged {
        SubsidyChanged(
            subsidyID: Example.subsidy, version: 1, personID: Example.child, schoolID: Example.school, title: "Питание детей с ОВЗ",
            validFrom: Example.day, validUntil: Example.lastDay, ended: false)
    }
}
