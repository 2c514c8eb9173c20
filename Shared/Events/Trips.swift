public import Foundation
public import Kernel

/// One pupil's place on a trip or at an event, as his parents' answer and the teacher have left it (PO-1, PO-3).
///
/// It is first published when a parent agrees. Ledger charges for it, Journal excuses the missed lessons, Canteen
/// cancels the meals and Access lets the pupil out.
public struct TripPlaceChanged: VersionedEvent {
    public static let name = "notifier.trip-place.changed.v1"

    /// One for a trip and a pupil, however often the answer changes.
    public let placeID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let tripID: UUID
    /// The school that makes the trip. The pupil may have left it since.
    public let schoolID: UUID
    public let personID: UUID
    public let title: String
    /// Where the trip goes.
    public let destination: String
    /// The first day.
    public let from: Day
    /// The last day, included; the same for a single day.
    public let until: Day
    /// When it begins on the first day, by the school's clock.
    public let leavesAt: TimeOfDay
    /// When it ends on the last day.
    public let returnsAt: TimeOfDay
    /// What the family owes for the place in all, whatever was charged before. It is zero when the trip is free or
    /// cancelled, asks again, or the yes was withdrawn in time; after a late withdrawal the price stays owed.
    public let owed: Money
    /// Whether the pupil's ordered meals of these days are cancelled while he goes.
    public let cancelsMeals: Bool
    /// The member of staff who made the trip.
    public let leaderID: UUID
    /// The parent who last answered, or the member of staff who entered a paper answer.
    public let answeredBy: UUID?
    public let at: Date
    /// True while the pupil does not go. A later version may say that he goes again.
    public let ended: Bool

    public init(
        placeID: UUID, version: Int64, tripID: UUID, schoolID: UUID, personID: UUID, title: String,
        destination: String, from: Day, until: Day, leavesAt: TimeOfDay, returnsAt: TimeOfDay, owed: Money,
        cancelsMeals: Bool, leaderID: UUID, answeredBy: UUID? = nil, at: Date, ended: Bool = false
    ) {
        self.placeID = placeID
        self.version = version
        self.tripID = tripID
        self.schoolID = schoolID
        self.personID = personID
        self.title = title
        self.destination = destination
        self.from = from
        self.until = until
        self.leavesAt = leavesAt
        self.returnsAt = returnsAt
        self.owed = owed
        self.cancelsMeals = cancelsMeals
        self.leaderID = leaderID
        self.answeredBy = answeredBy
        self.at = at
        self.ended = ended
    }

    public var aggregate: UUID { placeID }

    public static var example: TripPlaceChanged {
        TripPlaceChanged(
            placeID: Example.tripPlace, version: 2, tripID: Example.trip, schoolID: Example.school,
            personID: Example.child, title: "Экскурсия в планетарий", destination: "Планетарий", from: Example.day,
            until: Example.day, leavesAt: Example.lessonStart, returnsAt: Example.lessonStart.adding(minutes: 240),
            owed: Money(kopecks: 45_000), cancelsMeals: true, leaderID: Example.teacher, answeredBy: Example.guardian,
            at: Example.moment)
    }
}

/// How much of a place on a trip is paid. Payment stands apart from consent (PO-2).
public struct TripPaymentChanged: VersionedEvent {
    public static let name = "ledger.trip-payment.changed.v1"

    public let placeID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    /// What was charged, less what was returned.
    public let paid: Money
    /// What the account could not pay yet. It is charged when the money comes.
    public let unpaid: Money
    public let at: Date

    public init(placeID: UUID, version: Int64, personID: UUID, paid: Money, unpaid: Money, at: Date) {
        self.placeID = placeID
        self.version = version
        self.personID = personID
        self.paid = paid
        self.unpaid = unpaid
        self.at = at
    }

    public var ended: Bool { false }

    public var aggregate: UUID { placeID }

    public static var example: TripPaymentChanged {
        TripPaymentChanged(
            placeID: Example.tripPlace, version: 1, personID: Example.child, paid: Money(kopecks: 45_000),
            unpaid: Money(kopecks: 0), at: Example.moment)
    }
}
