public import Foundation
public import Kernel

/// A request to export personal data: a person's own, or a child's by his parent.
public struct KeptReading: Sendable {
    /// The person whose data is exported.
    public let person: UUID
    public let viewer: Viewer
    /// Today in the school's zone, to check that delegated access has not expired.
    public let day: Day

    public init(of person: UUID, by viewer: Viewer, on day: Day) {
        self.person = person
        self.viewer = viewer
        self.day = day
    }

    public var isOwn: Bool { viewer.personID == person }

    /// Whether a pupil exports his own data; what is for his parents alone is then left out (D-10).
    public var isByPupil: Bool { isOwn && viewer.isPupil }
}
