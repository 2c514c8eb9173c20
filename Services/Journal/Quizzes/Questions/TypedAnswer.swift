import Foundation
import Kernel

/// A typed answer, compared as a teacher reads it: what a keyboard or a habit of writing changes does not matter, what changes the meaning
/// does.
///
/// | Makes no difference | Does |
/// |---|---|
/// | case, dots over е, a letter of the other alphabet that looks the same | и and й; the stress, if the teacher marks it: `звонИт` |
/// | the shape of an apostrophe or a dash; quotation marks; a full stop at the end | a missing apostrophe, hyphen or comma |
/// | spaces around signs and units, and between thousands | a space between words or numbers: `не был`, `1 1/2` |
/// | `3,50` and `3.5`; `½` and `1/2`; `x²` and `x^2`; `×` and `*`; `H₂O` and `H2O` | `1,5` and `1, 5`; `10²` and `102`; `1/2` and `0,5` |
/// | the zero before a decimal mark: `.6`, `-,6`, `x=.6` | a comma behind a word or a number: `а,6` |
struct TypedAnswer: Sendable {
    /// The answer in normalized spelling, with the case as it was typed.
    private let characters: [Character]
    /// Which of its Russian vowels are marked as stressed, counted from 1.
    private let stresses: Set<Int>

    init(_ text: String) {
        var plain = Array(Self.withPlainSigns(text).split(whereSeparator: \.isWhitespace).joined(separator: " "))
        stresses = Self.stresses(in: plain)
        plain = plain.map { Self.isVowel($0) ? Self.unstressed($0) : $0 }
        if plain.count > 1, plain.last == ".", plain[plain.count - 2] != "." { plain.removeLast() }
        if plain.last == ",", Self.isDigit(plain.dropLast().last) { plain.removeLast() }
        if plain.count > 2, plain.first == "'", plain.last == "'" { plain = Array(plain.dropFirst().dropLast()) }
        let spelt = Self.withPlainNumbers(plain)
        // A square or cubic metre is written with a plain digit as often as with a raised one.
        characters = Array(spelt == "-0" ? "0" : spelt.replacing("м^2", with: "м2").replacing("м^3", with: "м3"))
    }

    /// Whether what a pupil typed is this right answer.
    func accepts(_ typed: TypedAnswer) -> Bool {
        (stresses.isEmpty || stresses == typed.stresses) && characters.elementsEqual(typed.characters, by: Self.readAlike)
    }

    /// The answer's value if it is a single decimal number; otherwise nil.
    var number: Decimal? {
        let digits = characters.first == "-" || characters.first == "+" ? characters.dropFirst() : characters[...]
        let parts = digits.split(separator: ",", omittingEmptySubsequences: false)
        guard digits.count <= 36, parts.count <= 2, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(Self.isDigit) }) else { return nil }
        return Decimal(string: String(parts.joined(separator: "."))).map { characters.first == "-" && $0 != 0 ? -$0 : $0 }
    }
}

// MARK: - Letters

extension TypedAnswer {
    private static let acute: Unicode.Scalar = "\u{301}"

    /// Latin and Cyrillic letters that look the same, in both directions.
    private static let twins: [Character: Character] = {
        let latin = "AaBCcEeHKMOoPpTXxy"
        let cyrillic = "АаВСсЕеНКМОоРрТХху"
        return Dictionary(Array(zip(latin, cyrillic)) + Array(zip(cyrillic, latin)), uniquingKeysWith: { first, _ in first })
    }()

    private static func readAlike(_ one: Character, _ other: Character) -> Bool {
        func same(_ one: Character?, _ other: Character) -> Bool { one.map { String($0).folded == String(other).folded } ?? false }
        return one == other || same(one, other) || same(twins[one], other) || same(twins[other], one)
    }

    private static func unstressed(_ character: Character) -> Character {
        character.unicodeScalars.last == acute ? character.unicodeScalars.first.map { Character($0) } ?? character : character
    }

    private static func isVowel(_ character: Character) -> Bool {
        "аеёиоуыэюяАЕЁИОУЫЭЮЯ".contains(unstressed(character))
    }

    /// Returns the positions of stressed vowels, marked by an accent or by the only capital inside a longer word.
    private static func stresses(in text: [Character]) -> Set<Int> {
        var found: Set<Int> = []
        var vowels = 0
        for word in text.split(whereSeparator: { !$0.isLetter }) {
            let hasOneCapital = word.dropFirst().count(where: \.isUppercase) == 1 && word.contains(where: \.isLowercase)
            let isMarkedByCapital = hasOneCapital && word.count(where: isVowel) > 1
            for (place, letter) in word.enumerated() where isVowel(letter) {
                vowels += 1
                if letter.unicodeScalars.last == acute || isMarkedByCapital && place > 0 && letter.isUppercase { found.insert(vowels) }
            }
        }
        return found
    }
}

// MARK: - Signs

extension TypedAnswer {
    private static let plainSigns: [Unicode.Scalar: String] = {
        let spellings = [
            ("’‘‚`´ʼ′", "'"), ("″", "''"), ("\"«»“”„‹›", ""), ("−–—‑‐‒―", "-"), ("×·⋅∙∗", "*"), ("÷∶", ":"), ("⁄∕", "/"), ("≤⩽", "<="),
            ("≥⩾", ">="), ("…", "..."), ("º˚", "°"),
        ]
        return Dictionary(spellings.flatMap { signs, plain in signs.unicodeScalars.map { ($0, plain) } }, uniquingKeysWith: { $1 })
    }()

    private static let raised = Set("⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻".unicodeScalars)

    /// The text with the signs of an ordinary keyboard, and without invisible characters.
    private static func withPlainSigns(_ text: String) -> String {
        var plain = ""
        var wasRaised = false
        for scalar in text.precomposedStringWithCanonicalMapping.unicodeScalars where !scalar.properties.isDefaultIgnorableCodePoint {
            let isRaised = raised.contains(scalar)
            var spelt = String(scalar)
            // Raised and lowered digits and fractions in one character.
            if isRaised || scalar.properties.generalCategory == .otherNumber { spelt = spelt.precomposedStringWithCompatibilityMapping }
            if isRaised, !wasRaised { plain += "^" }
            if spelt.unicodeScalars.count > 1, spelt.unicodeScalars.contains("⁄") { plain += " " }
            for part in spelt.unicodeScalars { plain += plainSigns[part] ?? String(part) }
            wasRaised = isRaised
        }
        return plain
    }
}

// MARK: - Numbers and spaces

extension TypedAnswer {
    private static func isDigit(_ character: Character?) -> Bool { character.map { $0.isASCII && $0.isNumber } ?? false }

    /// The signs behind which a point or a comma begins a number.
    private static let beforeNumber: Set<Character> = Set("+-*/:^=<>≈±([{;")

    /// Normalizes numbers and spaces.
    /// Each number gets one spelling, listed numbers are separated by semicolons, and a space stays only between words
    /// and before a fraction.
    private static func withPlainNumbers(_ text: [Character]) -> String {
        var plain = ""
        var rest = text[...]
        while let next = rest.first {
            let lacksZero: Bool =
                ".,".contains(next) && isDigit(rest.dropFirst().first) && plain.last.map(beforeNumber.contains) ?? true
            if isDigit(next) || lacksZero {
                plain += number(from: &rest, mayHaveThousands: plain.last != "/" && plain.last != "^")
                continue
            }
            rest.removeFirst()
            if next == " ", isDigit(plain.last), isDigit(rest.first) {
                plain += rest.drop(while: isDigit).first(where: { $0 != " " }) == "/" ? " " : ";"
            } else if next == " " {
                if plain.last?.isLetter == true, rest.first?.isLetter == true { plain += " " }
            } else {
                plain.append(next == "," && isDigit(plain.last) ? ";" : next)
            }
        }
        return plain
    }

    /// Removes one number such as `1 000` or `03.50` from the front of `rest` and returns it normalized.
    /// Several points or commas mean a date or a list, whose digits stay as they are.
    private static func number(from rest: inout ArraySlice<Character>, mayHaveThousands: Bool) -> String {
        var whole = String(rest.prefix(while: isDigit))
        rest.removeFirst(whole.count)
        if whole.isEmpty { whole = "0" }
        if mayHaveThousands, whole.count <= 3, whole.first != "0" {
            while rest.first == " ", rest.dropFirst().prefix(while: isDigit).count == 3, rest.dropFirst(4).first != "/" {
                whole += String(rest.dropFirst().prefix(3))
                rest.removeFirst(4)
            }
        }
        var parts: [(mark: Character, digits: String)] = []
        while let mark = rest.first, mark == "," || mark == ".", isDigit(rest.dropFirst().first) {
            let digits = String(rest.dropFirst().prefix(while: isDigit))
            rest.removeFirst(digits.count + 1)
            parts.append((mark, digits))
        }
        guard parts.count <= 1 else { return whole + parts.map { ($0.mark == "," ? ";" : ".") + $0.digits }.joined() }
        // Zeros in front of three or more digits belong to a code: 0101.
        if whole.count == 2, whole.first == "0" { whole.removeFirst() }
        var fraction = parts.first?.digits ?? ""
        while fraction.last == "0" { fraction.removeLast() }
        return fraction.isEmpty ? whole : "\(whole),\(fraction)"
    }
}
