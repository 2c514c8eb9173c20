import Kernel
import Tables

/// Puts together the rows of a table that was copied from Word as plain text. There a line break within a cell looks
/// like the end of a row, and a merged cell has one tab however many columns it covers.
struct WordRows {
    private(set) var rows: [Sheet.Row] = []
    private(set) var account = CellAccount()
    private var rest: ArraySlice<Sheet.Row>
    /// Whether a section was seen that is marked only by its merged row, not by its wording.
    private var hasPlainSections = false

    /// - Parameter lines: the lines of the pasted text, split at tabs.
    init(_ lines: [Sheet.Row]) {
        rest = lines[...]
        guard let columns = readHead(), columns.roles.count > 1 else {
            rows += rest
            return
        }
        while let line = rest.popFirst() { read(line, below: columns) }
    }

    /// Joins the cells of two lines that were split by a line break within a cell.
    private static func joined(_ first: [String], _ second: [String]) -> [String] {
        let middle = [first.last ?? "", second.first ?? ""].filter { !$0.isEmpty }.joined(separator: "\n")
        return first.dropLast() + [middle] + second.dropFirst()
    }

    private mutating func readHead() -> PlanColumns? {
        func names(_ role: PlanColumns.Role, _ cell: String) -> Bool { PlanColumns.role(of: cell) == role }
        let all = Array(rest.prefix(PlanTable.headWithin))
        guard let topic = all.firstIndex(where: { $0.cells.count > 1 && $0.cells.contains { names(.topic, $0) } }) else { return nil }
        // «№» and «п/п» often stand in two lines.
        let nearest = (max(0, topic - 4)...topic).filter { names(.number, all[$0][0]) }
        let begin = nearest.last { all[$0][0].first == "№" } ?? nearest.last ?? topic
        var cells = all[(begin + 1)..<(topic + 1)].reduce(all[begin].cells) { Self.joined($0, $1.cells) }
        rows = Array(all[..<begin])
        rest = rest.dropFirst(topic + 1)
        while let next = rest.first, !PlanColumns.isSecondRow(next.cells), let letter = next[0].first, letter.isLowercase || letter == "(",
            next.cells.count < cells.count || next.cells.dropFirst().contains(where: { PlanColumns.role(of: $0) != nil })
        {
            cells = Self.joined(cells, next.cells)
            rest.removeFirst()
        }
        var second: Sheet.Row?
        if let next = rest.first, PlanColumns.isSecondRow(next.cells) {
            var below = next.cells
            rest.removeFirst()
            while let more = rest.first, more[0].first?.isLowercase == true {
                below = Self.joined(below, more.cells)
                rest.removeFirst()
            }
            (cells, below) = Self.widened(cells, below)
            second = Sheet.Row(number: next.number, cells: below)
        }
        rows += [Sheet.Row(number: all[begin].number, cells: cells)] + [second].compactMap(\.self)
        return PlanColumns(cells, second?.cells ?? [])
    }

    /// Returns the two rows of a header, padded so that each has one cell per column.
    private static func widened(_ first: [String], _ second: [String]) -> ([String], [String]) {
        var top: [String] = []
        var below: [String] = []
        // A browser leaves out the cells of the second row that the first covers.
        if second.count < first.count, !second.contains("") {
            for title in first {
                let role = PlanColumns.role(of: title)
                let own = second.filter { PlanColumns.isOfDate($0) ? role == .date : role == .hours }
                top += [title] + own.dropFirst().map { _ in "" }
                below += own.isEmpty ? [""] : own
            }
            return (top, below)
        }
        var titles = first[...]
        var missing = second.count - first.count
        for (before, title) in zip([""] + second, second) {
            let sharesTitle =
                missing > 0 && !title.isEmpty && !before.isEmpty && PlanColumns.isOfDate(title) == PlanColumns.isOfDate(before)
            if sharesTitle { missing -= 1 }
            top.append(sharesTitle ? "" : titles.popFirst() ?? "")
        }
        return (top + titles, second)
    }

    private mutating func read(_ line: Sheet.Row, below columns: PlanColumns) {
        let width = columns.roles.count
        let isNumbered = columns[.number] == 0
        func isNumber(_ cell: String) -> Bool { isNumbered && cell.first?.isNumber == true && PlanWords.numbers(cell) != nil }
        func standsAlone(_ cells: [String]) -> Bool {
            guard let first = cells.first(where: { !$0.isEmpty }) else { return false }
            return PlanWords.looksLikeSection(first) || PlanWords.isTotal(first) || PlanWords.namesPeriod(first)
                || SideRow(cells) != nil
        }
        func beginsRow(_ next: Sheet.Row) -> Bool {
            // «10.09» is the second date of a cell.
            let isDate = next[0].count == 5 && next[0].dropFirst(2).first == "."
            return next.cells.count >= width || standsAlone(next.cells)
                || isNumber(next[0]) && !isDate && next.cells.dropFirst().contains { $0.contains(where: \.isLetter) }
        }
        var cells = line.cells
        // The numbers of two lessons, one below the other.
        let known = rows.last.flatMap { PlanWords.numbers($0[0])?.range?.upperBound } ?? 0
        while cells.count == 1, isNumber(cells[0]), let next = rest.first,
            let both = PlanWords.numbers("\(cells[0]) \(next[0])"),
            both.range.map({ $0.count > 1 && $0.lowerBound > known }) ?? (next[0].first == "(")
        {
            cells = Self.joined(cells, next.cells)
            rest.removeFirst()
        }
        if cells.count == 1 {
            let isSection =
                standsAlone(cells) || hasPlainSections && cells[0].first?.isUppercase == true && !cells[0].contains(where: \.isNumber)
            guard isNumbered, !isSection, let last = rows.last, last.cells.count == width, isNumber(last[0]) || last[0].isEmpty,
                !last[width - 1].isEmpty, !PlanColumns.isSecondRow(last.cells),
                columns.roles[width - 1] != .date && columns.roles[width - 1] != .hours || cells[0].first?.isLetter == false
            else {
                if isNumbered, !standsAlone(cells) {
                    hasPlainSections = true
                    account.guess(PlanTable.takenAsSection(row: "\(line.number)", cells[0]))
                }
                return rows.append(Sheet.Row(number: line.number, cells: cells))
            }
            rows[rows.count - 1] = Sheet.Row(number: last.number, cells: Self.joined(last.cells, cells))
            return account.guess(
                Sentence("Row %@, «%@», is taken as the end of the cell above it.", "\(line.number)", String(cells[0].prefix(60))))
        }
        // Word's own numbering brings a tab with it.
        if isNumber(cells[0]), cells.count > 2, cells[1].isEmpty,
            columns[.topic] == 1 ? cells[2].count(where: \.isLetter) > 5 && cells.count != width : cells.count == width + 1
        {
            cells.remove(at: 1)
        }
        let isAlone = standsAlone(cells)
        while !isAlone, cells.count < width, let next = rest.first, !beginsRow(next), cells.count + next.cells.count - 1 <= width,
            columns.roles[cells.count - 1] != .hours || PlanWords.hours(next[0]) != nil
        {
            cells = Self.joined(cells, next.cells)
            rest.removeFirst()
            if !isNumbered { account.guess(Sentence("Row %@ is taken as going on in the line below it.", "\(line.number)")) }
        }
        // Cells may be missing anywhere; only up to the topic and its hours they cannot have slipped.
        if !isAlone, cells.count < width,
            cells.indices.contains(where: { $0 > columns[.topic] ?? 0 && $0 != columns[.hours] && cells[$0] != "" })
        {
            account.guess(Sentence("Row %@ has fewer cells than the head: check that each stands in its column.", "\(line.number)"))
        }
        rows.append(Sheet.Row(number: line.number, cells: cells))
    }
}
