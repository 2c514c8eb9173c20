/// A workbook of LibreOffice (OpenDocument).
enum ODSWorkbook {
    static func sheets(_ archive: Archive) throws(FileRefused) -> [Sheet] {
        let content = Content(archive.budget)
        try read(archive, by: content)
        return content.sheets
    }

    /// Reads the content of any OpenDocument file, unless it has a password.
    static func read(_ archive: Archive, by content: any XMLHandler) throws(FileRefused) {
        let manifest = Manifest()
        try XMLReader.read("META-INF/manifest.xml", of: archive, by: manifest)
        guard !manifest.isEncrypted else { throw Archive.locked }
        try XMLReader.read("content.xml", of: archive, by: content, limit: .max)
    }

    private final class Manifest: XMLHandler {
        var isEncrypted = false

        func begins(_ name: String, _ attributes: XMLReader.Attributes) { if name == "encryption-data" { isEncrypted = true } }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) {}
    }

    private final class Content: XMLHandler {
        var sheets: [Sheet] = []
        private var builder: SheetBuilder
        private var name = ""
        private var rowTimes = 1
        private var cellTimes = 1
        /// The cell's typed value from its attributes; nil for a text, which is in the cell's paragraphs.
        private var value: String?
        private var text: [UInt8] = []
        private var paragraphs = 0
        private var isRemark = false
        private var type: String?
        private var hasFormula = false
        private var style = ""
        private var hidingStyles: Set<String> = []
        private var isHidden = false
        private var columns = 0

        init(_ budget: TableBudget) { builder = SheetBuilder(budget) }

        func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
            switch name {
            case "style": style = attributes["name"] ?? ""
            case "table-properties" where attributes["display"] == "false":
                guard hidingStyles.count < TableLimits.sheets else { throw TableLimits.tooComplex }
                hidingStyles.insert(style)
            case "table":
                self.name = attributes["name"] ?? ""
                isHidden = attributes["style-name"].map { hidingStyles.contains($0) } ?? false
                columns = 0
            case "table-column":
                let count = Self.times(attributes["number-columns-repeated"])
                if attributes["visibility"].map({ $0 != "visible" }) ?? false { try builder.hide(columns: columns, count: count) }
                columns = min(columns + count, SheetBuilder.last)
            case "table-row":
                rowTimes = Self.times(attributes["number-rows-repeated"])
                builder.beginRow(isHidden: attributes["visibility"].map { $0 != "visible" } ?? false)
            case "table-cell", "covered-table-cell":
                cellTimes = Self.times(attributes["number-columns-repeated"])
                text.removeAll(keepingCapacity: true)
                paragraphs = 0
                (type, hasFormula) = (attributes["value-type"], attributes.contains("formula"))
                try builder.span(
                    from: builder.column, columns: Self.times(attributes["number-columns-spanned"]),
                    rows: Self.times(attributes["number-rows-spanned"]))
                value =
                    switch type {
                    case "float", "currency", "percentage": attributes["value"]
                    case "date": attributes["date-value"].map { WrittenNumber.moment(iso: $0) }
                    case "time": attributes["time-value"].flatMap { WrittenNumber.time(duration: $0) }
                    case "boolean": attributes["boolean-value"] == "true" ? "да" : "нет"
                    default: nil
                    }
            case _ where isRemark: break
            case "p":
                if paragraphs > 0 { text.append(10) }
                paragraphs += 1
            case "s", "tab": text.append(32)
            case "line-break": text.append(10)
            case "annotation": isRemark = true
            default: break
            }
        }

        private static func times(_ text: String?) -> Int { min(max(1, text.flatMap { Int($0) } ?? 1), SheetBuilder.last) }

        func says(_ text: UnsafeBufferPointer<CChar>) throws(FileRefused) {
            if paragraphs > 0, !isRemark { try self.text.gather(text) }
        }

        func ends(_ name: String) throws(FileRefused) {
            switch name {
            case "annotation": isRemark = false
            case "table-cell", "covered-table-cell":
                let shown = shown
                if shown.isEmpty {
                    builder.skip(columns: cellTimes)
                } else {
                    for _ in 0..<cellTimes { try builder.add(shown) }
                }
                text.removeAll(keepingCapacity: true)
                value = nil
            case "table-row": try builder.endRow(times: rowTimes)
            case "table": sheets.append(try builder.finish(self.name, isHidden: isHidden))
            default: break
            }
        }

        private var shown: String {
            let written = String(decoding: text, as: UTF8.self).cell
            if hasFormula {
                if written.isEmpty, type == nil { return Sheet.uncalculated }
                if written.hasPrefix("Err:") || written.hasPrefix("Ошибка:") || Sheet.fault(of: written) != nil {
                    return Sheet.error(written)
                }
            }
            guard let value else { return written }
            guard type == "float" || type == "currency" || type == "percentage" else { return value }
            return WrittenNumber.text(value, shownAs: written, isPercentage: type == "percentage")
        }
    }
}
