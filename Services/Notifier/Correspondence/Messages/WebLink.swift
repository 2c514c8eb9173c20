import Foundation

/// A piece of what somebody wrote: plain text, or a web address in it that can be pressed (MS-05).
///
/// Nothing but `http` and `https` becomes a link, and what is shown is always what was written.
struct TextPiece: Encodable, Sendable, Equatable {
    let text: String
    /// Nil for plain text.
    let address: String?

    /// Splits a text into plain pieces and web addresses, which together make up the text again.
    static func all(of text: String) -> [TextPiece] {
        var pieces: [TextPiece] = []
        var rest = text.startIndex
        for found in text.ranges(of: #/https?://[^\s<>"«»]+/#.ignoresCase()) {
            let written = withoutEnd(text[found])
            guard let address = WebLink.address(String(written)) else { continue }
            if rest < written.startIndex { pieces.append(TextPiece(text: String(text[rest..<written.startIndex]), address: nil)) }
            pieces.append(TextPiece(text: String(written), address: address))
            rest = written.endIndex
        }
        if rest < text.endIndex { pieces.append(TextPiece(text: String(text[rest...]), address: nil)) }
        return pieces
    }

    /// Returns a web address without the sentence's trailing punctuation and unmatched closing brackets.
    private static func withoutEnd(_ found: Substring) -> Substring {
        var address = found
        var loose = found.filter { $0 == ")" }.count - found.filter { $0 == "(" }.count
        while let last = address.last {
            let isLoose = last == ")" && loose > 0
            guard isLoose || ".,;:!?'…]}".contains(last) else { break }
            if isLoose { loose -= 1 }
            address = address.dropLast()
        }
        return address
    }
}

enum WebLink {
    static let maximumLength = 1_000

    /// Returns the text if it is a valid `http` or `https` address, else nil.
    ///
    /// A host with `@` is refused, since what precedes it could pose as another site.
    static func address(_ text: String) -> String? {
        let beginning = text.prefix(8).lowercased()
        guard text.count <= maximumLength, let scheme = ["https://", "http://"].first(where: { beginning.hasPrefix($0) }),
            !text.contains(where: { $0.isWhitespace || "<>\"\\".contains($0) })
        else { return nil }
        let site = text.dropFirst(scheme.count).prefix { !"/?#".contains($0) }
        guard site.contains("."), !site.hasPrefix("."), !site.contains("@") else { return nil }
        return text
    }

    /// Validates an address typed into the link field, adding `https://` if the scheme is missing.
    static func typed(_ text: String) -> String? { address(text.contains("://") ? text : "https://\(text)") }
}
