/// The system in which a school keeps its marks instead of Zvonok, such as its region's gradebook (BS-1).
public struct OutsideGradebook: Codable, Sendable, Hashable {
    public let name: String
    /// An https address.
    public let address: String

    public init(name: String, address: String) {
        self.name = name
        self.address = address
    }
}
