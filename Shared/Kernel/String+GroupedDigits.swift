extension String {
    /// The digits of a number that people write in groups: «1577-720-574», «№ 1577 720 574». Nil when anything else stands in it.
    public var groupedDigits: String? {
        let digits = drop { $0.isWhitespace || "№#".contains($0) }.filter { !$0.isWhitespace && !"-‐‑‒–—−.".contains($0) }
        return !digits.isEmpty && digits.utf8.allSatisfy { (48...57).contains($0) } ? String(digits) : nil
    }
}
