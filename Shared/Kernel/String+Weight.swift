extension String {
    /// The maximum size of one `Character` in UTF-8. The longest in real use, the emoji of a couple with skin tones, has 35 bytes.
    public static let maximumLetterBytes = 64

    /// Whether it contains U+0000, which Postgres cannot store. Bytes are compared, since with an accent it is another `Character`.
    public var hasZero: Bool { utf8.contains(0) }

    /// Whether the text has too many bytes for its letters; if not, a limit in letters is a limit in bytes too.
    ///
    /// Too many are over ``maximumLetterBytes`` in one letter, or in all over eight for each letter plus 512.
    public var isOverweight: Bool {
        guard utf8.count > Self.maximumLetterBytes else { return false }
        var letters = 0
        for letter in self {
            if letter.utf8.count > Self.maximumLetterBytes { return true }
            letters += 1
        }
        return utf8.count > 8 * letters + 512
    }

    /// Whether it may be stored as a user's text.
    public var canBeKept: Bool { !hasZero && !isOverweight }
}
