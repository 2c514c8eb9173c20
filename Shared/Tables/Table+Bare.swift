extension Table {
    /// The list as CSV without the contents of unknown columns, for importers that may not store them.
    ///
    /// Each row stays on its line, and the text is read as the file was, with the same totals and the same damage.
    public var bare: String {
        var lines: [Int: String] = [:]
        for row in rows { lines[row.line] = line(row.cells, instead: "") }
        for row in totals { lines[row.line] = Self.joined(row.cells) }
        // A quotation mark that was never closed; cells too many or too few.
        for one in damage {
            // A text has no merged cells: a cell too many keeps such a row refused.
            let more = one.why.text == RowReader.mergedAcross("", "").text ? ["…"] : []
            lines[one.line] = one.cells.isEmpty ? "\"" : line(one.cells + more, instead: "…")
        }
        let first = max(2, lines.keys.min() ?? 2)
        lines[first - 1] = Self.joined(header)
        // A damaged file may name any row: those beyond the last of a spreadsheet follow one another.
        let last = min(max(first, lines.keys.max() ?? first), 1 << 20)
        let numbers: [Int] = Array(1...last) + lines.keys.filter { $0 > last }.sorted()
        return numbers.map { lines[$0] ?? "" }.joined(separator: "\n")
    }

    /// - Parameter instead: the text that replaces a filled cell of an unknown column.
    private func line(_ cells: [String], instead: String) -> String {
        let known = Set(places.values)
        return Self.joined(cells.enumerated().map { known.contains($0.offset) || $0.element.isEmpty ? $0.element : instead })
    }

    private static func joined(_ cells: [String]) -> String {
        cells.map { cell in
            let plain = String(cell.map { $0.isNewline ? " " : $0 })
            return plain.contains { "\";".contains($0) } ? "\"\(plain.replacing("\"", with: "\"\""))\"" : plain
        }.joined(separator: ";")
    }
}
