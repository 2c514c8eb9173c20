import Kernel

/// What the data rows of a list have in each column, for telling other rows from them.
struct ListProfile {
    private struct Column {
        var filled: Int = 0
        var figures: Int = 0
        var hasDates: Bool = false
        var values: Set<String> = []
    }

    /// The number of rows that were added.
    private(set) var count: Int = 0
    private var rowsWithFigures: Int = 0
    private var columns: [Int: Column] = [:]

    var hasSeveralColumns: Bool { columns.count > 1 }

    mutating func add(_ row: Sheet.Row) {
        count += 1
        var hasFigure: Bool = false
        for (place, cell) in row.cells.enumerated() where !cell.isEmpty {
            columns[place, default: Column()].filled += 1
            guard Self.isFigure(cell) else {
                if cell.utf8.count < 400 { columns[place]?.values.insert(cell) }
                continue
            }
            hasFigure = true
            columns[place]?.figures += 1
            if columns[place]?.hasDates == false, Self.isDate(cell) { columns[place]?.hasDates = true }
        }
        if hasFigure { rowsWithFigures += 1 }
    }

    /// Whether a column mostly holds numbers, dates, classes or codes.
    func holdsFigures(at place: Int) -> Bool { columns[place].map { $0.figures * 2 > $0.filled } ?? false }

    /// Whether a data row has the same text in this column.
    func has(_ cell: String, at place: Int) -> Bool { columns[place]?.values.contains(cell) ?? false }

    /// Whether a cell is a figure of the sort that its column may hold. A date below years or counts is not.
    func fits(_ cell: String, at place: Int) -> Bool {
        guard Self.isFigure(cell) else { return false }
        guard let column = columns[place] else { return true }
        return holdsFigures(at: place) && (column.hasDates || !Self.isDate(cell))
    }

    /// Whether a row without a fitting figure lacks what at least this share of the data rows have.
    func isLacking(_ row: Sheet.Row, share: Double) -> Bool {
        func isUsual(_ rows: Int) -> Bool { Double(rows) >= share * Double(count) }
        let first: Int? = row.cells.firstIndex { !$0.isEmpty }
        // A word in the place of a row's only figure may be a mistake in it.
        if isUsual(rowsWithFigures), columns.keys.contains(where: { $0 != first && holdsFigures(at: $0) }) { return true }
        let usual: [Int] = columns.filter { isUsual($0.value.filled) }.map(\.key)
        let isUnnumbered: Bool = first.map { usual.contains($0) && holdsFigures(at: $0) } ?? false
        let present: Int = usual.count { !row[$0].isEmpty }
        return present < usual.count && (present <= 1 || isUnnumbered)
    }

    static func isDate(_ cell: String) -> Bool {
        guard (6...60).contains(cell.utf8.count), !cell.utf8.allSatisfy(isDigit) else { return false }
        do throws(WrittenDay.Refused) { _ = try WrittenDay(cell) } catch { return error != .unreadable }
        return true
    }

    /// Whether a cell begins with a digit or a sign, or is one word with a digit or an at sign.
    private static func isFigure(_ cell: String) -> Bool {
        guard let first = cell.utf8.first else { return false }
        if isDigit(first) || first == UInt8(ascii: "+") { return true }
        var isCode: Bool = false
        for byte in cell.utf8.prefix(80) {
            if byte == UInt8(ascii: " ") { return false }
            if isDigit(byte) || byte == UInt8(ascii: "@") { isCode = true }
        }
        return isCode
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte >= 48 && byte <= 57 }
}
