/// What stands at the head of a school's official papers. A text that the school has not set is empty.
public struct SchoolLetterhead: Codable, Sendable, Hashable {
    /// The founder or the authority above the school.
    public let authority: String
    /// The school's full name.
    public let name: String
    /// The address, the telephone and the registration numbers.
    public let details: String
    /// The town or village where papers are issued.
    public let place: String

    public init(authority: String = "", name: String = "", details: String = "", place: String = "") {
        self.authority = authority
        self.name = name
        self.details = details
        self.place = place
    }
}
