extension String {
    /// The text's lines, including empty ones.
    var textLines: [String] { split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init) }
}
