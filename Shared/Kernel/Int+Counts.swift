extension Int {
    /// The counts and ordinal numbers that are taken from people and programs: they fit a column of `integer`, and two of them can be
    /// multiplied.
    public static let counts: ClosedRange<Int> = -1_000_000_000...1_000_000_000

    /// Reads a whole number; nil for anything else, and outside ``counts``.
    public init?(count text: String) {
        guard let number = Int(text), Int.counts.contains(number) else { return nil }
        self = number
    }
}
