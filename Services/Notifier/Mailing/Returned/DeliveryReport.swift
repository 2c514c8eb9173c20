import Foundation
import Kernel

/// What a mail server says of a letter that it took and could not deliver (RFC 3464), as far as it matters here.
struct DeliveryReport: Sendable, Equatable {
    /// The return token of the letter.
    let token: UUID
    /// It will not arrive any more; false while the server still tries.
    let hasFailed: Bool
    let status: DeliveryStatus?
    /// In the server's words.
    let reason: String

    /// More than this of a letter is not looked at: reports stand at its beginning, and what was sent at its end.
    private static let maximumBytes = 256 << 10

    /// Nil for everything else that comes into a mailbox: thanks, questions, «I am on holiday».
    init?(_ letter: Data) {
        let text = String(decoding: letter.prefix(Self.maximumBytes), as: UTF8.self).replacing("\r\n", with: "\n")
        guard let token = ReturnAddress.token(in: text), let fields = Self.fields(of: text), let action = fields["action"]?.lowercased()
        else {
            return nil
        }
        guard ["failed", "delayed"].contains(action) else { return nil }
        self.token = token
        hasFailed = action == "failed"
        let said = fields["diagnostic-code"].map { $0.split(separator: ";", maxSplits: 1).last.map(String.init) ?? $0 }
        status = fields["status"].flatMap(DeliveryStatus.init(in:)) ?? said.flatMap(DeliveryStatus.init(in:))
        let reason = (said ?? fields["status"] ?? action).trimmingCharacters(in: .whitespaces)
        // By signs and without the character 0, so that the database takes it whatever the server wrote.
        let signs = String(reason.unicodeScalars.filter { $0.value != 0 }.prefix(300))
        self.reason = signs.canBeKept ? signs : action
    }

    /// The fields of the part that programs read, folded lines in one; of a name that stands there twice the first.
    private static func fields(of text: String) -> [String: String]? {
        guard let head = text.range(of: "message/delivery-status", options: .caseInsensitive),
            let empty = text.range(of: "\n\n", range: head.upperBound..<text.endIndex)
        else { return nil }
        var lines: [String] = []
        for line in text[empty.upperBound...].split(separator: "\n", omittingEmptySubsequences: false) {
            // The next part begins.
            if line.hasPrefix("--") { break }
            if let first = line.first, first == " " || first == "\t", let last = lines.popLast() {
                lines.append(last + " " + line.trimmingCharacters(in: .whitespaces))
            } else {
                lines.append(String(line))
            }
        }
        let named = lines.compactMap { line -> (String, String)? in
            guard let colon = line.firstIndex(of: ":") else { return nil }
            return (line[..<colon].lowercased(), line[line.index(after: colon)...].trimmingCharacters(in: .whitespaces))
        }
        return Dictionary(named, uniquingKeysWith: { first, _ in first })
    }
}

/// The number by which mail servers say what became of a letter (RFC 3463): `5.1.1` is a mailbox that does not exist.
struct DeliveryStatus: Sendable, Equatable {
    let (kind, subject, detail): (Int, Int, Int)

    init(_ kind: Int, _ subject: Int, _ detail: Int) { (self.kind, self.subject, self.detail) = (kind, subject, detail) }

    /// The first one in a text.
    init?(in text: String) {
        guard let found = text.firstMatch(of: #/\b([245])\.(\d{1,3})\.(\d{1,3})\b(?!\.)/#), let kind = Int(found.1),
            let subject = Int(found.2),
            let detail = Int(found.3)
        else { return nil }
        self.init(kind, subject, detail)
    }

    /// What it says of the address it was sent to.
    enum Verdict: Sendable, Equatable {
        /// There is no such mailbox, or it takes nothing any more.
        case gone
        /// It is full, or its server cannot be found: perhaps for a day.
        case troubled
        /// The letter or its sender was not liked: another one may well arrive.
        case sound
    }

    var verdict: Verdict {
        switch (subject, detail) {
        // These speak of the sender's address.
        case (1, 7), (1, 8): .sound
        case (1, _) where kind == 5: .gone
        case (2, 1) where kind == 5: .gone
        case (0, _), (1, _), (2, _), (4, _): .troubled
        default: .sound
        }
    }
}
