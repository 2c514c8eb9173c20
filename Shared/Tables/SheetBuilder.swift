import Kernel

/// Gathers the cells of one sheet as a reader comes upon them.
struct SheetBuilder {
    private var rows: [Sheet.Row] = []
    private var cells: [String] = []
    private var lastNumber = 0
    private var isHidden = false
    /// Further than any program counts rows or columns: a damaged file may name any number.
    static let last = 1 << 30
    /// Where the next cell stands that does not say it.
    private(set) var column = 0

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
        let text = text.cell
        guard !text.isEmpty else { return }
        guard text.canBeKept else { throw TableLimits.cannotBeKept }
        guard place < TableLimits.columns else {
            throw FileRefused(Sentence("Something stands in column %@: no list is so wide.", Sheet.letters(ofColumn: place)))
        }
        while cells.count < place { cells.append("") }
        if cells.count > place { cells[place] = text } else { cells.append(text) }
    }

    mutating func skip(columns count: Int) { column = min(column + count, Self.last) }

    /// - Parameter times: how many rows in a row say the same.
    mutating func endRow(times: Int = 1) throws(FileRefused) {
        defer { lastNumber = min(lastNumber + times - 1, Self.last) }
        guard !cells.isEmpty else { return }
        for time in 0..<times {
            rows.append(Sheet.Row(number: lastNumber + time, cells: cells, isHidden: isHidden))
            guard rows.count <= TableLimits.rows else { throw TableLimits.tooLarge }
        }
    }

    func sheet(_ name: String, isHidden: Bool) -> Sheet { Sheet(name: name, isHidden: isHidden, rows: rows) }
}
