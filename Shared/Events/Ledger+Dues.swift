public import Foundation
public import Kernel

/// A trip, a month or a lesson that could not be charged and waits for money.
public struct UnpaidDue: Codable, Sendable, Equatable {
    /// As in ``ServiceDeclined`` and ``ServiceCharged``.
    public let dueID: UUID
    public let serviceID: UUID
    public let tripPlaceID: UUID?
    /// What the statement will call it.
    public let what: String
    public let amount: Money
    /// The first day of what it pays for.
    public let day: Day
    /// The last day on which it is owed; nil for trips and contracts, which are owed until they are paid.
    public let owedUntil: Day?
    /// Whether it is charged as soon as the account has its whole sum. A single lesson is charged only by its teacher.
    public let isAutomatic: Bool

    public init(
        dueID: UUID, serviceID: UUID, tripPlaceID: UUID? = nil, what: String, amount: Money, day: Day, owedUntil: Day? = nil,
        isAutomatic: Bool = true
    ) {
        self.dueID = dueID
        self.serviceID = serviceID
        self.tripPlaceID = tripPlaceID
        self.what = what
        self.amount = amount
        self.day = day
        self.owedUntil = owedUntil
        self.isAutomatic = isAutomatic
    }

    public func isOwed(on today: Day) -> Bool { today <= owedUntil ?? today }
}

/// All that waits for money on a child's account. A balance below zero is not among it: ``AccountChanged`` has that.
public struct UnpaidDuesChanged: VersionedEvent {
    public static let name = "ledger.unpaid-dues.changed.v1"

    public let personID: UUID
    /// Grows with every change of the list; only a higher one applies.
    public let version: Int64
    /// In the order in which they are charged. It is empty once everything is paid or cancelled.
    public let dues: [UnpaidDue]
    public let ended: Bool

    public init(personID: UUID, version: Int64, dues: [UnpaidDue], ended: Bool = false) {
        self.personID = personID
        self.version = version
        self.dues = dues
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: UnpaidDuesChanged {
        let due = UnpaidDue(
            dueID: Example.serviceDue, serviceID: Example.paidService, tripPlaceID: Example.subscription,
            what: "Экскурсия в планетарий", amount: Money(kopecks: 150_000), day: Example.day, owedUntil: Example.day + 10)
        return UnpaidDuesChanged(personID: Example.child, version: 3, dues: [due])
    }
}
