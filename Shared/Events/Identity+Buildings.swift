public import Foundation

/// A building of a school, with the classes that learn there.
///
/// The main building has the school's own identifier. A class or a gate that names no other building belongs to it.
public struct SchoolBuilding: Codable, Sendable, Hashable {
    public let id: UUID
    public let name: String
    /// The classes that learn there; empty for the main building, which has all the other classes.
    public let classIDs: [UUID]

    public init(id: UUID, name: String, classIDs: [UUID] = []) {
        self.id = id
        self.name = name
        self.classIDs = classIDs
    }
}
