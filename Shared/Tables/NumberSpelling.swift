/// Rewrites the spellings that spreadsheets give to numbers. A text that may mean something else comes back unchanged.
public enum NumberSpelling {
    /// Returns a name made of digits, such as a room's, without what a spreadsheet added: `101.0` and `1.01E+02` are `101`.
    ///
    /// `2.10`, `101 102` and `1E-05` may be names, and `7.65E+06` has lost digits.
    public static func label(_ written: String) -> String {
        guard written.utf8.count <= longest else { return written }
        if written.contains("+") { return expanded(written) ?? written }
        let whole: Substring = written.prefix(while: isDigit)
        let endings: [Substring] = whole.count > 2 ? [".0", ",0", ".00", ",00"] : [".0", ",0"]
        return !whole.isEmpty && endings.contains(written[whole.endIndex...]) ? String(whole) : written
    }

    /// Returns hours, points or grams without an exponent, separators of thousands or a final `.0`.
    public static func quantity(_ written: String) -> String { expanded(written) ?? label(ungrouped(written)) }

    /// Returns a sum without separators of thousands, and without an exponent if its digits reach the kopecks.
    public static func sum(_ written: String) -> String { expanded(written, decimals: 2) ?? ungrouped(written) }

    /// Returns a number that cannot be a fraction, such as a year, without separators of thousands: `2.023` is `2023`.
    ///
    /// `901.000` may be 901, and stays.
    public static func whole(_ written: String) -> String {
        let groups: [Substring] = written.split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
        let digits: String = ungrouped(groups.count == 2 && groups[1] != "000" ? groups.joined(separator: " ") : written)
        return digits.allSatisfy(isDigit) ? digits : written
    }

    /// Removes the separators of thousands from `2 023`, `1.250,25` or `7,654,321`. `1.250` may be a fraction, and stays.
    public static func ungrouped(_ written: String) -> String {
        guard written.utf8.count <= longest else { return written }
        let signs: [Character] = written.filter { !isDigit($0) }.map { $0.isWhitespace ? " " : $0 }
        guard let separator = signs.first, let last = signs.last, " .,".contains(separator), separator == " " || signs.count > 1,
            signs.dropLast().allSatisfy({ $0 == separator }), last == separator || ".,".contains(last)
        else { return written }
        var groups: [Substring] = written.split(omittingEmptySubsequences: false) { !isDigit($0) }
        let fraction: String = last == separator ? "" : ".\(groups.removeLast())"
        guard (1...3).contains(groups[0].count), written.first != "0", fraction != ".", groups.dropFirst().allSatisfy({ $0.count == 3 })
        else { return written }
        return groups.joined() + fraction
    }

    /// Replaces full-width digits, points and commas with ASCII ones.
    static func narrowed(_ written: String) -> String {
        guard written.utf8.contains(0xEF) else { return written }
        let scalars: [Unicode.Scalar] = written.unicodeScalars.map {
            (0xFF0B...0xFF1A).contains($0.value) ? Unicode.Scalar(UInt8($0.value - 0xFEE0)) : $0
        }
        return String(String.UnicodeScalarView(scalars))
    }

    private static let longest: Int = 40

    private static func isDigit(_ character: Character) -> Bool { character.isASCII && character.isNumber }

    /// Writes out a number with an exponent; nil for other texts, and if its digits do not reach so many decimals.
    private static func expanded(_ written: String, decimals: Int = 0) -> String? {
        guard written.utf8.count <= longest, let mark = written.firstIndex(where: { $0 == "E" || $0 == "e" }) else { return nil }
        let power: Substring = written[mark...].dropFirst()
        let parts: [Substring] = written[..<mark].split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
        guard power.count == 3, power.first == "+" || power.first == "-", let exponent = Int(power), (-3...14).contains(exponent),
            parts.count <= 2, parts[0].count == 1, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(isDigit) }),
            let value = Double("\(parts.joined(separator: "."))e\(exponent)")
        else { return nil }
        // The scientific format shows three digits, so a whole number below 1000 loses none.
        let isComplete: Bool = (parts.dropFirst().first?.count ?? 0) - exponent >= decimals || decimals == 0 && exponent <= 2
        return isComplete ? WrittenNumber.plain(value) : nil
    }
}
