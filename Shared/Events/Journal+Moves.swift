public import Foundation
public import Kernel

/// A lesson that is held at another hour, or on another day, than the timetable says.
public struct LessonMove: Codable, Sendable, Equatable {
    /// When a lesson is.
    public struct Hour: Codable, Sendable, Equatable {
        public let day: Day
        public let number: Int
        /// Nil where the school has no bell for this number.
        public let endsAt: TimeOfDay?

        public init(day: Day, number: Int, endsAt: TimeOfDay?) {
            self.day = day
            self.number = number
            self.endsAt = endsAt
        }
    }

    /// The lesson as the timetable knows it: the same wherever it is moved, and when it is cancelled.
    public let lessonID: UUID
    public let subject: String
    /// The group that has the lesson; nil for the whole class.
    public let groupID: UUID?
    /// The lesson's original time in the timetable.
    public let from: Hour
    public let to: Hour

    public init(lessonID: UUID, subject: String, groupID: UUID? = nil, from: Hour, to: Hour) {
        self.lessonID = lessonID
        self.subject = subject
        self.groupID = groupID
        self.from = from
        self.to = to
    }

    static var example: LessonMove {
        LessonMove(
            lessonID: Example.lesson, subject: "Алгебра", groupID: Example.group,
            from: Hour(day: Example.day + 1, number: 3, endsAt: Example.lessonEnd),
            to: Hour(day: Example.day, number: 3, endsAt: Example.lessonEnd))
    }
}
