/// A workbook in the XML of Excel 2003 (SpreadsheetML), which programs save under the name of an XLS file.
enum XMLWorkbook {
    /// - Returns: no sheets for XML of another kind.
    static func sheets(_ text: String, within budget: TableBudget) throws(FileRefused) -> [Sheet] {
        let content = Content(budget)
        let xml = try XMLReader(content, isUTF8: true)
        let bytes = Array(text.utf8.drop { $0 != UInt8(ascii: "<") })
        try bytes.withUnsafeBytes { piece in Result { () throws(FileRefused) in try xml.take(piece) } }.get()
        // A file that is cut off would lose its last sheet.
        guard !content.isInSheet else { throw Archive.damaged }
        return content.sheets
    }

    private final class Content: XMLHandler {
        private static let namedFormats: [String: WrittenNumber.Format] = [
            "Fixed": .decimals(2), "Standard": .decimals(2), "Currency": .decimals(2), "Euro Currency": .decimals(2),
            "Percent": .percent(decimals: 2), "Scientific": .plain, "Yes/No": .plain, "True/False": .plain,
        ]

        var sheets: [Sheet] = []
        var isInSheet = false
        private var builder: SheetBuilder
        private var formats: [String: WrittenNumber.Format] = [:]
        private var name = ""
        private var style = ""
        private var type = ""
        private var isHidden = false
        private var isData = false
        private var isComment = false
        private var hasFormula = false
        private var columns = 0
        private var place = 0
        private var across = 0
        private var rowTimes = 1
        private var text: [UInt8] = []

        init(_ budget: TableBudget) { builder = SheetBuilder(budget) }

        func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
            func number(_ name: StaticString) -> Int? { attributes[name].flatMap { Int($0) }.map { min(max(0, $0), SheetBuilder.last) } }
            switch name {
            case "Style": style = attributes["ID"] ?? ""
            case "NumberFormat": formats[style] = attributes["Format"].map { Self.namedFormats[$0] ?? WrittenNumber.Format(code: $0) }
            case "Worksheet": (self.name, isHidden, isInSheet, columns) = (attributes["Name"] ?? "", false, true, 0)
            case "Column":
                let first = number("Index").map { $0 - 1 } ?? columns
                let count = 1 + (number("Span") ?? 0)
                if attributes["Hidden"] == "1" { try builder.hide(columns: first, count: count) }
                columns = first + count
            case "Row":
                builder.beginRow(number("Index"), isHidden: attributes["Hidden"] == "1")
                rowTimes = 1 + (number("Span") ?? 0)
            case "Cell":
                (place, across) = (number("Index").map { max(0, $0 - 1) } ?? builder.column, number("MergeAcross") ?? 0)
                (style, type, hasFormula, text) = (attributes["StyleID"] ?? "", "", attributes.contains("Formula"), [])
                try builder.span(from: place, columns: across + 1, rows: 1 + (number("MergeDown") ?? 0))
            case "Comment": isComment = true
            case "Data" where !isComment: (type, isData) = (attributes["Type"] ?? "String", true)
            case "Visible": (isData, text) = (true, [])
            default: break
            }
        }

        func says(_ text: UnsafeBufferPointer<CChar>) throws(FileRefused) {
            if isData { try self.text.gather(text) }
        }

        func ends(_ name: String) throws(FileRefused) {
            switch name {
            case "Comment": isComment = false
            case "Data": isData = false
            case "Visible": (isData, isHidden) = (false, String(decoding: text, as: UTF8.self).hasSuffix("Hidden"))
            case "Cell":
                try builder.add(shown, at: place)
                builder.skip(columns: across)
                text = []
            case "Row": try builder.endRow(times: rowTimes)
            case "Worksheet":
                sheets.append(try builder.finish(self.name, isHidden: isHidden))
                isInSheet = false
            default: break
            }
        }

        private var shown: String {
            let written = String(decoding: text, as: UTF8.self)
            if hasFormula, written.isEmpty, type != "String" { return Sheet.uncalculated }
            switch type {
            case "Number": return WrittenNumber.text(written, formats[style] ?? .plain)
            case "DateTime": return WrittenNumber.moment(iso: written)
            case "Boolean": return written == "1" ? "да" : "нет"
            case "Error": return Sheet.error(written)
            default: return written
            }
        }
    }
}
