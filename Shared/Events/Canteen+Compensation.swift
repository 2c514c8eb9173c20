public import Foundation
public import Kernel

/// What a closed month's list of compensation at home gives one child's family (SM-10). Ledger records its payment.
public struct CompensationChanged: VersionedEvent {
    public static let name = "canteen.compensation.changed.v1"

    /// It does not follow from `personID`, so it does not lead from the list's name to the child's account.
    public let compensationID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let personID: UUID
    /// The first day of the list's month.
    public let month: Day
    /// What is to be paid, after corrections and with an earlier overpayment withheld.
    public let amount: Money
    /// What the month's own days come to with all later corrections, on whichever list those stand; it may be below zero.
    /// A child's sums add up to all that the family is owed for closed months. None from an older Canteen.
    public let owed: Money?
    /// True when nothing is due any more: the month was opened again by a restore.
    public let ended: Bool

    public init(
        compensationID: UUID, version: Int64, schoolID: UUID, personID: UUID, month: Day, amount: Money,
        ended: Bool = false, owed: Money? = nil
    ) {
        self.compensationID = compensationID
        self.version = version
        self.schoolID = schoolID
        self.personID = personID
        self.month = month
        self.amount = amount
        self.owed = owed
        self.ended = ended
    }

    public var aggregate: UUID { compensationID }

    public static var example: CompensationChanged {
        CompensationChanged(
            compensationID: Example.mealEntitlement, version: 1, schoolID: Example.school, personID: Example.child,
            month: Example.day - (Example.day.day - 1), amount: Money(kopecks: 235_256), owed: Money(kopecks: 184_844))
    }
}
