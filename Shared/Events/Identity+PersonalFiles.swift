public import Foundation
import Kernel

/// The number of a pupil's personal file in one school's alphabetical book (MV-1). Only Journal consumes it.
public struct PersonalFileChanged: VersionedEvent {
    public static let name = "identity.personal-file.changed.v1"

    /// The same for one pupil and school, whatever the number.
    public let fileID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let personID: UUID
    /// «К-42».
    public let number: String
    /// Always false: a pupil who has left keeps his number.
    public let ended: Bool

    public init(fileID: UUID, version: Int64, schoolID: UUID, personID: UUID, number: String) {
        self.fileID = fileID
        self.version = version
        self.schoolID = schoolID
        self.personID = personID
        self.number = number
        ended = false
    }

    public var aggregate: UUID { fileID }

    public static var example: PersonalFileChanged {
        PersonalFileChanged(
            fileID: .derived(from: Example.child, "personal file"), version: 1, schoolID: Example.school,
            personID: Example.child, number: "В-14")
    }
}
