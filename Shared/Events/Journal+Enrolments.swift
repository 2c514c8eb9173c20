public import Foundation
public import Kernel

/// What has become of a child's place at an organisation of supplementary education.
public enum EnrolmentState: String, DescribedEnum {
    /// The child has a place.
    case enrolled
    /// Study goes on in the next financial year, unless the family objects.
    case prolonged
    /// The organisation has refused the application.
    case rejected
    /// The organisation has ended the contract.
    case terminated
    /// The family has given up the place.
    case left
}

/// An organisation of supplementary education has decided about a child's place, or the family has given it up.
public struct EnrolmentChanged: VersionedEvent {
    public static let name = "journal.enrolment.changed.v1"

    /// The contract's id; for a refused application, the application's.
    public let enrolmentID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    /// The organisation: a school as Identity knows it.
    public let schoolID: UUID
    /// What the programme is called.
    public let programme: String
    public let state: EnrolmentState
    /// Whether the child's certificate pays for it.
    public let isCertified: Bool
    /// The first day of study.
    public let from: Day
    /// The last day of study.
    public let until: Day
    /// The last day on which the family can refuse a prolongation.
    public let objectionUntil: Day?
    public let at: Date
    /// The day of the change, in the organisation's time zone.
    public let day: Day
    /// True when there is no place any more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        enrolmentID: UUID, version: Int64, personID: UUID, schoolID: UUID, programme: String, state: EnrolmentState, isCertified: Bool,
        from: Day, until: Day, objectionUntil: Day? = nil, at: Date, day: Day, ended: Bool = false
    ) {
        self.enrolmentID = enrolmentID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.programme = programme
        self.state = state
        self.isCertified = isCertified
        self.from = from
        self.until = until
        self.objectionUntil = objectionUntil
        self.at = at
        self.day = day
        self.ended = ended
    }

    public var aggregate: UUID { enrolmentID }

    public static var example: EnrolmentChanged {
        EnrolmentChanged(
            enrolmentID: Example.enrolment, version: 1, personID: Example.child, schoolID: Example.school, programme: "Робототехника",
            state: .prolonged, isCertified: true, from: Example.day, until: Example.lastDay, objectionUntil: Example.day,
            at: Example.moment, day: Example.day, ended: false)
    }
}
