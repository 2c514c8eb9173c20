import Kernel

extension Spreadsheet {
    /// Lays out a table: the heading, the facts, an empty row, then titles and rows within borders.
    ///
    /// - Parameters:
    ///   - facts: lines above the table, each a label and its value.
    ///   - factsBelow: lines below the table: totals in words, signatures.
    public init(
        name: String, heading: String, facts: [(String, TableCell)] = [], table: DataTable,
        factsBelow: [(String, TableCell)] = []
    ) {
        let titleRow = facts.count + 2
        var cells = [Cell(row: 0, column: 0, value: .text(heading), style: Style(isBold: true, isLarge: true))]
        cells += Self.cells(of: facts, from: 1)
        for (place, column) in table.columns.enumerated() {
            let style = Style(alignment: column.kind, isFramed: true, isBold: true, wraps: true)
            cells.append(Cell(row: titleRow, column: place, value: .text(column.fullTitle), style: style))
        }
        for (place, row) in table.rows.enumerated() {
            cells += Self.cells(of: row, at: titleRow + 1 + place, table.columns)
        }
        cells += Self.cells(of: factsBelow, from: titleRow + table.rows.count + 2)
        self.init(name: name, cells: cells, widths: table.columns.indices.map(table.width), titleRow: titleRow)
    }

    /// Returns the cells of labelled values. They do not wrap: the column may be narrow, and its neighbour is free.
    private static func cells(of facts: [(String, TableCell)], from first: Int) -> [Cell] {
        facts.enumerated().flatMap { place, fact -> [Cell] in
            [
                Cell(row: first + place, column: 0, value: .text(fact.0)),
                Cell(row: first + place, column: 2, value: Value(fact.1)),
            ]
        }
    }

    /// Returns the cells of a table row. A heading does not wrap, so that it runs on over its row's empty cells.
    private static func cells(of row: TableRow, at number: Int, _ columns: [TableColumn]) -> [Cell] {
        let isHeading = row.kind == .heading
        return (0..<max(columns.count, row.cells.count)).map { place in
            let kind: TableColumn.Kind = isHeading || place >= columns.count ? .text : columns[place].kind
            let style = Style(alignment: kind, isFramed: true, isBold: row.kind != .plain, wraps: !isHeading)
            return Cell(row: number, column: place, value: Value(row[place]), style: style)
        }
    }
}

extension Spreadsheet.Value {
    fileprivate init(_ cell: TableCell) {
        switch cell.value {
        case .text(let words): self = .text(words)
        case .money(let sum): self = .money(sum)
        case .day(let day): self = .day(day)
        case .number(let number): self = .number(Double(number), decimals: 0)
        case .hundredths(let number): self = .number(Double(number) / 100, decimals: 2)
        case .empty: self = .text("")
        }
    }
}

extension TableColumn {
    /// The group's title followed by the column's own, since a sheet has one row of titles.
    fileprivate var fullTitle: String { [group, title].compactMap(\.self).joined(separator: ": ") }
}

extension DataTable {
    /// Returns the width that a column asks for, or else that of its longest cell or word of its title.
    fileprivate func width(ofColumn place: Int) -> Double {
        if let width = columns[place].width { return width }
        let title = columns[place].fullTitle
        let lengths = rows.filter { $0.kind != .heading }.map { $0[place].length }
        let longest = (lengths + title.split(separator: " ").map(\.count)).max() ?? 0
        return Double(min(max(longest + 2, title.isEmpty ? 16 : 5), 50))
    }
}

extension TableCell {
    /// How many characters an office program takes to show the value.
    fileprivate var length: Int {
        switch value {
        case .text(let words): return words.count
        case .number(let number): return String(number).count
        case .hundredths(let number): return String(number / 100).count + ",00".count
        case .money(let sum):
            let digits = String(sum.kopecks / 100).count
            return digits + (digits - 1) / 3 + ",00".count
        case .day: return "31.12.2026".count
        case .empty: return 0
        }
    }
}
