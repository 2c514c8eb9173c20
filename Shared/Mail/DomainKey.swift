import Crypto
import CryptoExtras
import Foundation

/// A key that signs letters with DKIM (RFC 6376): `rsa-sha256` over relaxed header and body.
///
/// Its public half is in the domain's DNS, under the selector.
public struct DomainKey: Sendable {
    private let key: _RSA.Signing.PrivateKey
    private let selector: String

    /// - Parameters:
    ///   - pem: a private RSA key, as `openssl genrsa 2048` makes it.
    ///   - selector: the name before `._domainkey.` in the DNS.
    public init(pem: String, selector: String) throws {
        key = try _RSA.Signing.PrivateKey(pemRepresentation: pem)
        self.selector = selector
    }

    /// The text of the DNS record with the public key.
    public var record: String { "v=DKIM1; k=rsa; p=\(key.publicKey.derRepresentation.base64EncodedString())" }

    /// Returns the `DKIM-Signature` header line, which goes above the others.
    ///
    /// - Parameters:
    ///   - lines: all other header lines, none of them twice; all are signed.
    ///   - moment: the letter's date.
    func signature(of lines: [String], _ body: String, for domain: String, at moment: Date) throws -> String {
        let names = lines.map { $0.prefix { $0 != ":" }.lowercased() }
        let digest = Data(SHA256.hash(data: Data(Self.relaxed(body: body).utf8))).base64EncodedString()
        // Named once more than it is there, so that nobody can add a second sender.
        let line =
            "DKIM-Signature: v=1; a=rsa-sha256; c=relaxed/relaxed; d=\(domain); s=\(selector); t=\(Int(moment.timeIntervalSince1970));\r\n"
            + " h=\((names + ["from"]).joined(separator: ":"));\r\n bh=\(digest);\r\n b="
        let said = (lines + [line]).map(Self.relaxed(header:)).joined(separator: "\r\n")
        let signature = try key.signature(for: SHA256.hash(data: Data(said.utf8)), padding: .insecurePKCS1v1_5)
        return line + Self.folded(signature.rawRepresentation.base64EncodedString())
    }

    /// Returns a header line in relaxed canonical form (RFC 6376, 3.4.2).
    static func relaxed(header line: String) -> String {
        let name = line.prefix { $0 != ":" }
        let value = line.dropFirst(name.count + 1).split { $0.isWhitespace }.joined(separator: " ")
        return "\(name.lowercased().trimmingCharacters(in: .whitespaces)):\(value)"
    }

    /// Returns a body in relaxed canonical form (RFC 6376, 3.4.4).
    ///
    /// The body must have no spaces at the end of a line and no two in a row, as holds for a letter's base 64 parts.
    static func relaxed(body: String) -> String {
        var end = body.utf8.endIndex
        while end > body.utf8.startIndex, [13, 10].contains(body.utf8[body.utf8.index(before: end)]) { end = body.utf8.index(before: end) }
        return end == body.utf8.startIndex ? "" : String(body[..<end]) + "\r\n"
    }

    /// Folds a text so that no header line is longer than 78 characters.
    private static func folded(_ text: String) -> String {
        var rest = text[...]
        var lines = [String]()
        while !rest.isEmpty {
            lines.append(String(rest.prefix(72)))
            rest = rest.dropFirst(72)
        }
        return lines.joined(separator: "\r\n ")
    }
}
