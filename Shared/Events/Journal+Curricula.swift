public import Foundation
public import Kernel

/// How a pupil takes a subject that he does not take with his class (HM-7).
public enum StudyWay: String, DescribedEnum {
    /// He takes it in a course, whose marks count as the subject's.
    case inGroup
    /// He takes it in a group of one.
    case individually
    /// He does not take it.
    case notStudied
}

/// The days on which some pupils of a class take a subject apart from that class, or not at all.
public struct OwnSubject: Codable, Sendable, Hashable {
    public let pupilIDs: [UUID]
    /// The class in which the pupils are on these days.
    public let classID: UUID
    public let subject: String
    public let way: StudyWay
    /// The course in which they take the subject; nil if they do not take it.
    public let groupID: UUID?
    public let first: Day
    /// The last day, which is included.
    public let last: Day

    public init(pupilIDs: [UUID], classID: UUID, subject: String, way: StudyWay, groupID: UUID? = nil, first: Day, last: Day) {
        self.pupilIDs = pupilIDs
        self.classID = classID
        self.subject = subject
        self.way = way
        self.groupID = groupID
        self.first = first
        self.last = last
    }

    public func holds(on day: Day) -> Bool { first <= day && day <= last }
}
