/// The paragraphs and tables of a Word document, as it reads with all tracked changes accepted.
final class WordText: XMLHandler {
    enum Block {
        case paragraph(String)
        case table(WordTable)
    }

    /// The document's paragraphs that have text, and its outermost tables.
    private(set) var blocks: [Block] = []
    private(set) var hasDeletions = false
    /// The tables that have begun and not ended, the innermost last.
    private var open: [WordTable] = []
    private var text: [UInt8] = []
    private var isText = false
    /// How many elements are open within one that is left out.
    private var skipped = 0
    private var isInRowProperties = false
    /// Spent on what is held until the document ends, empty cells included.
    private var budget: TableBudget

    /// Earlier formatting, the copy of a drawing for old programs, tab stops and phonetic guides.
    private static let leftOut: Set<String> = [
        "tcPrChange", "trPrChange", "tblPrChange", "tblGridChange", "pPrChange", "rPr", "Fallback", "tabs", "rt",
    ]

    init(_ budget: TableBudget) { self.budget = budget }

    func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
        guard skipped == 0, !Self.leftOut.contains(name) else { return skipped += 1 }
        switch name {
        case "del", "moveFrom":
            (skipped, hasDeletions) = (1, true)
            if isInRowProperties { changeRow { $0.isDeleted = true } }
        case "t": isText = true
        case "br", "cr": try write(10)
        case "tab": try write(32)
        case "noBreakHyphen": try write(45)
        case "p": try endParagraph()
        case "tbl":
            try endParagraph()
            try budget.spend(rows: 1)
            open.append(WordTable())
        default:
            if !open.isEmpty { try beginPartOfTable(name, attributes) }
        }
    }

    func says(_ piece: UnsafeBufferPointer<CChar>) throws(FileRefused) {
        if isText, skipped == 0 { try text.gather(piece) }
    }

    func ends(_ name: String) throws(FileRefused) {
        guard skipped == 0 else { return skipped -= 1 }
        switch name {
        case "t": isText = false
        case "trPr": isInRowProperties = false
        case "p": try endParagraph()
        case "tbl":
            guard var table = open.popLast() else { return }
            table.rows.removeAll { $0.isDeleted || $0.cells.isEmpty }
            if !table.rows.isEmpty { add(.table(table)) }
        default: break
        }
    }

    private func beginPartOfTable(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
        let last: Int = open.count - 1
        func number(_ attribute: StaticString) -> Int { min(max(0, attributes[attribute].flatMap { Int($0) } ?? 0), 1 << 20) }
        switch name {
        case "gridCol":
            try budget.spend(cells: 1)
            open[last].edges.append((open[last].edges.last ?? 0) + max(1, number("w")))
        case "tr":
            try budget.spend(rows: 1)
            open[last].rows.append(WordTable.Row())
        case "trPr": isInRowProperties = true
        case "gridBefore": changeRow { $0.before = number("val") }
        case "tc":
            // A cell is held with its shape, and takes the room of two.
            try budget.spend(cells: 2)
            changeRow { $0.cells.append(WordTable.Cell()) }
        case "gridSpan": changeCell { $0.span = max(1, number("val")) }
        case "vMerge": changeCell { $0.continuesAbove = attributes["val"] != "restart" }
        case "hMerge": changeCell { $0.continuesLeft = attributes["val"] != "restart" }
        case "numId": changeCell { $0.list = number("val") }
        default: break
        }
    }

    private func write(_ byte: UInt8) throws(FileRefused) {
        guard text.count < TableLimits.cellLength else { throw TableLimits.longCell }
        text.append(byte)
    }

    private func endParagraph() throws(FileRefused) {
        guard !text.isEmpty else { return }
        try budget.spend(cells: 1, text: text.count)
        let paragraph: String = String(decoding: text, as: UTF8.self).cell
        text.removeAll(keepingCapacity: true)
        if !paragraph.isEmpty { add(.paragraph(paragraph)) }
    }

    private func add(_ block: Block) {
        if open.isEmpty { blocks.append(block) } else { changeCell { $0.blocks.append(block) } }
    }

    private func changeRow(_ change: (inout WordTable.Row) -> Void) {
        guard let table = open.indices.last, let row = open[table].rows.indices.last else { return }
        change(&open[table].rows[row])
    }

    private func changeCell(_ change: (inout WordTable.Cell) -> Void) {
        changeRow { row in
            if let cell = row.cells.indices.last { change(&row.cells[cell]) }
        }
    }
}
