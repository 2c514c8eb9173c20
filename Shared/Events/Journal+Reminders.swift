import Foundation
import Kernel

/// A teacher is reminded of what his gradebooks lack in a period.
///
/// The counts are updated as he fills the gaps, and the reminder ends when none is left.
public struct GradebookReminderChanged: VersionedEvent {
    public static let name = "journal.gradebook-reminder.changed.v1"

    public let reminderID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let teacherID: UUID
    /// The day on which the teacher was reminded, in the school's time zone.
    public let remindedOn: Day
    /// The last day on which the reminder is shown.
    public let lastDay: Day
    public let lessonsWithoutTopic: Int
    public let lessonsWithoutHomework: Int
    /// How many pupils have too few marks; a pupil counts once in each subject.
    public let pupilsWithFewMarks: Int
    public let missingPeriodMarks: Int
    /// True when the work is done or the period is closed.
    public let ended: Bool

    public init(
        reminderID: UUID, version: Int64, schoolID: UUID, teacherID: UUID, remindedOn: Day, lastDay: Day, lessonsWithoutTopic: Int = 0,
        lessonsWithoutHomework: Int = 0, pupilsWithFewMarks: Int = 0, missingPeriodMarks: Int = 0, ended: Bool = false
    ) {
        self.reminderID = reminderID
        self.version = version
        self.schoolID = schoolID
        self.teacherID = teacherID
        self.remindedOn = remindedOn
        self.lastDay = lastDay
        self.lessonsWithoutTopic = lessonsWithoutTopic
        self.lessonsWithoutHomework = lessonsWithoutHomework
        self.pupilsWithFewMarks = pupilsWithFewMarks
        self.missingPeriodMarks = missingPeriodMarks
        self.ended = ended
    }

    public var aggregate: UUID { reminderID }

    public static var example: GradebookReminderChanged {
        GradebookReminderChanged(
            reminderID: .derived(from: Example.teacher, "gradebook reminder"), version: 2, schoolID: Example.school,
            teacherID: Example.teacher, remindedOn: Example.day, lastDay: Example.lastDay, lessonsWithoutTopic: 3,
            lessonsWithoutHomework: 1, pupilsWithFewMarks: 2, missingPeriodMarks: 28)
    }
}
