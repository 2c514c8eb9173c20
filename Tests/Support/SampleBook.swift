public import Foundation

/// A workbook that a test writes down, with merged and hidden cells.
public struct SampleBook: Sendable {
    public struct Sheet: Sendable {
        public var name: String
        /// Texts. One that begins with `<c` is the XML of its cell, for numbers, errors and formulas.
        public var rows: [[String]]
        /// Like `A2:A3`.
        public var merges: [String]
        public var isHidden: Bool
        /// From 0.
        public var hiddenColumns: [Int] = []

        /// - Parameter text: a line for each row, with `;` between its cells.
        public init(_ name: String = "Лист1", _ text: String, merges: [String] = [], isHidden: Bool = false) {
            (self.name, self.merges, self.isHidden) = (name, merges, isHidden)
            rows = text.components(separatedBy: "\n").map { $0.components(separatedBy: ";") }
        }
    }

    public var sheets: [Sheet]
    /// The codes of number formats; a cell names the first as `s="1"`.
    public var formats: [String] = []
    public var startsIn1904 = false

    public init(_ sheets: [Sheet]) { self.sheets = sheets }

    /// A book of one sheet: a line for each row, with `;` between its cells.
    public init(_ text: String, merges: [String] = []) { sheets = [Sheet("Лист1", text, merges: merges)] }

    public var xlsx: Data { Self.zip(parts) }

    /// The parts of the XLSX file by their names.
    public var parts: [(name: String, text: String)] {
        let listed = sheets.enumerated().map {
            "<sheet name=\"\(Self.escaped($1.name))\" id=\"s\($0)\" state=\"\($1.isHidden ? "hidden" : "visible")\"/>"
        }
        let links = sheets.indices.map { "<Relationship Id=\"s\($0)\" Target=\"worksheets/\($0).xml\"/>" }
        let codes = formats.enumerated().map { "<numFmt numFmtId=\"\(164 + $0)\" formatCode=\"\(Self.escaped($1))\"/>" }.joined()
        let styles = formats.indices.map { "<xf numFmtId=\"\(164 + $0)\"/>" }.joined()
        return [
            ("xl/workbook.xml", "<workbook><workbookPr date1904=\"\(startsIn1904)\"/><sheets>\(listed.joined())</sheets></workbook>"),
            ("xl/_rels/workbook.xml.rels", "<Relationships>\(links.joined())</Relationships>"),
            ("xl/styles.xml", "<styleSheet><numFmts>\(codes)</numFmts><cellXfs><xf numFmtId=\"0\"/>\(styles)</cellXfs></styleSheet>"),
        ] + sheets.enumerated().map { ("xl/worksheets/\($0).xml", Self.xml($1)) }
    }

    private static func xml(_ sheet: Sheet) -> String {
        let rows = sheet.rows.map { row in
            "<row>" + row.map { $0.hasPrefix("<c") ? $0 : "<c t=\"inlineStr\"><is><t>\(escaped($0))</t></is></c>" }.joined() + "</row>"
        }
        let hidden = sheet.hiddenColumns.map { "<col min=\"\($0 + 1)\" max=\"\($0 + 1)\" hidden=\"1\"/>" }.joined()
        let merges = sheet.merges.map { "<mergeCell ref=\"\($0)\"/>" }.joined()
        return "<worksheet><cols>\(hidden)</cols><sheetData>\(rows.joined())</sheetData><mergeCells>\(merges)</mergeCells></worksheet>"
    }

    static func escaped(_ text: String) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing("\"", with: "&quot;")
    }

    /// A ZIP archive without compression.
    public static func zip(_ parts: [(name: String, text: String)]) -> Data {
        func number(_ value: Int, _ size: Int) -> [UInt8] { (0..<size).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) } }
        var body: [UInt8] = []
        var directory: [UInt8] = []
        for part in parts {
            let name = Array(part.name.utf8)
            let content = Array(part.text.utf8)
            var sum: UInt32 = ~0
            for byte in content { sum = sums[Int(UInt8(truncatingIfNeeded: sum) ^ byte)] ^ (sum >> 8) }
            let sizes = [number(Int(~sum), 4), number(content.count, 4), number(content.count, 4), number(name.count, 4)]
            let facts = Array(([number(20, 8), number(33, 2)] + sizes).joined())
            directory += [[0x50, 0x4B, 1, 2, 20, 0], facts, number(0, 10), number(body.count, 4), name].joined()
            body += [[0x50, 0x4B, 3, 4], facts, name, content].joined()
        }
        let end = [
            number(0x0605_4B50, 8), number(parts.count, 2), number(parts.count, 2), number(directory.count, 4), number(body.count, 6),
        ]
        return Data(body + directory + end.joined())
    }

    /// The table of CRC-32.
    private static let sums: [UInt32] = (0..<256).map { (byte: UInt32) in
        (0..<8).reduce(byte) { sum, _ in sum & 1 == 1 ? 0xEDB8_8320 ^ (sum >> 1) : sum >> 1 }
    }
}
