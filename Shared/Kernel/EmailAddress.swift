import Foundation

/// An e-mail address that a mail server can be asked to deliver to.
///
/// Only the plain form is read: nothing in it may be taken for a second address or a header line.
public struct EmailAddress: Equatable, Sendable {
    /// The address as its owner writes it, with the domain in lower case.
    public let text: String

    /// Parses an address; nil for a text that is none, or whose domain is not valid in the DNS.
    public init?(_ typed: String) {
        let text = typed.trimmingCharacters(in: .whitespacesAndNewlines)
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        guard text.utf8.count <= 254, parts.count == 2 else { return nil }
        let local = parts[0]
        let domain = parts[1].lowercased()
        guard !local.isEmpty, local.utf8.count <= 64,
            local.allSatisfy({ ($0.isLetter || $0.isNumber || "!#$%&'*+/=?^_`{|}~.-".contains($0)) && $0.isASCII }),
            !local.hasPrefix("."), !local.hasSuffix("."), !local.contains("..")
        else { return nil }
        let labels = domain.split(separator: ".", omittingEmptySubsequences: false)
        guard labels.count >= 2,
            labels.allSatisfy({ label in
                !label.isEmpty && label.count <= 63 && !label.hasPrefix("-") && !label.hasSuffix("-")
                    && label.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
            }),
            let sent = Self.ascii(domain: domain), local.utf8.count + 1 + sent.utf8.count <= 254
        else { return nil }
        self.text = local + "@" + domain
    }

    /// A domain as the DNS and mail servers know it, by Foundation's IDNA: `пример.рф` is `xn--e1afmkfd.xn--p1ai`.
    ///
    /// One in ASCII stays as it is. Nil for one that has no such form.
    public static func ascii(domain: String) -> String? {
        if domain.utf8.allSatisfy({ $0 < 128 }) { return domain }
        var place = URLComponents()
        place.host = domain
        // What IDNA refuses, Foundation gives with percent signs.
        guard let host = place.encodedHost, !host.isEmpty,
            host.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == ".") })
        else { return nil }
        return host
    }
}
