import Spreadsheet

/// Fits a table to the width of a sheet: by wrapping its words, then by a smaller font, then by putting columns on further sheets.
struct TableFit {
    /// Between a cell's frame and its text.
    static let padding = 2.5
    /// The extra space after a number that a text column follows, so that the two do not read as one.
    private static let gapBeforeWords = 3.5
    /// How far a turned title may reach up before it wraps.
    static let turnedLength: Double = 92
    static let fontSizes: [Double] = [9, 8, 7]

    private struct Need {
        /// The column's width with no cell wrapped.
        let full: Double
        let least: Double
        let isText: Bool
    }

    let bands: [TableBand]

    init(_ table: DataTable, within width: Double, largestFont: Double, _ type: Typesetter, _ words: PaperWords) {
        let rows = table.rows.map { row in
            TableBand.Row(
                texts: table.columns.indices.map { words.text(of: row[$0]) }, kind: row.kind,
                continues: row[0].value == .empty)
        }
        var size = 0.0
        var needs = [Need]()
        for candidate in Self.fontSizes where candidate <= largestFont {
            size = candidate
            needs = table.columns.indices.map { Self.need(at: $0, of: table.columns, rows, size: candidate, type) }
            if needs.reduce(0, { $0 + $1.least }) <= width { break }
        }
        bands = Self.split(needs, repeating: table.repeatedColumns, within: width).map { places in
            TableBand(
                columns: places.map { table.columns[$0] }, widths: Self.share(width, among: places.map { needs[$0] }),
                rows: rows.map { row in
                    guard row.kind != .heading else { return row }
                    return TableBand.Row(texts: places.map { row.texts[$0] }, kind: row.kind, continues: row.continues)
                },
                fontSize: size)
        }
    }

    private static func need(at place: Int, of columns: [TableColumn], _ rows: [TableBand.Row], size: Double, _ type: Typesetter) -> Need {
        let bold = Font(size: size, isBold: true)
        func longestWord(_ text: String) -> Double { text.split(separator: " ").map { type.width(of: String($0), bold) }.max() ?? 0 }
        let column = columns[place]
        // The columns of a group are together as wide as its longest word.
        let ofGroup = (longestWord(column.group ?? "") + 2 * padding) / Double(columns.count { $0.group == column.group }) - 2 * padding
        let title =
            column.isTurned
            ? Double(type.lines(of: column.title, bold, within: turnedLength).count) * bold.lineHeight - padding
            : longestWord(column.title)
        let cells = rows.lazy.filter { $0.kind != .heading }.map {
            type.width(of: $0.texts[place], Font(size: size, isBold: $0.kind == .total))
        }
        let widest = max(cells.max() ?? 0, size)
        let isText = column.kind == .text
        let least = min(max(title, ofGroup, min(widest, size * (isText ? 13 : 9))), size * 16)
        let margins = 2 * padding + gap(behind: place, of: columns)
        return Need(full: max(least, min(widest, 420)) + margins, least: least + margins, isText: isText)
    }

    static func gap(behind place: Int, of columns: [TableColumn]) -> Double {
        columns[place].kind == .figure && place + 1 < columns.count && columns[place + 1].kind == .text ? gapBeforeWords : 0
    }

    /// Splits the column indices into bands that each fit a sheet's width, repeating the first columns in each.
    private static func split(_ needs: [Need], repeating: Int, within width: Double) -> [[Int]] {
        func taken(_ places: [Int]) -> Double { places.reduce(0) { $0 + needs[$1].least } }
        var repeated = Array(needs.indices.prefix(max(repeating, 0)))
        while taken(repeated) > width / 2 { repeated.removeLast() }
        var bands = [repeated]
        for place in needs.indices.dropFirst(repeated.count) {
            if taken(bands[bands.count - 1] + [place]) > width { bands.append(repeated) }
            bands[bands.count - 1].append(place)
        }
        return bands
    }

    /// Returns the columns' widths, which fill `width`; a text column gets four times another's share of spare room.
    private static func share(_ width: Double, among needs: [Need]) -> [Double] {
        let full = needs.reduce(0) { $0 + $1.full }
        let least = needs.reduce(0) { $0 + $1.least }
        if full > width {
            let part = full > least ? (width - least) / (full - least) : 0
            return needs.map { $0.least + ($0.full - $0.least) * part }
        }
        let weights = needs.map { $0.isText ? 4.0 : 1 }
        let unit = (width - full) / weights.reduce(0, +)
        return zip(needs, weights).map { $0.full + $1 * unit }
    }
}
