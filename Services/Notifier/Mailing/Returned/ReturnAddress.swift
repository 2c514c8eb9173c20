import Foundation
import Kernel
import Mail

/// Where letters come back to that cannot be delivered: the operator's address, with the letter's own mark behind a plus (VERP).
///
/// So whoever sends a letter back says which it was, whatever he writes into it.
struct ReturnAddress: Sendable, Equatable {
    private let local: String
    private let domain: String

    /// Nil for what is no address.
    init?(_ written: String) {
        let parts = MailAddress(written: written).address.split(separator: "@", omittingEmptySubsequences: false)
        guard parts.count == 2, parts.allSatisfy({ !$0.isEmpty && !$0.contains(where: \.isWhitespace) }) else { return nil }
        (local, domain) = (String(parts[0]), String(parts[1]))
    }

    /// The header field that has the mark too: a bounce that quotes it is known even where the relay allows no address of returns.
    static let field = "X-Zvonok-Mark"

    static func mark(_ token: UUID) -> String { token.text.replacing("-", with: "") }

    func address(for token: UUID) -> String { "\(local)+\(Self.mark(token))@\(domain)" }

    /// The first mark in a letter, in such an address or in the quoted field.
    static func token(in text: String) -> UUID? {
        guard let found = text.firstMatch(of: #/\+([0-9a-fA-F]{32})@|X-Zvonok-Mark: ([0-9a-f]{32})/#), let mark = found.1 ?? found.2 else {
            return nil
        }
        var parts: [Substring] = []
        var rest = mark
        for length in [8, 4, 4, 4, 12] {
            parts.append(rest.prefix(length))
            rest = rest.dropFirst(length)
        }
        return UUID(uuidString: parts.joined(separator: "-"))
    }
}
