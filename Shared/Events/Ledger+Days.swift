public import Foundation
public import Kernel

/// The total booked to a school's meal supplier on a day, by which a consumer of the charges can detect a missing one.
public struct DayBooked: VersionedEvent {
    public static let name = "ledger.day.booked.v1"

    /// Identifies the pair of school and day.
    public let bookID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let day: Day
    /// The number of charges, without reversed ones.
    public let count: Int
    public let amount: Money
    /// The moment up to which charges were counted: the end of the day, or a moment of today.
    public let until: Date
    /// The day's cash sales that were booked by then, less the undone ones; they are no part of `amount`.
    public let cash: Money?
    public let ended: Bool

    public init(
        bookID: UUID, version: Int64, schoolID: UUID, day: Day, count: Int, amount: Money, until: Date,
        cash: Money? = nil, ended: Bool = false
    ) {
        self.bookID = bookID
        self.version = version
        self.schoolID = schoolID
        self.day = day
        self.count = count
        self.amount = amount
        self.until = until
        self.cash = cash
        self.ended = ended
    }

    public var aggregate: UUID { bookID }

    public static var example: DayBooked {
        DayBooked(
            bookID: Example.book, version: 2, schoolID: Example.school, day: Example.day, count: 412, amount: Money(kopecks: 4_305_400),
            until: Example.moment, cash: Money(kopecks: 124_000), ended: false)
    }
}

/// One movement behind the sum of a day: a charge, or one that was taken back.
public struct BookedCharge: Codable, Sendable, Equatable {
    /// The movement's id, which stays the same when it is published again.
    public let movementID: UUID
    public let chargeID: UUID
    public let saleID: UUID
    public let personID: UUID
    /// The amount; negative for a reversed charge.
    public let amount: Money
    public let what: String
    /// The day of the purchase; for an offline sale the till's day, which may be long before the booking.
    public let soldOn: Day
    public let at: Date

    public init(movementID: UUID, chargeID: UUID, saleID: UUID, personID: UUID, amount: Money, what: String, soldOn: Day, at: Date) {
        self.movementID = movementID
        self.chargeID = chargeID
        self.saleID = saleID
        self.personID = personID
        self.amount = amount
        self.what = what
        self.soldOn = soldOn
        self.at = at
    }
}

/// A batch of the movements behind `DayBooked`, by which a consumer with another total finds the differing charge.
///
/// Movements are never changed, so these may come twice and in any order.
public struct ChargesBooked: Event {
    public static let name = "ledger.charges.booked.v1"

    /// Identifies the pair of school and day.
    public let bookID: UUID
    public let schoolID: UUID
    public let day: Day
    /// The movements, a few hundred at most.
    public let charges: [BookedCharge]

    public init(bookID: UUID, schoolID: UUID, day: Day, charges: [BookedCharge]) {
        self.bookID = bookID
        self.schoolID = schoolID
        self.day = day
        self.charges = charges
    }

    public var aggregate: UUID { bookID }

    public static var example: ChargesBooked {
        ChargesBooked(
            bookID: Example.book, schoolID: Example.school, day: Example.day,
            charges: [
                BookedCharge(
                    movementID: Example.charge, chargeID: Example.charge, saleID: Example.sale, personID: Example.child,
                    amount: Money(kopecks: 10_450), what: "Обед № 2", soldOn: Example.day, at: Example.moment)
            ])
    }
}
