import Foundation
import Kernel
import Mail

/// The bounce address: the operator's address with each e-mail's token after a plus (VERP).
///
/// A bounce thus identifies its e-mail whatever its text says.
struct ReturnAddress: Sendable, Equatable {
    private let local: String
    private let domain: String

    /// Parses the operator's bounce address; nil if it is malformed.
    init?(_ written: String) {
        let parts = MailAddress(written: written).address.split(separator: "@", omittingEmptySubsequences: false)
        guard parts.count == 2, parts.allSatisfy({ !$0.isEmpty && !$0.contains(where: \.isWhitespace) }) else { return nil }
        (local, domain) = (String(parts[0]), String(parts[1]))
    }

    /// The header that repeats the token, so that a bounce quoting it is matched even if the relay forbids VERP.
    static let field = "X-Zvonok-Mark"

    static func mark(_ token: UUID) -> String { token.text.replacing("-", with: "") }

    func address(for token: UUID) -> String { "\(local)+\(Self.mark(token))@\(domain)" }

    /// Returns the first token in a bounce's text, from a VERP address or the quoted header.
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
