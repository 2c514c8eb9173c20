public import Foundation
public import Kernel

/// Where one pupil's work for a task that is to be handed in stands. It carries no text, file, comment or mark (HW-8).
public struct SubmissionChanged: VersionedEvent {
    public static let name = "journal.submission.changed.v1"

    public enum Stage: String, DescribedEnum {
        case notHandedIn, handedIn, returned, accepted
    }

    /// One for a task and a pupil.
    public let submissionID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public var version: Int64
    public let taskID: UUID
    public let personID: UUID
    public let schoolID: UUID
    public let subject: String
    /// The day on which the work is due; nil while the timetable has no next lesson.
    public let due: Day?
    public let stage: Stage
    /// When the teacher returned it; nil in any other stage. The family is told once for each such moment.
    public let returnedAt: Date?
    /// The teachers for whose review it waits; empty in any other stage than `handedIn`.
    public let reviewerIDs: [UUID]
    /// True when nobody has anything to do about it, for example after the task was withdrawn or its period has closed.
    public var ended: Bool

    public init(
        submissionID: UUID, version: Int64, taskID: UUID, personID: UUID, schoolID: UUID, subject: String, due: Day?, stage: Stage,
        returnedAt: Date? = nil, reviewerIDs: [UUID] = [], ended: Bool = false
    ) {
        self.submissionID = submissionID
        self.version = version
        self.taskID = taskID
        self.personID = personID
        self.schoolID = schoolID
        self.subject = subject
        self.due = due
        self.stage = stage
        self.returnedAt = returnedAt
        self.reviewerIDs = reviewerIDs
        self.ended = ended
    }

    public var aggregate: UUID { submissionID }

    public static var example: SubmissionChanged {
        SubmissionChanged(
            submissionID: .derived(from: Example.homework, "submission"), version: 3, taskID: Example.homework, personID: Example.child,
            schoolID: Example.school, subject: "Алгебра", due: Example.day, stage: .returned, returnedAt: Example.moment,
            reviewerIDs: [.derived(from: Example.school, "teacher")])
    }
}
