public import Foundation
public import Kernel

/// A class that a pupil has left, with his days in it.
public struct PastClass: Codable, Sendable, Hashable {
    public let schoolID: UUID
    public let classID: UUID
    /// The first day; nil when he was there before the school's records began.
    public let from: Day?
    /// The last day.
    public let until: Day

    public init(schoolID: UUID, classID: UUID, from: Day? = nil, until: Day) {
        self.schoolID = schoolID
        self.classID = classID
        self.from = from
        self.until = until
    }
}
