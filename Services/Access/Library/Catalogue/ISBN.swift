/// The two forms of an ISBN: ten signs in books printed before 2007, and thirteen digits in every bar code.
enum ISBN {
    /// The forms under which the book with this ISBN may be catalogued; none if the text is no ISBN.
    ///
    /// A number whose check digit is wrong has no second form: it finds only a book that was entered with the same mistake.
    static func forms(of written: String) -> [String] {
        guard let signs = signs(of: written) else { return [] }
        let digits = signs.map { $0.wholeNumberValue ?? 10 }
        let body = Array(signs.count == 10 ? digits[..<9] : digits[3..<12])
        let both = [short(body), long(body)]
        return both.contains(signs) ? both : [signs]
    }

    /// The ten or thirteen signs, without «ISBN», hyphens, or the five digits of a price that a scanner may add.
    static func signs(of written: String) -> String? {
        let bare = written.uppercased().replacing(/^\s*ISBN(-?1[03][:\s])?:?/, with: "")
        // Cyrillic «Х» looks like X, and «Ч» is on its key.
        var signs = String(bare.filter { !$0.isWhitespace && !"-‐‑‒–—−".contains($0) }.map { "ХЧ".contains($0) ? "X" : $0 })
        if signs.count == 18, signs.hasPrefix("97") { signs.removeLast(5) }
        return signs.wholeMatch(of: /[0-9]{13}|[0-9]{9}[0-9X]/) == nil ? nil : signs
    }

    private static func short(_ body: [Int]) -> String {
        let check = body.enumerated().reduce(0) { $0 + ($1.offset + 1) * $1.element } % 11
        return body.map(String.init).joined() + (check == 10 ? "X" : "\(check)")
    }

    private static func long(_ body: [Int]) -> String {
        let digits = [9, 7, 8] + body
        let sum = digits.enumerated().reduce(0) { $0 + ($1.offset.isMultiple(of: 2) ? 1 : 3) * $1.element }
        return (digits + [(10 - sum % 10) % 10]).map(String.init).joined()
    }
}
