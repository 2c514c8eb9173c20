extension String {
    /// The most bytes of one letter. The longest that people write, a couple with the colours of their skin, has 35.
    public static let mostBytesOfLetter = 64

    /// Whether the character 0 stands in it, which no database keeps. With an accent behind it, it is another letter and the same byte.
    public var hasZero: Bool { utf8.contains(0) }

    /// Whether it weighs more than its letters can: one of them over ``mostBytesOfLetter``, or all together over eight bytes each and 512
    /// to spare. Where it does not, a limit in letters is a limit in bytes too.
    public var isOverweight: Bool {
        guard utf8.count > Self.mostBytesOfLetter else { return false }
        var letters = 0
        for letter in self {
            if letter.utf8.count > Self.mostBytesOfLetter { return true }
            letters += 1
        }
        return utf8.count > 8 * letters + 512
    }

    /// Whether it may be kept as somebody's words.
    public var canBeKept: Bool { !hasZero && !isOverweight }
}
