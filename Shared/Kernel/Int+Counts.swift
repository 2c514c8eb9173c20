extension Int {
    /// The range of counts and ordinals accepted as input: they fit an `integer` column, and two can be multiplied.
    public static let counts: ClosedRange<Int> = -1_000_000_000...1_000_000_000

    /// Reads a whole number; nil for anything else, and outside ``counts``.
    public init?(count text: String) {
        guard let number = Int(text), Int.counts.contains(number) else { return nil }
        self = number
    }
}
