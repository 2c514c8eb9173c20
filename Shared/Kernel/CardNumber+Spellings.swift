extension CardNumber {
    /// Finds what a typed or scanned text names, trying every way in which the text can be read.
    ///
    /// The usual readings are tried first, and all that they find is returned: a caller who gets two different cards must take neither.
    /// The rarer readings are tried only if the usual ones find nothing.
    ///
    /// - Parameter store: returns everything that has this number, blocked cards too, so that a blocked card hides no other behind it.
    public static func lookUp<Found>(_ text: String, in store: (CardNumber) throws -> [Found]) rethrows -> [Found] {
        let found = try readings(of: text).flatMap(store)
        return try found.isEmpty ? rarerReadings(of: text).flatMap(store) : found
    }

    /// Finds what a person means by a text: as ``lookUp(_:in:)``, but digits that are as likely decimal as hexadecimal find the cards of
    /// both readings, so that the caller can ask which is meant.
    public static func lookUp<Found>(typed text: String, in store: (CardNumber) throws -> [Found]) rethrows -> [Found] {
        guard let both = decimalAndHexadecimal(text) else { return try lookUp(text, in: store) }
        return try store(both.hexadecimal) + store(both.decimal)
    }

    /// Returns the decimal and hexadecimal readings of six or twelve bare digits, which may be either; else nil.
    public static func decimalAndHexadecimal(_ text: String) -> (decimal: CardNumber, hexadecimal: CardNumber)? {
        guard text.utf8.count <= 200 else { return nil }
        let letters = latinSpellings(of: text)[0]
        guard [6, 12].contains(letters.count), let decimal = try? CardNumber(letters: letters, as: letters.count == 6 ? .dez8 : .dez13),
            let hexadecimal = try? CardNumber(letters: letters, as: .hex), !decimal.matches(hexadecimal)
        else { return nil }
        return (decimal, hexadecimal)
    }

    /// The numbers that a text is usually meant as: none, one or two.
    ///
    /// There are two when its only letters are Cyrillic «А», «В» and «С». A reader in the Russian layout types «А» for F and «В» for D,
    /// and a person types them for A and B.
    public static func readings(of text: String) -> [CardNumber] {
        guard text.utf8.count <= 200 else { return [] }
        return latinSpellings(of: text).compactMap { try? CardNumber(letters: $0, as: nil) }
    }

    /// Other meanings of bare digits: hexadecimal that happens to have no letter, a decimal number without its leading zeros, and
    /// «series number» with a space for the comma or without leading zeros. Also the forms that look like commoner ones: 3.5A, 3.5B
    /// and Wiegand frames as bytes.
    private static func rarerReadings(of text: String) -> [CardNumber] {
        guard text.utf8.count <= 200 else { return [] }
        let letters = latinSpellings(of: text)[0]
        var tries: [([Character], Notation)] = [(letters, .hex)]
        if letters.count == 6 { tries.append((letters, .dez8)) }
        if (11...13).contains(letters.count) { tries.append((letters, .dez14)) }
        if letters.count == 8 { tries.append((letters, .dez10)) }
        tries += [Notation.threeFiveA, .threeFiveB, .wiegand26Bytes, .wiegand34Bytes].map { (letters, $0) }
        let usual = readings(of: text)
        if usual.isEmpty { tries.append((letters, .fiveFive)) }
        let groups = text.split { $0.isWhitespace || "№#".contains($0) }
        if groups.count == 2, groups[1].count == 5, [3, 5].contains(groups[0].count) {
            tries.append((Array(groups[0]) + [","] + Array(groups[1]), groups[0].count == 3 ? .threeFiveC : .fiveFive))
        }
        return tries.compactMap { try? CardNumber(letters: $0.0, as: $0.1) }.filter { !usual.contains($0) }
    }

    /// The text in upper-case Latin signs without spaces: one spelling, or two if Cyrillic letters can be look-alikes as well as keys.
    static func latinSpellings(of text: String) -> [[Character]] {
        let typed = text.uppercased().filter { !$0.isWhitespace }.drop { "№#".contains($0) }.map { "‐‑‒–—−".contains($0) ? "-" : $0 }
        let byLook = typed.map { lookAlikes[$0] ?? $0 }
        // One layout types the whole text, so a Latin letter in it, or «Е», which is on no key of A to F, means look-alikes.
        guard !typed.contains(where: { $0 == "Е" || $0.isASCII && $0.isLetter }) else { return [byLook] }
        let byKey = typed.map { russianKeys[$0] ?? $0 }
        if typed.contains(where: { russianKeys[$0] != nil && lookAlikes[$0] == nil }) { return [byKey] }
        return byKey == byLook ? [byLook] : [byLook, byKey]
    }

    private static let lookAlikes = Dictionary(uniqueKeysWithValues: zip("АВСЕ", "ABCE"))
    /// The Latin character meant by each letter that a card reader types in the Russian layout.
    private static let russianKeys = Dictionary(uniqueKeysWithValues: zip("ФИСВУАЧЖБЮ", "ABCDEFX:,."))
}
