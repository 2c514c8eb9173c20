extension StringProtocol {
    /// The text with each run of whitespace and line breaks replaced by one space, and none at the ends.
    package var oneLine: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}
