import Foundation
import Kernel

/// A letter from the mailbox of returns, read as far as a bounce needs it: header fields, and parts as text (RFC 2045, 2046).
struct ReceivedLetter: Sendable {
    /// More than this of a letter is not looked at: reports stand at its beginning, and what was sent at its end.
    private static let maximumBytes = 256 << 10
    private static let maximumDepth = 3
    private static let maximumParts = 10

    /// The header fields, keyed by lower-case name.
    let fields: [String: String]
    /// What the sender wrote in plain text, without the copy of our letter.
    private(set) var text = ""
    /// The fields of the part that programs read (RFC 3464); empty where there is none.
    private(set) var report: [String: String] = [:]
    /// The whole message as text, followed by a decoded copy of its encoded parts.
    private(set) var whole: String

    init(_ letter: Data) {
        let lines = Self.lines(of: letter.prefix(Self.maximumBytes))
        fields = Self.fields(of: lines.prefix { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) })
        whole = String(decoding: Data(lines.joined(separator: [10])), as: UTF8.self)
        read(lines[...], depth: 0)
        // Servers that break the form of parts often write the report's fields all the same.
        if report["action"] == nil, let start = whole.range(of: "message/delivery-status", options: .caseInsensitive) {
            report = Self.fields(of: whole[start.upperBound...].split(separator: "\n").prefix { !$0.hasPrefix("--") }.map(String.init))
        }
    }

    /// Whether this is an out-of-office reply (RFC 3834); a mail server's bounce with the same header is not.
    var isAutomaticReply: Bool { fields["auto-submitted"]?.lowercased().hasPrefix("auto-replied") == true && !isOfServer && report.isEmpty }

    /// Whether anything shows that a program sent this, so that it must get no automatic answer (RFC 3834).
    var isFromProgram: Bool {
        func value(_ name: String) -> String { fields[name]?.lowercased() ?? "" }
        let subject: String = readable("subject")?.lowercased() ?? ""
        let hasNullSender: Bool = fields["return-path"].map { !$0.contains("@") } ?? false
        return hasNullSender || isOfServer || !report.isEmpty || value("content-type").hasPrefix("multipart/report")
            || !["", "no"].contains(value("auto-submitted").prefix(while: \.isLetter))
            || ["bulk", "list", "junk", "auto_reply"].contains(value("precedence"))
            || fields.keys.contains { $0.hasPrefix("list-") || Self.responderFields.contains($0) }
            || Self.responderSubjects.contains(where: subject.hasPrefix)
    }

    /// The header fields and the beginnings of subjects by which vacation responders without `Auto-Submitted` are known.
    private static let responderFields: Set<String> = ["x-autoreply", "x-autorespond", "x-auto-response-suppress"]
    private static let responderSubjects: [String] = [
        "auto:", "autoreply", "auto-reply", "auto reply", "automatic reply", "out of office", "автоответ", "автоматический ответ",
    ]

    /// Whether the sender is a mail server's own address, such as `mailer-daemon` or `postmaster`.
    var isOfServer: Bool { ["mailer-daemon", "mailer daemon", "postmaster"].contains(where: (fields["from"] ?? "").lowercased().contains) }

    /// A header field as people read it: its encoded words (RFC 2047) are decoded.
    func readable(_ name: String) -> String? {
        // Only so much is shown, and the blanks between two encoded words are no part of the text.
        fields[name]?.prefix(2000).replacing(#/=\?([\w-]+)\?([BbQq])\?([^?\s]*)\?=(?:\s+(?==\?))?/#) { word in
            let isBase64 = word.2.lowercased() == "b"
            let bytes = Self.decoded([Data(word.3.replacing("_", with: " ").utf8)], isBase64 ? "base64" : "quoted-printable")
            return Self.text(bytes, charset: word.1.lowercased()).replacing("\n", with: " ")
        }.description
    }

    private mutating func read(_ lines: ArraySlice<Data>, depth: Int) {
        let head = lines.prefix { !$0.isEmpty }
        let body = lines.dropFirst(head.count + 1)
        let fields = Self.fields(of: head.map { String(decoding: $0, as: UTF8.self) })
        let type = fields["content-type"]?.lowercased() ?? "text/plain"
        if type.hasPrefix("multipart/"), depth < Self.maximumDepth, let boundary = Self.parameter("boundary", of: fields["content-type"]) {
            let parts = body.split(omittingEmptySubsequences: false) { $0.starts(with: "--\(boundary)".utf8) }
            if parts.count > 1 {
                for part in parts.dropFirst().prefix(Self.maximumParts) { read(part, depth: depth + 1) }
                return
            }
        }
        let encoding = fields["content-transfer-encoding"]?.lowercased()
        let content = Self.lines(of: Self.decoded(body, encoding)).map { Self.text($0, charset: Self.parameter("charset", of: type)) }
        if encoding == "base64" || encoding == "quoted-printable" { whole += "\n" + content.joined(separator: "\n") }
        if type.contains("delivery-status") {
            if report.isEmpty { report = Self.fields(of: content) }
        } else if text.isEmpty, type.hasPrefix("text/plain") || type.hasPrefix("multipart/") {
            text = content.prefix { !Self.beginsCopy($0) }.joined(separator: "\n").trimmingCharacters(in: .whitespacesAndNewlines)
        }
    }

    /// Whether the copy of our letter begins with this line.
    private static func beginsCopy(_ line: String) -> Bool {
        let line = line.lowercased()
        return ["received:", "return-path:", "dkim-signature:", "content-type: message/rfc822"].contains(where: line.hasPrefix)
            || line.drop { $0 == " " }.hasPrefix("--") && ["copy of", "original message", "message follows"].contains(where: line.contains)
    }

    private static func lines(of bytes: Data) -> [Data] {
        bytes.split(separator: 10, omittingEmptySubsequences: false).map { $0.last == 13 ? $0.dropLast() : $0 }
    }

    /// Parses header lines, joining folded ones; of a repeated field the first value counts.
    private static func fields(of lines: [String]) -> [String: String] {
        var unfolded: [String] = []
        for line in lines {
            if line.first == " " || line.first == "\t", !unfolded.isEmpty {
                unfolded[unfolded.count - 1] += " " + line.trimmingCharacters(in: .whitespaces)
            } else {
                unfolded.append(line)
            }
        }
        let named = unfolded.compactMap { line -> (String, String)? in
            guard let colon = line.firstIndex(of: ":") else { return nil }
            return (line[..<colon].lowercased(), line[line.index(after: colon)...].trimmingCharacters(in: .whitespaces))
        }
        return Dictionary(named, uniquingKeysWith: { first, _ in first })
    }

    private static func parameter(_ name: String, of field: String?) -> String? {
        guard let field, let start = field.range(of: "\(name)=", options: .caseInsensitive) else { return nil }
        let rest = field[start.upperBound...]
        return String(rest.first == "\"" ? rest.dropFirst().prefix { $0 != "\"" } : rest.prefix { $0 != ";" && $0 != " " })
    }

    private static func decoded(_ lines: ArraySlice<Data>, _ encoding: String?) -> Data {
        let bytes = Data(lines.joined(separator: [10]))
        if encoding == "base64" { return Data(base64Encoded: bytes, options: .ignoreUnknownCharacters) ?? bytes }
        guard encoding == "quoted-printable" else { return bytes }
        let pieces = bytes.split(separator: UInt8(ascii: "="), omittingEmptySubsequences: false)
        return pieces.dropFirst().reduce(into: Data(pieces.first ?? Data())) { plain, piece in
            if piece.first == 10 {
                plain += piece.dropFirst()
            } else if piece.count >= 2, let byte = UInt8(String(decoding: piece.prefix(2), as: UTF8.self), radix: 16) {
                plain += [byte] + piece.dropFirst(2)
            } else {
                plain += [UInt8(ascii: "=")] + piece
            }
        }
    }

    private static func text(_ bytes: Data, charset: String?) -> String {
        (charset == "windows-1251" ? Windows1251.decode(bytes) : nil) ?? String(decoding: bytes, as: UTF8.self)
    }
}
