public import Foundation
public import Kernel

/// Who asks for the file of whom: somebody for his own, or a parent for that of his child.
public struct KeptReading: Sendable {
    /// About whom the file is.
    public let person: UUID
    public let viewer: Viewer
    /// The date in the school's zone: grants end.
    public let day: Day

    public init(of person: UUID, by viewer: Viewer, on day: Day) {
        self.person = person
        self.viewer = viewer
        self.day = day
    }

    public var isOwn: Bool { viewer.personID == person }

    /// A pupil asks for his own: what is for his parents alone stays away (D-10).
    public var isByPupil: Bool { isOwn && viewer.isPupil }
}
