import CXLSXWriter

extension Spreadsheet {
    /// Makes a sheet with cells at the fixed positions that an external form prescribes.
    ///
    /// - Parameters:
    ///   - widths: of all the form's columns, in characters.
    ///   - corner: where the form's table begins, as `A3`. From there on every cell has borders.
    public init(name: String, cells: [Cell], widths: [Double], tableFrom corner: String) {
        let first = Cell(corner, .text(""))
        let end = cells.reduce(first.row) { max($0, $1.row + 1) }
        let framed = Style(isFramed: true)
        var all = (first.row..<end).flatMap { row in
            widths.indices.dropFirst(first.column).map { Cell(row: row, column: $0, value: .text(""), style: framed) }
        }
        for var cell in cells {
            if cell.row >= first.row, cell.column >= first.column { cell.style = framed }
            all.append(cell)
        }
        self.init(name: name, cells: all, widths: widths, titleRow: nil)
    }
}

extension Spreadsheet.Cell {
    /// - Parameters:
    ///   - place: as `B4`.
    ///   - through: the last of the cells that are merged with it, as `D4`.
    public init(_ place: String, _ value: Spreadsheet.Value, through: String? = nil) {
        self.init(
            row: Int(lxw_name_to_row(place)), column: Int(lxw_name_to_col(place)), value: value,
            last: through.map { (row: Int(lxw_name_to_row($0)), column: Int(lxw_name_to_col($0))) })
    }
}
