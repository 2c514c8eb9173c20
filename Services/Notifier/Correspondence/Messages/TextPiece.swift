import Foundation
import Web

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
