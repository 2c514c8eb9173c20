import Foundation

/// Cleans typed text of the stray characters that a keyboard, a telephone or a paste adds.
enum TypedText {
    /// Returns the text without control characters, and with one space between words.
    static func line(_ text: String) -> String {
        withoutControls(text).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// Returns the text trimmed, without control characters, and with a line feed for every kind of line end.
    static func lines(_ text: String) -> String {
        String(withoutControls(text).map { $0.isNewline ? "\n" : $0 }).trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Reads a tidied line like «1 200» or «−5». Spaces stand between thousands only: «1 2» is two numbers.
    static func whole(_ text: String) -> Int? {
        let groups = text.replacing("−", with: "-").split(separator: " ")
        return groups.dropFirst().allSatisfy { $0.count == 3 } ? Int(groups.joined()) : nil
    }

    private static func withoutControls(_ text: String) -> String {
        func isControl(_ sign: Unicode.Scalar) -> Bool {
            (sign.value < 0x20 || (0x7F...0x9F).contains(sign.value)) && !sign.properties.isWhitespace
        }
        return text.unicodeScalars.contains(where: isControl) ? String(text.unicodeScalars.filter { !isControl($0) }) : text
    }
}
