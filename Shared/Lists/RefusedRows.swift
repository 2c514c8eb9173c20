public import Spreadsheet
public import Tables
public import Web

/// A list's refused rows as a file to correct and import again: the same columns, and one more with the reason.
public enum RefusedRows {
    /// - Parameter why: by the number of a row, in the reader's language.
    public static func sheet(of tables: [Table], _ why: [Int: [String]], fileName: String, _ visit: Visit) -> Spreadsheet {
        var rows: [Int: [String]] = [:]
        for table in tables {
            for row in table.rows where why[row.line] != nil { rows[row.line] = row.cells }
            for damage in table.damage where why[damage.line] != nil { rows[damage.line] = damage.cells }
        }
        let header = tables.first?.header ?? []
        let width = min(max(header.count, rows.values.map(\.count).max() ?? 0), TableLimits.columns)
        func filled(_ cells: [String]) -> [TableCell] {
            (0..<width).map { cells.indices.contains($0) && !cells[$0].isEmpty ? .text(cells[$0]) : .empty }
        }
        let columns = (0..<width).map { TableColumn(header.indices.contains($0) ? header[$0] : "", width: 18) }
        let refused = rows.keys.sorted().map { line in
            TableRow(filled(rows[line] ?? []) + [.text(Set(why[line] ?? []).sorted().joined(separator: "; "))])
        }
        return Spreadsheet(
            name: visit.tr("Not loaded"), heading: visit.tr("Not loaded of %@", fileName),
            table: DataTable(columns: columns + [TableColumn(visit.tr("What to mend"), width: 60)], rows: refused))
    }
}

extension Visit {
    /// Returns a message of the table reader in the user's language.
    public func tr(_ sentence: Sentence) -> String { sentence.filled(tr(sentence.text)) }
}
