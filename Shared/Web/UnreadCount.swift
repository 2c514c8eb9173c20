/// How much of a section the reader has not opened yet.
public struct UnreadCount: Encodable, Sendable {
    /// The key of the section in the navigation.
    let section: String
    let count: Int
    /// The count as text, for screen readers.
    let words: String

    public init(section: String, count: Int, words: String) {
        self.section = section
        self.count = count
        self.words = words
    }
}
