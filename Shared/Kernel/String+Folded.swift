import Foundation

extension StringProtocol {
    /// The text as it is searched and compared: in lower case, with «е» for «ё», and each letter joined with its accent.
    public var folded: String {
        // Joining and replacing are slow, and most texts need neither: ASCII and Cyrillic letters are joined as they are.
        let isJoined: Bool = unicodeScalars.allSatisfy { $0.isASCII || (0x400...0x45F).contains($0.value) }
        let lower: String = isJoined ? lowercased() : precomposedStringWithCanonicalMapping.lowercased()
        return isJoined && !lower.unicodeScalars.contains("\u{451}") ? lower : lower.replacing("ё", with: "е")
    }

    /// The runs of letters and digits of the folded text: «Тёмная-аллея, 2» has «темная», «аллея» and «2».
    public var foldedWords: [String] { folded.split { !$0.isLetter && !$0.isNumber }.map(String.init) }

    /// The folded text with one space between its words and none around them. Punctuation stays.
    public var foldedLine: String { folded.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}
