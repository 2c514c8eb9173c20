import Foundation
import Kernel

/// A teacher asks the deputy head to allow a control work against a norm, takes the request back, or gets the answer (JR-12).
public struct ControlWorkRequestChanged: VersionedEvent {
    public static let name = "journal.control-work-request.changed.v1"

    public let requestID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let classID: UUID
    /// The group that is to write the work; nil for the whole class.
    public let groupID: UUID?
    /// The teacher who asks.
    public let teacherID: UUID
    public let subject: String
    /// The day of the lesson.
    public let day: Day
    /// The answer; nil while the request waits.
    public let isAllowed: Bool?
    /// The school's day of the answer; nil while the request waits.
    public let answeredOn: Day?
    /// True when it was taken back; the other fields then say what was last known.
    public let ended: Bool

    public init(
        requestID: UUID, version: Int64, schoolID: UUID, classID: UUID, groupID: UUID? = nil, teacherID: UUID, subject: String, day: Day,
        isAllowed: Bool? = nil, answeredOn: Day? = nil, ended: Bool = false
    ) {
        self.requestID = requestID
        self.version = version
        self.schoolID = schoolID
        self.classID = classID
        self.groupID = groupID
        self.teacherID = teacherID
        self.subject = subject
        self.day = day
        self.isAllowed = isAllowed
        self.answeredOn = answeredOn
        self.ended = ended
    }

    public var aggregate: UUID { requestID }

    public static var example: ControlWorkRequestChanged {
        ControlWorkRequestChanged(
            requestID: .derived(from: Example.lesson, "control work request"), version: 2, schoolID: Example.school,
            classID: Example.schoolClass, groupID: Example.group, teacherID: Example.teacher, subject: "Алгебра", day: Example.day,
            isAllowed: true, answeredOn: Example.day)
    }
}
