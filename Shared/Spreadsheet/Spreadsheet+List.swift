extension Spreadsheet {
    /// A bare list that a program can read back: the titles in the first row, and nothing but values below them.
    public init(name: String, titles: [String], rows: [[Value]]) {
        var cells: [Cell] = titles.enumerated().map { column, title in
            Cell(row: 0, column: column, value: .text(title), style: Style(isBold: true))
        }
        var lengths: [Int] = titles.map(\.count)
        for (place, row) in rows.enumerated() {
            for (column, value) in row.prefix(titles.count).enumerated() {
                cells.append(Cell(row: place + 1, column: column, value: value))
                if case .text(let text) = value { lengths[column] = max(lengths[column], text.count) }
            }
        }
        self.init(name: name, cells: cells, widths: lengths.map { Double(min(max($0 + 2, 12), 50)) }, titleRow: 0)
    }
}
