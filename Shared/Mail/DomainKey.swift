import Crypto
import CryptoExtras
import Foundation

/// By what mail servers know that a letter is from its sender's domain: DKIM (RFC 6376), `rsa-sha256` over relaxed header and body.
///
/// The public half stands in the domain's DNS, under the selector.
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

    /// The text of the DNS record that belongs to it.
    public var record: String { "v=DKIM1; k=rsa; p=\(key.publicKey.derRepresentation.base64EncodedString())" }

    /// The header line that stands above the others.
    ///
    /// - Parameters:
    ///   - lines: all other header lines, none of them twice; all are signed.
    ///   - moment: the letter's own.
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

    /// RFC 6376, 3.4.2.
    static func relaxed(header line: String) -> String {
        let name = line.prefix { $0 != ":" }
        let value = line.dropFirst(name.count + 1).split { $0.isWhitespace }.joined(separator: " ")
        return "\(name.lowercased().trimmingCharacters(in: .whitespaces)):\(value)"
    }

    /// RFC 6376, 3.4.4, for a body that has no spaces at the end of a line and no two in a row: the parts of a letter are in base 64.
    static func relaxed(body: String) -> String {
        var end = body.utf8.endIndex
        while end > body.utf8.startIndex, [13, 10].contains(body.utf8[body.utf8.index(before: end)]) { end = body.utf8.index(before: end) }
        return end == body.utf8.startIndex ? "" : String(body[..<end]) + "\r\n"
    }

    /// No line is longer than 78.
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
