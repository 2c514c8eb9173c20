/// A workbook of Excel since 2007 (ECMA-376), as far as lists need it.
enum XLSXWorkbook {
    /// - Parameter account: is told of the rows in which something is struck through.
    static func sheets(_ archive: Archive, noting account: inout CellAccount) throws(FileRefused) -> [Sheet] {
        let book = Workbook()
        try XMLReader.read("xl/workbook.xml", of: archive, by: book)
        let links = Links()
        try XMLReader.read("xl/_rels/workbook.xml.rels", of: archive, by: links)
        let styles = Styles()
        try XMLReader.read("xl/styles.xml", of: archive, by: styles)
        let texts = Texts(archive.budget)
        try XMLReader.read("xl/sharedStrings.xml", of: archive, by: texts, limit: .max)
        var sheets: [Sheet] = []
        var builder = SheetBuilder(archive.budget)
        for sheet in book.sheets {
            guard let target = links.targets[sheet.link]?.replacing("\\", with: "/") else { continue }
            let cells = Cells(builder, texts: texts.all, formats: styles.formats, startsIn1904: book.startsIn1904)
            (cells.struckStyles, cells.struckTexts) = (styles.struck, texts.struck)
            let path = target.hasPrefix("/") ? String(target.dropFirst()) : "xl/" + target
            // A sheet of charts has no cells.
            guard try XMLReader.read(path, of: archive, by: cells, limit: .max) else { continue }
            sheets.append(try cells.builder.finish(sheet.name, isHidden: sheet.isHidden))
            builder = cells.builder
            guard !cells.struckRows.isEmpty else { continue }
            let rows = cells.struckRows.prefix(100).map(String.init).joined(separator: ", ") + (cells.struckRows.count > 100 ? " …" : "")
            account.guess(struck(sheet: sheet.name, rows: rows))
        }
        return sheets
    }

    static func struck(sheet: String, rows: String) -> Sentence {
        Sentence("Struck through, but read: sheet «%@», rows %@. Delete from the file what is not to be loaded.", sheet, rows)
    }

    /// Whether a `strike` element turns the line on: some programs write one that turns it off into every font.
    private static func strikes(_ attributes: XMLReader.Attributes) -> Bool { !["0", "false"].contains(attributes["val"]) }

    /// A text without the escapes in which the format keeps what XML cannot: `_x000D_`. Lines end with a line feed.
    private static func unescaped(_ bytes: [UInt8]) -> String {
        guard bytes.contains(UInt8(ascii: "_")) || bytes.contains(13) else { return String(decoding: bytes, as: UTF8.self) }
        let source = Array(String(decoding: bytes, as: UTF8.self).utf16)
        var units: [UInt16] = []
        var place = 0
        while place < source.count {
            if source[place...].starts(with: "_x".utf16), place + 6 < source.count, source[place + 6] == 95,
                let unit = UInt16(String(decoding: source[(place + 2)..<(place + 6)], as: UTF16.self), radix: 16)
            {
                units.append(unit < 32 && ![9, 10, 13].contains(unit) ? 32 : unit)
                place += 7
            } else {
                units.append(source[place])
                place += 1
            }
        }
        return String(decoding: units, as: UTF16.self).replacing("\r\n", with: "\n").replacing("\r", with: "\n")
    }

    /// Which sheets there are, in their order.
    private final class Workbook: XMLHandler {
        var sheets: [(name: String, link: String, isHidden: Bool)] = []
        var startsIn1904 = false

        func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
            if name == "sheet" {
                guard sheets.count < TableLimits.sheets else { throw TableLimits.tooComplex }
                sheets.append((attributes["name"] ?? "", attributes["id"] ?? "", attributes["state"].map { $0 != "visible" } ?? false))
            } else if name == "workbookPr" {
                startsIn1904 = ["1", "true"].contains(attributes["date1904"])
            }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) {}
    }

    /// Collects the paths of the workbook's parts, by relationship id.
    private final class Links: XMLHandler {
        var targets: [String: String] = [:]

        func begins(_ name: String, _ attributes: XMLReader.Attributes) {
            if name == "Relationship", let id = attributes["Id"] { targets[id] = attributes["Target"] }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) {}
    }

    /// How cells show their numbers, by the number of their style.
    private final class Styles: XMLHandler {
        var formats: [WrittenNumber.Format] = []
        private var codes: [Int: WrittenNumber.Format] = [:]
        private var isOfCells = false
        /// The styles whose font is struck through.
        var struck: Set<Int> = []
        private var struckFonts: Set<Int> = []
        /// The number of the font that is being read; nil outside the list of fonts.
        private var font: Int?

        func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
            guard formats.count + codes.count <= TableLimits.styles else { throw TableLimits.tooComplex }
            switch name {
            case "numFmt":
                guard let id = attributes["numFmtId"].flatMap({ Int($0) }) else { return }
                codes[id] = attributes["formatCode"].map { WrittenNumber.Format(code: $0) }
            case "cellXfs": isOfCells = true
            case "fonts": font = -1
            case "font": font = font.map { $0 + 1 }
            case "strike": if let font, strikes(attributes) { struckFonts.insert(font) }
            case "xf" where isOfCells:
                if struckFonts.contains(attributes["fontId"].flatMap { Int($0) } ?? 0) { struck.insert(formats.count) }
                let id = attributes["numFmtId"].flatMap { Int($0) } ?? 0
                formats.append(codes[id] ?? WrittenNumber.Format(builtIn: id))
            default: break
            }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) {}
        func ends(_ name: String) {
            if name == "cellXfs" { isOfCells = false }
            if name == "fonts" { font = nil }
        }
    }

    /// The texts that cells refer to by number.
    private final class Texts: XMLHandler {
        var all: [String] = []
        /// The indices of the texts of which a part is struck through.
        var struck: Set<Int> = []
        private var current: [UInt8] = []
        private var isText = false
        /// Phonetic guides, which East Asian texts may have, are not part of the cell's text.
        private var isSpoken = false
        private var budget: TableBudget

        init(_ budget: TableBudget) { self.budget = budget }

        func begins(_ name: String, _ attributes: XMLReader.Attributes) {
            switch name {
            case "si": current.removeAll(keepingCapacity: true)
            case "rPh": isSpoken = true
            case "t": isText = !isSpoken
            case "strike": if strikes(attributes) { struck.insert(all.count) }
            default: break
            }
        }
        func says(_ text: UnsafeBufferPointer<CChar>) throws(FileRefused) { if isText { try current.gather(text) } }
        func ends(_ name: String) throws(FileRefused) {
            switch name {
            case "si":
                try budget.spend(cells: 1, text: current.count)
                all.append(unescaped(current))
            case "rPh": isSpoken = false
            case "t": isText = false
            default: break
            }
        }
    }

    private final class Cells: XMLHandler {
        var builder: SheetBuilder
        var struckStyles: Set<Int> = []
        var struckTexts: Set<Int> = []
        private(set) var struckRows: [Int] = []
        private var isStruck = false
        private let texts: [String]
        private let formats: [WrittenNumber.Format]
        private let startsIn1904: Bool
        private var place: Int?
        private var kind = ""
        private var style = 0
        private var value: [UInt8] = []
        private var isValue = false
        private var isSpoken = false
        private var hasFormula = false
        private var hasValue = false
        /// Whether the cell has an inline string. A cached value beside it is the same text again.
        private var isInline = false
        /// Whether what is being read is an inline string, and not a value.
        private var isText = false

        init(_ builder: SheetBuilder, texts: [String], formats: [WrittenNumber.Format], startsIn1904: Bool) {
            self.builder = builder
            self.texts = texts
            self.formats = formats
            self.startsIn1904 = startsIn1904
        }

        func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
            switch name {
            case "row":
                builder.beginRow(attributes["r"].flatMap { Int($0) }, isHidden: ["1", "true"].contains(attributes["hidden"]))
            case "c":
                place = attributes["r"].flatMap { Self.column($0) }
                kind = attributes["t"] ?? "n"
                style = attributes["s"].flatMap { Int($0) } ?? 0
                value.removeAll(keepingCapacity: true)
                (hasFormula, hasValue, isStruck) = (false, false, struckStyles.contains(style))
                isInline = false
            case "strike": if strikes(attributes) { isStruck = true }
            case "v" where !isInline:
                value.removeAll(keepingCapacity: true)
                (isValue, hasValue, isText) = (true, true, false)
            case "t" where !isSpoken: (isValue, hasValue, isText) = (true, true, true)
            case "f": hasFormula = true
            case "rPh": isSpoken = true
            case "col" where ["1", "true"].contains(attributes["hidden"]):
                guard let first = attributes["min"].flatMap({ Int32($0) }), let last = attributes["max"].flatMap({ Int32($0) }) else {
                    return
                }
                try builder.hide(columns: Int(first) - 1, count: Int(last) - Int(first) + 1)
            case "mergeCell":
                let corners = (attributes["ref"] ?? "").split(separator: ":")
                let columns = corners.compactMap { Self.column(String($0)) }
                let rows = corners.compactMap { Int($0.drop(while: \.isLetter)) }
                guard columns.count == 2, rows.count == 2, columns[0] <= columns[1], rows[0] <= rows[1] else { return }
                try builder.merge(rows: rows[0]...rows[1], columns: columns[0]...columns[1])
            default: break
            }
        }

        func says(_ text: UnsafeBufferPointer<CChar>) throws(FileRefused) {
            guard isValue else { return }
            if isText, !isInline {
                value.removeAll(keepingCapacity: true)
                isInline = true
            }
            try value.gather(text)
        }

        func ends(_ name: String) throws(FileRefused) {
            switch name {
            case "v", "t": isValue = false
            case "rPh": isSpoken = false
            case "c":
                let shown = text
                try builder.add(shown, at: place)
                if isStruck || hasStruckText, !shown.cell.isEmpty, struckRows.last != builder.lastNumber {
                    struckRows.append(builder.lastNumber)
                }
                value.removeAll(keepingCapacity: true)
            case "row": try builder.endRow()
            default: break
            }
        }

        private var hasStruckText: Bool {
            !struckTexts.isEmpty && kind == "s" && !isInline
                && struckTexts.contains(Int(String(decoding: value, as: UTF8.self)) ?? -1)
        }

        private var text: String {
            // A formula may give an empty text; then the file says so.
            if hasFormula, value.isEmpty, !(hasValue && kind == "str") { return Sheet.uncalculated }
            let written = unescaped(value)
            guard !written.isEmpty else { return "" }
            switch kind {
            case _ where isInline: return written
            case "e": return Sheet.error(written)
            case "d": return WrittenNumber.moment(iso: written)
            case "s": return Int(written).flatMap { texts.indices.contains($0) ? texts[$0] : nil } ?? ""
            case "b": return written == "1" ? "да" : "нет"
            case "n":
                return WrittenNumber.text(written, formats.indices.contains(style) ? formats[style] : .plain, startsIn1904: startsIn1904)
            default: return written
            }
        }

        /// Returns the column index, from 0, of a cell reference: `AB12` gives 27.
        private static func column(_ reference: String) -> Int? {
            let number = reference.utf8.prefix { $0 > 64 }.reduce(0) { min($0, 100_000) * 26 + Int($1 & 31) }
            return number > 0 ? number - 1 : nil
        }
    }
}
