import Foundation

extension StringProtocol {
    /// The text as it is searched and compared: in lower case, with «е» for «ё», and each letter joined with its accent.
    public var folded: String { precomposedStringWithCanonicalMapping.lowercased().replacing("ё", with: "е") }

    /// The runs of letters and digits of the folded text: «Тёмная-аллея, 2» has «темная», «аллея» and «2».
    public var foldedWords: [String] { folded.split { !$0.isLetter && !$0.isNumber }.map(String.init) }

    /// The folded text with one space between its words and none around them. Punctuation stays.
    public var foldedLine: String { folded.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}
