public import Foundation

/// A table as text in UTF-8, with the quoting and the line ends of RFC 4180. What a spreadsheet would run as a formula gets an apostrophe.
public struct CSV: Sendable {
    /// The CSV dialect, chosen by who reads the file.
    public enum Form: Sendable {
        /// People, in a Russian spreadsheet: with the byte order mark and semicolons.
        case spreadsheet
        /// Programs: commas, and no mark. People open these files too.
        case plain
    }

    private let form: Form
    private var bytes: [UInt8]

    public init(_ form: Form, columns: [String], rows: [[String]] = []) {
        self.form = form
        bytes = form == .spreadsheet ? [0xEF, 0xBB, 0xBF] : []
        add(columns)
        for row in rows { add(row) }
    }

    /// All that is written and not yet taken.
    public var data: Data { Data(bytes) }

    /// Hands out what is written and forgets it, so that a long table need not be in memory whole.
    public mutating func take() -> Data {
        defer { bytes.removeAll(keepingCapacity: true) }
        return data
    }

    public mutating func add(_ row: [String]) {
        for (index, cell) in row.enumerated() {
            if index > 0 { bytes.append(separator) }
            // An empty line would be no row.
            write(cell, isAlone: row.count == 1)
        }
        bytes.append(contentsOf: "\r\n".utf8)
    }

    private var separator: UInt8 { form == .spreadsheet ? UInt8(ascii: ";") : UInt8(ascii: ",") }

    private mutating func write(_ cell: String, isAlone: Bool) {
        let quote = UInt8(ascii: "\"")
        let separator = separator
        // A spreadsheet of another country splits at commas and tabs, and must not find a formula behind one.
        let isQuoted = isAlone || cell.utf8.contains { $0 == separator || $0 == quote || $0 == UInt8(ascii: ",") || $0 < 0x20 }
        if isQuoted { bytes.append(quote) }
        if Self.looksLikeFormula(cell) { bytes.append(UInt8(ascii: "'")) }
        if isQuoted {
            for byte in cell.utf8 {
                if byte == quote { bytes.append(quote) }
                bytes.append(byte)
            }
            bytes.append(quote)
        } else {
            bytes.append(contentsOf: cell.utf8)
        }
    }

    /// Returns whether a spreadsheet would run a cell as a formula; a lone sign and a negative number are safe.
    private static func looksLikeFormula(_ cell: String) -> Bool {
        let text = cell.utf8.drop { $0 <= 0x20 }
        guard let first = text.first, "=+-@".utf8.contains(first), !text.dropFirst().isEmpty else { return false }
        return first != UInt8(ascii: "-") || !text.dropFirst().allSatisfy { "0123456789.,".utf8.contains($0) }
    }
}
