import Foundation

extension Letter {
    /// The MIME boundary, which cannot occur in a line of base 64.
    private static let boundary = "=_zvonok"

    /// All header lines, folded ones in one piece.
    var headerLines: [String] {
        [
            "From: \(from.header)", "To: \(to.header)", "Subject: \(HeaderText.unstructured(subject))",
            "Date: \(MailDate.text(date))", "Message-ID: <\(messageID)>", "MIME-Version: 1.0",
            // RFC 2046: the same content in forms of rising fidelity.
            "Content-Type: multipart/alternative; boundary=\"\(Self.boundary)\"",
        ] + fields.map { "\($0.name): \(HeaderText.field($0.value))" }
    }

    /// Returns the MIME message that is sent to the mail server.
    ///
    /// - Parameter key: the DKIM key of the sender's domain; nil leaves the message unsigned.
    func message(signedBy key: DomainKey?) throws -> Data {
        let body =
            part(text, "text/plain; charset=utf-8") + part(html, "text/html; charset=utf-8") + "--\(Self.boundary)--\r\n"
        var lines = headerLines
        if let key { lines.insert(try key.signature(of: lines, body, for: from.domain, at: date), at: 0) }
        return Data((lines.joined(separator: "\r\n") + "\r\n\r\n" + body).utf8)
    }

    /// Returns a MIME part in base 64, since quoted-printable would triple the size of Cyrillic.
    private func part(_ text: String, _ type: String) -> String {
        let lines: Data.Base64EncodingOptions = [.lineLength76Characters, .endLineWithCarriageReturn, .endLineWithLineFeed]
        let content = Data(text.utf8).base64EncodedString(options: lines)
        return "--\(Self.boundary)\r\nContent-Type: \(type)\r\nContent-Transfer-Encoding: base64\r\n\r\n\(content)\r\n"
    }
}
