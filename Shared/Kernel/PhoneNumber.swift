import Foundation

/// A mobile number in one form: `+79161234567`.
public struct PhoneNumber: Equatable, Sendable {
    public let text: String

    /// Reads a number as people write it: «8 (916) 123-45-67», «+7 916 1234567», «9161234567», or another country's
    /// beginning with «+». Nil when it cannot be one.
    public init?(_ written: String) {
        // In CSV, ours too, an apostrophe keeps a spreadsheet from taking the plus for a formula.
        let typed: String = written.hasPrefix("'+") ? String(written.dropFirst()) : written
        let trimmed: String = typed.trimmingCharacters(in: .whitespacesAndNewlines)
        var digits: String = ""
        for (index, character) in trimmed.enumerated() {
            if let digit = character.wholeNumberValue, character.isASCII {
                digits.append(String(digit))
                continue
            }
            if index == 0, character == "+" { continue }
            guard " ()-–\u{a0}.".contains(character) else { return nil }
        }
        let isInternational: Bool = trimmed.hasPrefix("+")
        switch digits.count {
        case 10 where digits.hasPrefix("9") && !isInternational: text = "+7" + digits
        case 11 where digits.hasPrefix("8") && !isInternational: text = "+7" + digits.dropFirst()
        case 11 where digits.hasPrefix("7"): text = "+" + digits
        case 8...15 where isInternational && !digits.hasPrefix("0") && !digits.hasPrefix("7"): text = "+" + digits
        default: return nil
        }
    }

    /// As people read it: «+7 916 123-45-67».
    public static func spaced(_ text: String) -> String {
        let digits: [Character] = Array(text)
        guard text.hasPrefix("+7"), digits.count == 12 else { return text }
        return "+7 \(String(digits[2..<5])) \(String(digits[5..<8]))-\(String(digits[8..<10]))-\(String(digits[10..<12]))"
    }
}
