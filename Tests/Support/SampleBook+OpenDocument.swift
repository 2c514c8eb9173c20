public import Foundation

extension SampleBook {
    /// The book as a LibreOffice text document: a table for each visible sheet, with its merged cells.
    public var odt: Data { Self.odt(openTables) }

    /// The visible sheets as a LibreOffice workbook. A covered cell keeps its text, as it does there.
    public var ods: Data { Self.zip([("content.xml", "<office:spreadsheet>\(openTables)</office:spreadsheet>")]) }

    /// A LibreOffice text document with this XML as its body.
    public static func odt(_ body: String) -> Data {
        zip([("mimetype", "application/vnd.oasis.opendocument.text"), ("content.xml", "<office:text>\(body)</office:text>")])
    }

    private var openTables: String { sheets.filter { !$0.isHidden }.map(Self.openTable).joined() }

    private static func openTable(_ sheet: Sheet) -> String {
        let ranges: [(rows: ClosedRange<Int>, columns: ClosedRange<Int>)] = sheet.merges.map { merge in
            let rows: [Int] = merge.split(separator: ":").map { (Int($0.dropFirst()) ?? 1) - 1 }
            let columns: [Int] = merge.split(separator: ":").map { Int($0.utf8.first ?? 65) - 65 }
            return (rows[0]...rows[1], columns[0]...columns[1])
        }
        let width: Int = sheet.rows.map(\.count).max() ?? 0
        var xml: String = "<table:table>"
        for (index, row) in sheet.rows.enumerated() {
            xml += "<table:table-row>"
            for column in 0..<width {
                var name: String = "table:table-cell"
                var spans: String = ""
                if let (rows, columns) = ranges.first(where: { $0.rows.contains(index) && $0.columns.contains(column) }) {
                    if rows.lowerBound == index, columns.lowerBound == column {
                        spans = " table:number-rows-spanned='\(rows.count)' table:number-columns-spanned='\(columns.count)'"
                    } else {
                        name = "table:covered-table-cell"
                    }
                }
                xml += "<\(name)\(spans)><text:p>\(escaped(row.dropFirst(column).first ?? ""))</text:p></\(name)>"
            }
            xml += "</table:table-row>"
        }
        return xml + "</table:table>"
    }
}
