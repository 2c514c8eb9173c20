import Kernel

/// Gathers the cells of one sheet as a reader comes upon them.
struct SheetBuilder {
    private var rows: [Sheet.Row] = []
    private var cells: [String] = []
    private(set) var lastNumber = 0
    private var isHidden = false
    private var merges: [Sheet.Merge] = []
    private var hiddenColumns: Set<Int> = []
    /// The budget that remains after the workbook's earlier sheets and this one so far.
    private var budget: TableBudget
    private let sheetsBefore: Int
    /// The cap on row and column numbers, beyond any real program's: a damaged file may name any number.
    static let last = 1 << 30
    /// The column of the next cell, if that does not name its own.
    private(set) var column = 0

    init(_ budget: TableBudget, sheetsBefore: Int = 0) {
        self.budget = budget
        self.sheetsBefore = sheetsBefore
    }

    /// - Parameter number: of the row; nil for the one after the last.
    mutating func beginRow(_ number: Int? = nil, isHidden: Bool = false) {
        lastNumber = min(max(1, number ?? lastNumber + 1), Self.last)
        self.isHidden = isHidden
        cells = []
        column = 0
    }

    /// - Parameter at: its column, from 0; nil for the one after the last.
    mutating func add(_ text: String, at place: Int? = nil) throws(FileRefused) {
        let place = place ?? column
        column = place + 1
        guard !text.isEmpty else { return }
        guard text.utf8.count <= TableLimits.cellLength else { throw TableLimits.longCell }
        try budget.spend(cells: 1, text: text.utf8.count)
        let text = text.cell
        guard !text.isEmpty else { return }
        guard text.canBeKept else { throw TableLimits.cannotBeKept }
        guard place < TableLimits.columns else {
            throw FileRefused(Sentence("Something stands in column %@: no list is so wide.", Sheet.letters(ofColumn: place)))
        }
        try budget.spend(cells: max(0, place - cells.count))
        while cells.count < place { cells.append("") }
        if cells.count > place { cells[place] = text } else { cells.append(text) }
    }

    mutating func skip(columns count: Int) { column = min(column + count, Self.last) }

    /// - Parameter times: how many consecutive rows have these same cells.
    mutating func endRow(times: Int = 1) throws(FileRefused) {
        defer { lastNumber = min(lastNumber + times - 1, Self.last) }
        guard !cells.isEmpty else { return }
        for time in 0..<times {
            rows.append(Sheet.Row(number: lastNumber + time, cells: cells, isHidden: isHidden))
            if time == 0 { try budget.spend(rows: 1) } else { try budget.spend(row: cells) }
        }
        cells = []
    }

    /// Merges a range that begins at a column of the current row.
    mutating func span(from column: Int, columns: Int, rows: Int) throws(FileRefused) {
        let columns = min(max(1, columns), Self.last)
        let rows = min(max(1, rows), Self.last)
        try merge(rows: lastNumber...(lastNumber + rows - 1), columns: column...(column + columns - 1))
    }

    mutating func merge(rows: ClosedRange<Int>, columns: ClosedRange<Int>) throws(FileRefused) {
        guard rows.lowerBound < rows.upperBound || columns.lowerBound < columns.upperBound else { return }
        // A range takes the room of about four cells.
        try budget.spend(cells: 4)
        merges.append(Sheet.Merge(rows: rows, columns: columns))
    }

    mutating func hide(columns first: Int, count: Int) throws(FileRefused) {
        guard (0..<TableLimits.columns).contains(first), count > 0 else { return }
        try budget.spend(cells: min(count, TableLimits.columns))
        hiddenColumns.formUnion(first..<min(first + min(count, TableLimits.columns), TableLimits.columns))
    }

    /// The sheet that was gathered; the builder then gathers the workbook's next one.
    mutating func finish(_ name: String, isHidden: Bool) throws(FileRefused) -> Sheet {
        guard sheetsBefore < TableLimits.sheets else { throw TableLimits.tooComplex }
        guard name.canBeKept else { throw TableLimits.cannotBeKept }
        var sheet = Sheet(name: String(name.prefix(100)), isHidden: isHidden, rows: rows.sorted { $0.number < $1.number })
        sheet.hiddenColumns = hiddenColumns
        let width = rows.map(\.cells.count).max() ?? 0
        for merge in merges {
            let covered = sheet.indices(ofRows: merge.rows)
            guard let first = covered.first, sheet.rows[first].number == merge.rows.lowerBound,
                !sheet.rows[first][merge.columns.lowerBound].isEmpty
            else { continue }
            // A range may reach to the end of the sheet; it counts as far as anything is written.
            let columns = merge.columns.clamped(to: 0...(width - 1))
            try budget.spend(
                cells: covered.count * (covered.count > 1 ? columns.upperBound + 1 : columns.count),
                text: covered.count * columns.count * sheet.rows[first][merge.columns.lowerBound].utf8.count)
            sheet.merges.append(Sheet.Merge(rows: merge.rows, columns: columns))
        }
        self = SheetBuilder(budget, sheetsBefore: sheetsBefore + 1)
        return sheet.withoutCoveredCopies
    }
}
