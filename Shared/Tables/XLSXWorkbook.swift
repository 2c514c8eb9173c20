/// A workbook of Excel since 2007 (ECMA-376), as far as lists need it.
enum XLSXWorkbook {
    static func sheets(_ archive: Archive) throws(FileRefused) -> [Sheet] {
        let book = Workbook()
        try Markup.read("xl/workbook.xml", of: archive, by: book)
        let links = Links()
        try Markup.read("xl/_rels/workbook.xml.rels", of: archive, by: links)
        let styles = Styles()
        try Markup.read("xl/styles.xml", of: archive, by: styles)
        let texts = Texts()
        try Markup.read("xl/sharedStrings.xml", of: archive, by: texts)
        var sheets: [Sheet] = []
        for sheet in book.sheets {
            guard let target = links.targets[sheet.link] else { continue }
            let cells = Cells(texts: texts.all, formats: styles.formats, startsIn1904: book.startsIn1904)
            let path = target.hasPrefix("/") ? String(target.dropFirst()) : "xl/" + target
            // A sheet of charts has no cells.
            guard try Markup.read(path, of: archive, by: cells) else { continue }
            sheets.append(cells.builder.sheet(sheet.name, isHidden: sheet.isHidden))
        }
        return sheets
    }

    /// Which sheets there are, in their order.
    private final class Workbook: MarkupReader {
        var sheets: [(name: String, link: String, isHidden: Bool)] = []
        var startsIn1904 = false

        func begins(_ name: String, _ attributes: Markup.Attributes) {
            if name == "sheet" {
                sheets.append((attributes["name"] ?? "", attributes["id"] ?? "", attributes["state"].map { $0 != "visible" } ?? false))
            } else if name == "workbookPr" {
                startsIn1904 = ["1", "true"].contains(attributes["date1904"])
            }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) {}
    }

    /// Where the parts lie.
    private final class Links: MarkupReader {
        var targets: [String: String] = [:]

        func begins(_ name: String, _ attributes: Markup.Attributes) {
            if name == "Relationship", let id = attributes["Id"] { targets[id] = attributes["Target"] }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) {}
    }

    /// How cells show their numbers, by the number of their style.
    private final class Styles: MarkupReader {
        var formats: [WrittenNumber.Format] = []
        private var codes: [Int: String] = [:]
        private var isOfCells = false

        func begins(_ name: String, _ attributes: Markup.Attributes) {
            switch name {
            case "numFmt": if let id = attributes["numFmtId"].flatMap({ Int($0) }) { codes[id] = attributes["formatCode"] }
            case "cellXfs": isOfCells = true
            case "xf" where isOfCells:
                let id = attributes["numFmtId"].flatMap { Int($0) } ?? 0
                formats.append(codes[id].map { WrittenNumber.Format(code: $0) } ?? WrittenNumber.Format(builtIn: id))
            default: break
            }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) { if name == "cellXfs" { isOfCells = false } }
    }

    /// The texts that cells refer to by number.
    private final class Texts: MarkupReader {
        var all: [String] = []
        private var current: [UInt8] = []
        private var isText = false
        /// Phonetic guides, which East Asian texts may have, are not part of the cell's text.
        private var isSpoken = false

        func begins(_ name: String, _ attributes: Markup.Attributes) {
            switch name {
            case "si": current.removeAll(keepingCapacity: true)
            case "rPh": isSpoken = true
            case "t": isText = !isSpoken
            default: break
            }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) { if isText { current.append(contentsOf: text.lazy.map { UInt8(bitPattern: $0) }) } }
        func ends(_ name: String) {
            switch name {
            case "si": all.append(String(decoding: current, as: UTF8.self))
            case "rPh": isSpoken = false
            case "t": isText = false
            default: break
            }
        }
    }

    private final class Cells: MarkupReader {
        var builder = SheetBuilder()
        private let texts: [String]
        private let formats: [WrittenNumber.Format]
        private let startsIn1904: Bool
        private var place: Int?
        private var kind = ""
        private var style = 0
        private var value: [UInt8] = []
        private var isValue = false

        init(texts: [String], formats: [WrittenNumber.Format], startsIn1904: Bool) {
            self.texts = texts
            self.formats = formats
            self.startsIn1904 = startsIn1904
        }

        func begins(_ name: String, _ attributes: Markup.Attributes) {
            switch name {
            case "row":
                builder.beginRow(attributes["r"].flatMap { Int($0) }, isHidden: ["1", "true"].contains(attributes["hidden"]))
            case "c":
                place = attributes["r"].flatMap { Self.column($0) }
                kind = attributes["t"] ?? "n"
                style = attributes["s"].flatMap { Int($0) } ?? 0
                value.removeAll(keepingCapacity: true)
            case "v", "t": isValue = true
            default: break
            }
        }

        func says(_ text: UnsafeBufferPointer<CChar>) { if isValue { value.append(contentsOf: text.lazy.map { UInt8(bitPattern: $0) }) } }

        func ends(_ name: String) throws(FileRefused) {
            switch name {
            case "v", "t": isValue = false
            case "c": try builder.add(text, at: place)
            case "row": try builder.endRow()
            default: break
            }
        }

        private var text: String {
            let written = String(decoding: value, as: UTF8.self)
            switch kind {
            case "s": return Int(written).flatMap { texts.indices.contains($0) ? texts[$0] : nil } ?? ""
            case "b": return written == "1" ? "да" : "нет"
            case "n" where !written.isEmpty:
                return WrittenNumber.text(written, formats.indices.contains(style) ? formats[style] : .plain, startsIn1904: startsIn1904)
            default: return written
            }
        }

        /// `AB12` is column 27.
        private static func column(_ reference: String) -> Int? {
            let number = reference.utf8.prefix { $0 > 64 }.reduce(0) { min($0, 100_000) * 26 + Int($1 & 31) }
            return number > 0 ? number - 1 : nil
        }
    }
}
