import Kernel

/// Whether the dates with slashes in some cells begin with the day or with the month.
///
/// `14/03/2015` settles it for `02/11/2015`. Cells that show both orders settle nothing.
public struct DayOrder: Sendable {
    /// A date with slashes within a cell.
    private struct Slashed {
        let text: Substring
        let first: Int
        let second: Int
        let year: Substring

        var isAmbiguous: Bool { first != second && first <= 12 && second <= 12 }
    }

    /// A date that shows each order.
    private var dayFirst: String?
    private var monthFirst: String?
    private var hasAmbiguous: Bool = false

    /// Finds the order in the cells of a column or of a header. A date may be a part of its cell.
    public init(settledBy cells: some Sequence<String>) {
        for date in cells.lazy.flatMap(Self.dates) {
            if date.isAmbiguous { hasAmbiguous = true }
            let isNews: Bool = date.first > 12 && dayFirst == nil || date.second > 12 && monthFirst == nil
            guard isNews, (try? WrittenDay(String(date.text))) != nil else { continue }
            if date.first > 12 { dayFirst = String(date.text) } else { monthFirst = String(date.text) }
        }
    }

    /// What the preview says of it; nil where no date needed the order, or none settled it.
    public var guess: Sentence? {
        guard hasAmbiguous, isSettled else { return nil }
        return dayFirst.map { Sentence("Dates with slashes are read with the day first, as in %@.", $0) }
            ?? monthFirst.map { Sentence("Dates with slashes are read with the month first, as in %@.", $0) }
    }

    private var isSettled: Bool { (dayFirst == nil) != (monthFirst == nil) }

    /// Returns a cell with its dates written like `02.11.2015`; unchanged where the order is not settled.
    public func read(_ cell: String) -> String {
        guard isSettled else { return cell }
        var text: String = ""
        var end: String.Index = cell.startIndex
        for date in Self.dates(in: cell) {
            let parts: [Int] = dayFirst == nil ? [date.second, date.first] : [date.first, date.second]
            text += cell[end..<date.text.startIndex]
            text += parts.map { $0 < 10 ? "0\($0)." : "\($0)." }.joined() + date.year
            end = date.text.endIndex
        }
        return text + cell[end...]
    }

    private static func dates(in cell: String) -> [Slashed] {
        guard cell.utf8.count <= 200, cell.utf8.contains(UInt8(ascii: "/")) else { return [] }
        return cell.split { !$0.isNumber && $0 != "/" }.compactMap { text in
            let parts: [Substring] = text.split(separator: "/", omittingEmptySubsequences: false)
            guard parts.count == 3, parts[0].count <= 2, parts[1].count <= 2, [2, 4].contains(parts[2].count),
                let first = Int(parts[0]), let second = Int(parts[1])
            else { return nil }
            return Slashed(text: text, first: first, second: second, year: parts[2])
        }
    }

    /// Rewrites the dates with slashes in the sheets of one list.
    ///
    /// A column that shows no order of its own follows the list's other columns of dates, if those agree.
    static func settle(_ parts: inout [(sheet: Sheet, fit: HeaderSearch.Fit)], of kind: TableKind, noting account: inout CellAccount) {
        let orders: [(key: String, order: DayOrder)] = kind.columns.filter(\.holdsDays).map { column in
            let cells: [String] = parts.flatMap { sheet, fit in
                fit.places[column.key].map { place in sheet.rows[fit.header.rows.upperBound...].map { $0[place] } } ?? []
            }
            return (column.key, DayOrder(settledBy: cells))
        }
        for (key, own) in orders {
            var order: DayOrder = own
            if own.hasAmbiguous, own.dayFirst == nil, own.monthFirst == nil {
                order.dayFirst = orders.compactMap(\.order.dayFirst).first
                order.monthFirst = orders.compactMap(\.order.monthFirst).first
            }
            guard order.isSettled else { continue }
            if let guess = order.guess { account.guess(guess) }
            for (index, part) in parts.enumerated() {
                guard let place = part.fit.places[key] else { continue }
                parts[index].sheet = order.read(column: place, of: part.sheet)
            }
        }
    }

    private func read(column: Int, of sheet: Sheet) -> Sheet {
        sheet.replacing(
            rows: sheet.rows.map { row in
                var cells: [String] = row.cells
                if column < cells.count { cells[column] = read(cells[column]) }
                return Sheet.Row(number: row.number, cells: cells, isHidden: row.isHidden)
            })
    }
}
