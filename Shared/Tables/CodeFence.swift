/// The Markdown fence around a list that was copied from a chat.
public enum CodeFence {
    /// Empties the fence's lines at both ends of a text, so that other lines keep their numbers.
    ///
    /// A text with a fence further inside is unchanged: it quotes code.
    public static func removed(from text: String) -> String {
        guard text.utf8.contains(UInt8(ascii: "`")), let start = text.firstIndex(where: { !$0.isWhitespace }),
            let end = text.lastIndex(where: { !$0.isWhitespace })
        else { return text }
        var body: Substring = text[start...end]
        if let lineEnd = body.firstIndex(where: \.isNewline), isLine(String(body[..<lineEnd]).cell) { body = body[lineEnd...] }
        if let lineEnd = body.lastIndex(where: \.isNewline), isLine(String(body[lineEnd...]).cell) { body = body[...lineEnd] }
        guard body.startIndex > start || body.endIndex <= end, !body.contains("```") else { return text }
        return String(text[..<start]) + String(body) + String(text[end...].dropFirst())
    }

    /// Whether a trimmed line is three or more backticks, perhaps with the name of a format.
    static func isLine(_ line: String) -> Bool {
        line.hasPrefix("```") && line.utf8.count <= 16 && line.drop { $0 == "`" }.allSatisfy { $0.isASCII && $0.isLetter }
    }
}
