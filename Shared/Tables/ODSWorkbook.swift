/// A workbook of LibreOffice (OpenDocument).
enum ODSWorkbook {
    static func sheets(_ archive: Archive) throws(FileRefused) -> [Sheet] {
        let content = Content()
        try Markup.read("content.xml", of: archive, by: content)
        return content.sheets
    }

    private final class Content: MarkupReader {
        var sheets: [Sheet] = []
        private var builder = SheetBuilder()
        private var name = ""
        private var rowTimes = 1
        private var cellTimes = 1
        /// What the cell says of its value; a text says it in its paragraphs.
        private var value: String?
        private var text: [UInt8] = []
        private var paragraphs = 0
        private var isRemark = false

        func begins(_ name: String, _ attributes: Markup.Attributes) {
            switch name {
            case "table":
                self.name = attributes["name"] ?? ""
                builder = SheetBuilder()
            case "table-row":
                rowTimes = Self.times(attributes["number-rows-repeated"])
                builder.beginRow(isHidden: attributes["visibility"].map { $0 != "visible" } ?? false)
            case "table-cell", "covered-table-cell":
                cellTimes = Self.times(attributes["number-columns-repeated"])
                text.removeAll(keepingCapacity: true)
                paragraphs = 0
                value =
                    switch attributes["value-type"] {
                    case "float", "currency", "percentage": attributes["value"].map { WrittenNumber.text($0, .plain) }
                    case "date": attributes["date-value"]?.replacing("T", with: " ")
                    case "boolean": attributes["boolean-value"] == "true" ? "да" : "нет"
                    default: nil
                    }
            case "p":
                if paragraphs > 0 { text.append(32) }
                paragraphs += 1
            case "s", "tab", "line-break": text.append(32)
            case "annotation": isRemark = true
            default: break
            }
        }

        private static func times(_ text: String?) -> Int { min(max(1, text.flatMap { Int($0) } ?? 1), SheetBuilder.last) }

        func says(_ text: UnsafeBufferPointer<CChar>) {
            if paragraphs > 0, !isRemark { self.text.append(contentsOf: text.lazy.map { UInt8(bitPattern: $0) }) }
        }

        func ends(_ name: String) throws(FileRefused) {
            switch name {
            case "annotation":
                isRemark = false
                paragraphs = 0
            case "table-cell", "covered-table-cell":
                let written = String(decoding: text, as: UTF8.self).plain
                // A number that is shown with zeros in front is a name for somebody, and meant as it is shown.
                let isPadded = written.first == "0" && written.count > 1 && written.utf8.allSatisfy { (48...57).contains($0) }
                let shown = isPadded ? written : value ?? written
                if shown.isEmpty {
                    builder.skip(columns: cellTimes)
                } else {
                    for _ in 0..<cellTimes { try builder.add(shown) }
                }
                text.removeAll(keepingCapacity: true)
                value = nil
            case "table-row": try builder.endRow(times: rowTimes)
            case "table": sheets.append(builder.sheet(self.name, isHidden: false))
            default: break
            }
        }
    }
}
