import Foundation

/// The paragraphs and tables of a LibreOffice text document, in the form that ``DOCXDocument`` makes sheets of.
final class ODTText: XMLHandler {
    /// A table that has begun and not ended.
    private struct OpenTable {
        var table: WordTable = WordTable()
        var row: WordTable.Row = WordTable.Row()
        var cell: WordTable.Cell = WordTable.Cell()
        var rowTimes: Int = 1
        var cellTimes: Int = 1
        /// The grid column of the row's next cell.
        var column: Int = 0
        /// How many of the next covered cells belong to the cell on their left.
        var covered: Int = 0
        /// The cells that are merged downwards, by their grid column.
        var tall: [Int: (span: Int, lastRow: Int)] = [:]
        /// The budget where the current row and cell began. Each repetition costs as much as they have.
        var beforeRow: TableBudget
        var beforeCell: TableBudget
    }

    /// Comments, footnotes, deleted text, descriptions and data of pictures, and the numbers of list items.
    private static let leftOut: Set<String> = ["annotation", "note", "tracked-changes", "title", "desc", "binary-data", "number"]
    private static let twips: [String: Double] = ["cm": 567, "mm": 56.7, "in": 1440, "pt": 20]

    private(set) var blocks: [WordText.Block] = []
    private(set) var hasDeletions: Bool = false
    private var open: [OpenTable] = []
    private var text: [UInt8] = []
    private var openParagraphs: Int = 0
    /// How many elements are open within one that is left out.
    private var skipped: Int = 0
    private var style: String = ""
    /// The widths of columns in twips, and the numbers of lists, by the names of their styles.
    private var widths: [String: Int] = [:]
    private var lists: [String: Int] = [:]
    private var budget: TableBudget

    init(_ budget: TableBudget) { self.budget = budget }

    static func isDocument(_ archive: Archive) -> Bool {
        (try? archive.content(of: "mimetype", limit: 200))?.starts(with: "application/vnd.oasis.opendocument.text".utf8) ?? false
    }

    func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
        if name == "deletion" { hasDeletions = true }
        guard skipped == 0, !Self.leftOut.contains(name) else { return skipped += 1 }
        switch name {
        case "style": style = attributes["name"] ?? ""
        case "table-column-properties":
            try budget.spend(cells: 2, text: style.utf8.count)
            widths[style] = attributes["column-width"].flatMap(Self.width)
        case "p", "h":
            try endParagraph()
            openParagraphs += 1
        case "s", "tab", "line-break":
            guard text.count < TableLimits.cellLength else { throw TableLimits.longCell }
            text.append(name == "line-break" ? 10 : 32)
        case "table":
            try endParagraph()
            try budget.spend(rows: 1)
            open.append(OpenTable(beforeRow: budget, beforeCell: budget))
        default:
            if let last = open.indices.last { try begin(name, attributes, in: &open[last]) }
        }
    }

    func says(_ piece: UnsafeBufferPointer<CChar>) throws(FileRefused) {
        if openParagraphs > 0, skipped == 0 { try text.gather(piece) }
    }

    func ends(_ name: String) throws(FileRefused) {
        guard skipped == 0 else { return skipped -= 1 }
        switch name {
        case "p", "h":
            try endParagraph()
            openParagraphs -= 1
        case "table":
            if let table = open.popLast()?.table, !table.rows.isEmpty { add(.table(table)) }
        default:
            if let last = open.indices.last { try end(name, in: &open[last]) }
        }
    }

    private func begin(_ name: String, _ attributes: XMLReader.Attributes, in current: inout OpenTable) throws(FileRefused) {
        func times(_ attribute: StaticString) -> Int { min(max(1, attributes[attribute].flatMap { Int($0) } ?? 1), 1 << 20) }
        switch name {
        case "table-column":
            let width: Int = attributes["style-name"].flatMap { widths[$0] } ?? 1000
            try budget.spend(cells: times("number-columns-repeated"))
            for _ in 0..<times("number-columns-repeated") { current.table.edges.append((current.table.edges.last ?? 0) + width) }
        case "table-row":
            current.beforeRow = budget
            current.row = WordTable.Row()
            current.rowTimes = times("number-rows-repeated")
            current.column = 0
            current.covered = 0
            try budget.spend(rows: 1)
        case "table-cell":
            current.beforeCell = budget
            current.cellTimes = times("number-columns-repeated")
            current.cell = WordTable.Cell(span: times("number-columns-spanned"))
            let height: Int = times("number-rows-spanned")
            if height > 1 { current.tall[current.column] = (current.cell.span, current.table.rows.count + height - 1) }
            try budget.spend(cells: 2)
        case "covered-table-cell":
            // What a covered cell holds is not shown.
            skipped = 1
            try budget.spend(cells: 2 * times("number-columns-repeated"))
            for _ in 0..<times("number-columns-repeated") { Self.cover(in: &current) }
        case "list":
            let style: String = attributes["style-name"] ?? ""
            try budget.spend(cells: 1, text: style.utf8.count)
            current.cell.list = lists[style] ?? lists.count + 1
            lists[style] = current.cell.list
        default: break
        }
    }

    private func end(_ name: String, in current: inout OpenTable) throws(FileRefused) {
        if name == "table-cell" {
            try spendAgain(since: current.beforeCell, times: current.cellTimes - 1)
            current.row.cells += repeatElement(current.cell, count: current.cellTimes)
            current.column += current.cell.span * current.cellTimes
            current.covered = current.cell.span - 1
            current.cell = WordTable.Cell()
            current.cellTimes = 1
        } else if name == "table-row", !current.row.cells.isEmpty {
            try spendAgain(since: current.beforeRow, times: current.rowTimes - 1)
            current.table.rows += repeatElement(current.row, count: current.rowTimes)
            current.row = WordTable.Row()
            current.rowTimes = 1
        }
    }

    private static func cover(in current: inout OpenTable) {
        guard current.covered == 0 else { return current.covered -= 1 }
        let span: Int? = current.tall[current.column].flatMap { $0.lastRow >= current.table.rows.count ? $0.span : nil }
        current.row.cells.append(WordTable.Cell(span: span ?? 1, continuesAbove: span != nil))
        current.column += span ?? 1
        current.covered = (span ?? 1) - 1
    }

    private func spendAgain(since before: TableBudget, times: Int) throws(FileRefused) {
        try budget.spend(
            rows: (before.rows - budget.rows) * times, cells: (before.cells - budget.cells) * times,
            text: (before.text - budget.text) * times)
    }

    private static func width(_ length: String) -> Int? {
        guard let unit = twips[String(length.suffix(2))], let number = Double(length.dropLast(2)), (0...1000).contains(number)
        else { return nil }
        return max(1, Int(number * unit))
    }

    private func endParagraph() throws(FileRefused) {
        guard !text.isEmpty else { return }
        try budget.spend(cells: 1, text: text.count)
        let paragraph: String = String(decoding: text, as: UTF8.self).cell
        text.removeAll(keepingCapacity: true)
        if !paragraph.isEmpty { add(.paragraph(paragraph)) }
    }

    private func add(_ block: WordText.Block) {
        if let last = open.indices.last { open[last].cell.blocks.append(block) } else { blocks.append(block) }
    }
}
