public import Foundation
public import Kernel

/// A change of a pupil's place that is ordered for a later day. It gives nobody a right before that day.
public struct ComingMove: Codable, Sendable, Hashable {
    /// The first day in the new class, or the first day away.
    public let day: Day
    /// The school of the new class, or the school that the pupil leaves.
    public let schoolID: UUID
    /// The new class; nil when the pupil leaves.
    public let classID: UUID?

    public init(day: Day, schoolID: UUID, classID: UUID? = nil) {
        self.day = day
        self.schoolID = schoolID
        self.classID = classID
    }
}

/// A day that a pupil began in one class before an order of that day moved him. That school knows him until the day ends.
public struct BegunDay: Codable, Sendable, Hashable {
    public let day: Day
    public let schoolID: UUID
    public let classID: UUID

    public init(day: Day, schoolID: UUID, classID: UUID) {
        self.day = day
        self.schoolID = schoolID
        self.classID = classID
    }
}
