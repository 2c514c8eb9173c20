/// A text with a separator between cells (RFC 4180 and what spreadsheets make of it), taken apart into rows.
struct SeparatedText {
    static let separators: [UInt8] = [UInt8(ascii: ","), UInt8(ascii: ";"), 9, UInt8(ascii: "|")]

    private let text: [UInt8]
    /// Where the rows begin: behind `sep=;`, which Excel writes for itself.
    private let start: Int
    private let firstLine: Int
    /// The separator that a `sep=` line declares.
    private let named: UInt8?
    private let budget: TableBudget

    var whole: String { String(decoding: text, as: UTF8.self) }

    init(_ text: String, within budget: TableBudget) {
        self.budget = budget
        self.text = Array(CodeFence.removed(from: text).utf8)
        let line = self.text.prefix { $0 != 10 && $0 != 13 }
        if line.count == 5, line.prefix(4).elementsEqual("sep=".utf8) || line.prefix(4).elementsEqual("SEP=".utf8) {
            named = line[4]
            start = line.count + (self.text.dropFirst(line.count).starts(with: [13, 10]) ? 2 : min(1, self.text.count - line.count))
            firstLine = 2
        } else {
            named = nil
            start = 0
            firstLine = 1
        }
    }

    /// The separators that may be meant, the likeliest first.
    var candidates: [UInt8] {
        if let named { return [named] }
        let beginning = text.prefix(20_000)
        let counts = Self.separators.map { separator in (separator: separator, count: beginning.count { $0 == separator }) }
        let found = counts.filter { $0.count > 0 }.sorted { $0.count > $1.count }.map(\.separator)
        return found.isEmpty ? [UInt8(ascii: ",")] : found
    }

    /// The first of the separators that divides the first row; a comma where none does.
    var separatorOfHeader: UInt8 {
        if let named { return named }
        let dividing = Self.separators.first { ((try? sheet(by: $0, maximumRows: 1))?.rows.first?.cells.count ?? 0) > 1 }
        return dividing ?? UInt8(ascii: ",")
    }

    /// - Parameter maximumRows: after how many rows to stop, for a first look. That cuts off a cell which is too long: the text may be no table.
    /// - Throws: ``FileRefused`` when it needs more than the budget.
    func sheet(by separator: UInt8, maximumRows: Int = .max) throws(FileRefused) -> Sheet {
        var rows: [Sheet.Row] = []
        var damage: [(row: Int, why: Sentence)] = []
        var cells: [String] = []
        var cell: [UInt8] = []
        var isQuoted = false
        var hasCell = false
        var line = firstLine
        var begins = firstLine
        var place = start

        var budget = budget

        func endCell() throws(FileRefused) {
            guard cells.count <= budget.cells else { throw budget.refusal }
            if cell.count > TableLimits.cellLength {
                guard maximumRows < .max else { throw TableLimits.longCell }
                cell.removeLast(cell.count - TableLimits.cellLength)
            }
            cells.append(String(decoding: cell, as: UTF8.self).cell)
            cell.removeAll(keepingCapacity: true)
        }
        func endRow() throws(FileRefused) {
            try endCell()
            if !cells.allSatisfy(\.isEmpty), hasCell || !CodeFence.isLine(cells[0]) {
                try budget.spend(row: cells)
                rows.append(Sheet.Row(number: begins, cells: cells))
            }
            cells = []
            hasCell = false
        }
        while place < text.count, rows.count < maximumRows {
            let byte = text[place]
            place += 1
            if isQuoted {
                if byte == UInt8(ascii: "\"") {
                    if place < text.count, text[place] == byte {
                        cell.append(byte)
                        place += 1
                    } else {
                        isQuoted = false
                    }
                } else {
                    if byte == 10 || byte == 13 && !(place < text.count && text[place] == 10) { line += 1 }
                    cell.append(byte)
                }
                continue
            }
            switch byte {
            case UInt8(ascii: "\"") where cell.isEmpty:
                switch quotation(from: place, separator, cellsBefore: cells.count, width: rows.last?.cells.count) {
                case .ofCell: (isQuoted, hasCell) = (true, true)
                case .ofWords: cell.append(byte)
                case .stray:
                    damage.append((begins, Sentence("A quotation mark is opened in this row and not closed in it: close or remove it.")))
                    try budget.spend(rows: 1)
                    while place < text.count, text[place] != 10, text[place] != 13 { place += 1 }
                    (cells, hasCell) = ([], false)
                }
            case separator:
                try endCell()
                hasCell = true
            case 10, 13:
                if byte == 13, place < text.count, text[place] == 10 { place += 1 }
                try endRow()
                line += 1
                begins = line
            default: cell.append(byte)
            }
        }
        if isQuoted, place >= text.count {
            damage.append((begins, Sentence("A quotation mark is opened here and never closed: everything behind it is unreadable.")))
        } else if place >= text.count, hasCell || !cell.isEmpty {
            try endRow()
        }
        return Sheet(name: "", rows: rows, damage: damage)
    }

    /// What a quotation mark at the beginning of a cell means.
    private enum Quotation {
        case ofCell
        /// It is part of the text: `"Лес" и степь`.
        case ofWords
        /// An unclosed quotation mark, which would swallow the following rows.
        case stray
    }

    /// - Parameters:
    ///   - start: the place behind the mark.
    ///   - width: how many cells the row above has.
    private func quotation(from start: Int, _ separator: UInt8, cellsBefore: Int, width: Int?) -> Quotation {
        let quote = UInt8(ascii: "\"")
        var end = start
        while end < text.count, text[end] != quote || end + 1 < text.count && text[end + 1] == quote { end += text[end] == quote ? 2 : 1 }
        guard end < text.count else { return .ofCell }
        let next = text[(end + 1)...].first { $0 != 32 }
        let endsCell = next == nil || next == separator || next == 10 || next == 13
        guard text[start..<end].contains(where: { $0 == 10 || $0 == 13 }) else { return endsCell ? .ofCell : .ofWords }
        guard endsCell else { return .stray }
        // A cell may have several lines, but not such that are each a whole row.
        guard let width, width > 1, end - start <= TableLimits.cellLength else { return .ofCell }
        let behind = text[end...].prefix { $0 != 10 && $0 != 13 }
        var counts = text[start..<behind.endIndex].split { $0 == 10 || $0 == 13 }.map { line in line.count { $0 == separator } + 1 }
        counts[0] += cellsBefore
        return counts.count > 1 && counts.allSatisfy { $0 == width } ? .stray : .ofCell
    }
}
