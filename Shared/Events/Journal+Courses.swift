public import Foundation
public import Kernel

/// The state of a pupil’s sign-up for a course.
public enum CourseState: String, DescribedEnum {
    /// The pupil has a place, if the course opens.
    case signedUp
    /// The course is full: the pupil waits for a place.
    case waiting
    /// A place is free and waits for the pupil's answer.
    case offered
    /// The pupil has withdrawn, or has not answered in time.
    case declined
    /// The course has opened, and the pupil attends it.
    case admitted
    case notOpened
}

/// A pupil has signed up for a course, or the sign-up has changed state. Only the pupil is notified.
public struct CourseSignUpChanged: VersionedEvent {
    public static let name = "journal.course-sign-up.changed.v1"

    public let signUpID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    /// What the course is called.
    public let title: String
    public let state: CourseState
    /// The deadline for accepting an offered place; nil in any other state.
    public let answerBy: Date?
    public let at: Date
    /// The day of the change, in the school's time zone.
    public let day: Day
    /// True when the pupil has withdrawn; the other fields then say what was last known.
    public let ended: Bool

    public init(
        signUpID: UUID, version: Int64, personID: UUID, schoolID: UUID, title: String, state: CourseState, answerBy: Date? = nil, at: Date,
        day: Day, ended: Bool = false
    ) {
        self.signUpID = signUpID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.title = title
        self.state = state
        self.answerBy = answerBy
        self.at = at
        self.day = day
        self.ended = ended
    }

    public var aggregate: UUID { signUpID }

    public static var example: CourseSignUpChanged {
        CourseSignUpChanged(
            signUpID: Example.signUp, version: 2, personID: Example.child, schoolID: Example.school, title: "Робототехника",
            state: .offered, answerBy: Example.later, at: Example.moment, day: Example.day, ended: false)
    }
}
