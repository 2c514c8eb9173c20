extension String {
    /// The digits of a number that people write in groups: «1577-720-574», «№ 1577 720 574». Nil when anything else stands in it,
    /// and for five digits, a dot and five digits: that is a card's number, and without its dot it may be somebody's account.
    public var groupedDigits: String? {
        guard filter({ !$0.isWhitespace }).split(separator: ".").map(\.count) != [5, 5] else { return nil }
        let digits = drop { $0.isWhitespace || "№#".contains($0) }.filter { !$0.isWhitespace && !"-‐‑‒–—−.".contains($0) }
        return !digits.isEmpty && digits.utf8.allSatisfy { (48...57).contains($0) } ? String(digits) : nil
    }
}
