import Foundation
import Kernel

/// A document of Word or LibreOffice: its tables as sheets, each with the paragraphs above it as its first rows.
///
/// A table that goes on with the one before it joins its sheet, and the paragraphs between them become headings.
struct DOCXDocument {
    static let oldFormat = FileRefused(
        Sentence("This is an old Word file (DOC): open it, save it as DOCX and bring it again."))
    private static let noTable = FileRefused(
        Sentence("This document has no table: put the list into a table, or save it as XLSX or CSV."))
    /// How many paragraphs above a table may be its titles.
    private static let maximumTitles = 6

    private var sheets: [Sheet] = []
    private var builder: SheetBuilder
    /// The sheet that is being gathered: its name, its number of columns and the words of its table's first row.
    private var current: (name: String, width: Int, header: [[String]])?
    /// The paragraphs since the last table.
    private var paragraphs: [String] = []
    /// The first paragraphs that became no row.
    private var prose: [String] = []
    /// The last number of each of Word's automatic lists.
    private var numbers: [Int: Int] = [:]

    /// The name of the part with the text, if an archive is a document of Word. Its web version may number that part.
    static func part(of archive: Archive) -> String? {
        ["word/document.xml", "word/document2.xml"].first(where: archive.contains)
    }

    /// Whether a file in the container of old Office is a document, and not a workbook with one embedded.
    static func isOld(_ data: Data, name: String) -> Bool {
        func has(_ stream: String) -> Bool { data.range(of: Data(stream.utf8.flatMap { [$0, 0] })) != nil }
        return has("WordDocument") && (name.lowercased().hasSuffix(".doc") || !has("Workbook"))
    }

    static func sheets(_ part: String, of archive: Archive, noting account: inout CellAccount) throws(FileRefused) -> [Sheet] {
        let text = WordText(archive.budget)
        try XMLReader.read(part, of: archive, by: text, limit: .max)
        return try sheets(of: text.blocks, hasDeletions: text.hasDeletions, within: archive.budget, noting: &account)
    }

    static func sheets(ofODT archive: Archive, noting account: inout CellAccount) throws(FileRefused) -> [Sheet] {
        let text: ODTText = ODTText(archive.budget)
        try ODSWorkbook.read(archive, by: text)
        return try sheets(of: text.blocks, hasDeletions: text.hasDeletions, within: archive.budget, noting: &account)
    }

    private static func sheets(
        of blocks: [WordText.Block], hasDeletions: Bool, within budget: TableBudget, noting account: inout CellAccount
    ) throws(FileRefused) -> [Sheet] {
        var document = DOCXDocument(builder: SheetBuilder(budget))
        try document.add(blocks)
        try document.addClosingRows()
        try document.endSheet()
        document.leaveOut(document.paragraphs[...])
        guard document.sheets.contains(where: { !$0.rows.isEmpty }) else { throw noTable }
        guard document.prose.allSatisfy(\.canBeKept) else { throw TableLimits.cannotBeKept }
        account.skip(Sentence("Text outside the tables"), cells: document.prose, why: Sentence("Only tables are read."))
        if hasDeletions { account.guess(Sentence("The document has tracked changes. It is read as if all were accepted.")) }
        account.isOfDocument = true
        return document.sheets
    }

    private mutating func add(_ blocks: [WordText.Block]) throws(FileRefused) {
        for block in blocks {
            switch block {
            case .paragraph(let text): paragraphs.append(text.plain)
            case .table(let table) where table.isFrame:
                for cell in table.rows.flatMap(\.cells) { try add(cell.blocks) }
            case .table(let table): try add(table)
            }
        }
    }

    private mutating func add(_ table: WordTable) throws(FileRefused) {
        let width: Int = table.fullest.cells.count
        guard width <= TableLimits.columns else { throw TableLimits.tooComplex }
        try addClosingRows()
        let titles: [String] = paragraphs.suffix(Self.maximumTitles).filter { $0.utf8.count < 600 }
        leaveOut(paragraphs.dropLast(Self.maximumTitles) + paragraphs.suffix(Self.maximumTitles).filter { $0.utf8.count >= 600 })
        paragraphs = []
        let first: [String] = table.rows[0].texts.map { String($0.prefix(200)) }
        let header: [[String]] = first.map(\.foldedWords)
        let classTitle: String? = titles.last { ClassTitle.grades(in: $0) != nil }
        let isRepeated: Bool = header == current?.header
        let isHeader: Bool = isRepeated || first.count > 1 && !first.contains { $0.isEmpty || Header.isValue($0) }
        // Each class's table with a header of its own is a sheet, as it would be in a workbook.
        let goesOn: Bool = width == current?.width && (titles.isEmpty || !isHeader || isRepeated && classTitle == nil)
        if !goesOn {
            try endSheet()
            let name: String = classTitle ?? titles.last ?? "Таблица \(sheets.count + 1)"
            current = (name, width, header)
        }
        for title in titles { try addRow(title, across: goesOn ? width : 1) }
        try addRows(of: table)
    }

    private mutating func addRows(of table: WordTable) throws(FileRefused) {
        let borders: [Int] = table.fullest.lines
        // The ranges that reach down to the row above, by their first column.
        var above: [Int: Sheet.Merge] = [:]
        // Their texts, which some programs repeat in every row of a range.
        var shown: [Int: String] = [:]
        for row in table.rows {
            builder.beginRow()
            let number: Int = builder.lastNumber
            let texts: [String] = row.texts
            var ranges: [Int: Sheet.Merge] = [:]
            var left: Int?
            for (index, columns) in table.columns(of: row, between: borders).enumerated() {
                let cell: WordTable.Cell = row.cells[index]
                let start: Int = columns.lowerBound
                if texts[index].isEmpty, cell.continuesLeft, let left, let range = ranges[left] {
                    ranges[left] = Sheet.Merge(rows: range.rows, columns: left...columns.upperBound)
                    continue
                }
                left = start
                if cell.continuesAbove, texts[index].isEmpty || texts[index] == shown[start], let range = above.removeValue(forKey: start) {
                    ranges[start] = Sheet.Merge(rows: range.rows.lowerBound...number, columns: range.columns)
                    continue
                }
                ranges[start] = Sheet.Merge(rows: number...number, columns: columns)
                shown[start] = texts[index]
                // Word writes the numbers of «№» itself; they are not in the file.
                let isCounted: Bool = index == 0 && cell.list > 0 && texts[0].isEmpty && texts.contains { !$0.isEmpty }
                if isCounted { numbers[cell.list, default: 0] += 1 }
                try builder.add(isCounted ? "\(numbers[cell.list, default: 0])" : texts[index], at: start)
            }
            try builder.endRow()
            try merge(above)
            above = ranges
        }
        try merge(above)
    }

    private mutating func merge(_ ranges: [Int: Sheet.Merge]) throws(FileRefused) {
        for (_, range) in ranges.sorted(by: { $0.key < $1.key }) { try builder.merge(rows: range.rows, columns: range.columns) }
    }

    /// Gives the totals and signatures that follow a table to its sheet.
    private mutating func addClosingRows() throws(FileRefused) {
        guard current != nil else { return }
        let closing: [String] = Array(paragraphs.prefix { Totals.isLabel($0) || SideRow([$0]) != nil })
        for text in closing { try addRow(text, across: 1) }
        paragraphs.removeFirst(closing.count)
    }

    private mutating func addRow(_ text: String, across width: Int) throws(FileRefused) {
        builder.beginRow()
        try builder.span(from: 0, columns: width, rows: 1)
        try builder.add(text)
        try builder.endRow()
    }

    private mutating func leaveOut(_ texts: ArraySlice<String>) {
        prose += texts.prefix(max(0, 5 - prose.count)).map { String($0.prefix(200)) }
    }

    private mutating func endSheet() throws(FileRefused) {
        guard let current else { return }
        sheets.append(try builder.finish(current.name, isHidden: false))
    }
}
