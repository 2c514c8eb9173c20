public import Foundation

/// A till or terminal, as its key has named it.
public struct PresentedDevice: Sendable, Equatable {
    public let id: UUID
    public let schoolID: UUID
    public let name: String

    public init(id: UUID, schoolID: UUID, name: String) {
        self.id = id
        self.schoolID = schoolID
        self.name = name
    }
}
