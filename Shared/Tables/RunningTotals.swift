import Foundation
import Kernel

/// Counts and adds up the rows of a list as they are read, to compare them with the totals that the file states.
struct RunningTotals {
    /// The beginnings of the titles of columns that count things.
    private static let quantities: [String] = ["колич", "кол-во", "экз", "балл", "час"]
    private static let blanks: Set<String> = ["", "-", "–", "—", "нет", "Нет"]

    private let summed: [TableKind.Column]
    private let blocks: [String]
    private let columns: [TableKind.Column]
    private var count = RunningSum()
    /// The rows that begin a person: a merged name may stand beside a row for each parent.
    private var people = RunningSum()
    /// The rows that have a value in a column, by its key: «Итого льготников» counts the cells of «Льгота».
    private var filled: [String: RunningSum] = [:]
    private var sums: [String: RunningSum] = [:]
    private var block: [String] = []

    init(_ kind: TableKind) {
        summed = kind.columns.filter { column in
            if column.value.isQuantity { return true }
            return column.gives.isEmpty && Self.quantities.contains(where: column.title.hasPrefix)
        }
        columns = kind.columns
        blocks = kind.columns.filter(\.isBlockwise).map(\.key)
    }

    mutating func add(_ row: Table.Row) {
        let own: [String] = blocks.map { row[$0] }
        if own != block { beginPart() }
        block = own
        count.add(1)
        if !columns.contains(where: { row.continued.contains($0.key) && $0.isName }) { people.add(1) }
        for column in columns where !Self.blanks.contains(row[column.key]) {
            filled[column.key, default: RunningSum()].add(1)
        }
        for column in summed where !row[column.key].isEmpty {
            sums[column.key, default: RunningSum()].add(column.value.addend(in: row[column.key]) ?? 0)
        }
    }

    mutating func beginPart() {
        count.beginPart()
        people.beginPart()
        for key in Array(filled.keys) { filled[key]?.beginPart() }
        for key in Array(sums.keys) { sums[key]?.beginPart() }
    }

    var rowCount: Decimal { count.whole }

    /// Returns the counts and sums of the rows that were added after an earlier state, without their parts.
    func since(_ start: RunningTotals?) -> RunningTotals {
        var rest: RunningTotals = self
        rest.count = count.since(start?.count)
        rest.people = people.since(start?.people)
        for (key, sum) in filled { rest.filled[key] = sum.since(start?.filled[key]) }
        for (key, sum) in sums { rest.sums[key] = sum.since(start?.sums[key]) }
        return rest
    }

    func compare(headcount: Decimal) -> [ComparedTotal] { count.whole > 0 ? [counted(headcount, words: [])] : [] }

    /// Returns each number of a total that can be checked, beside what was read for it.
    ///
    /// - Parameters:
    ///   - cells: the row as it stands in its sheet.
    ///   - shape: tells which of its cells lie below which columns; nil for a row above the header.
    func compare(_ cells: [String], label: Int, in shape: RowShape?) -> [ComparedTotal] {
        guard count.whole > 0, !Totals.isPart(cells[label]) else { return [] }
        let words: [String] = cells[label].foldedWords
        let amount: String? = Totals.amounts.first { stem in words.contains { $0.hasPrefix(stem) } }
        let fields: [(column: TableKind.Column, place: Int)] = (shape?.fields ?? []).filter { $0.place > label && $0.place < cells.count }
        let below: [ComparedTotal] = fields.compactMap { column, place in
            guard let sum = sums[column.key], let stated = column.value.addend(in: cells[place])
            else { return nil }
            // «Всего наименований» has its number wherever there was room for it.
            let isCount: Bool = amount == nil && Totals.countsRecords(cells[label]) && count.read(for: stated) == stated
            return ComparedTotal(stated, isCount ? stated : sum.read(for: stated), isMoney: column.isMoney)
        }
        let worded: [ComparedTotal] = compareWords(cells, label: label, fields: fields)
        guard below.isEmpty else { return below + (worded.isEmpty ? compareBareCount(cells, fields: fields) : worded) }
        guard worded.count < 2 else { return worded }
        guard let stated = StatedTotal(cells, label: label).number else { return [] }
        let known: [RunningSum] = summed.compactMap { sums[$0.key] }
        let counts: [RunningSum] = [count, people] + filledCells(namedBy: words)
        if (known + counts).contains(where: { $0.read(for: stated) == stated }) { return [ComparedTotal(stated, stated)] }
        let isAmount: Bool = amount != nil || Int("\(stated)") == nil
        if isAmount { return compare(stated, withOnlySumNamedBy: amount).map { [$0] } ?? [] }
        // Below a column of numbers that is not read, it is the sum of that column.
        let place: Int? = cells.indices.first { $0 > label && Totals.number(in: cells[$0]) != nil }
        let isForeign: Bool = place.flatMap { place in shape.map { !$0.used.contains(place) && place < $0.targets.count } } ?? false
        return isForeign && !Totals.countsRecords(cells[label]) ? [] : [ComparedTotal(stated, people.read(for: stated))]
    }

    /// Compares the count and the amount that a total's words name, wherever they stand but below a column that is summed.
    private func compareWords(_ cells: [String], label: Int, fields: [(column: TableKind.Column, place: Int)])
        -> [ComparedTotal]
    {
        let own: [Int] = fields.filter { sums[$0.column.key] != nil && $0.column.value.addend(in: cells[$0.place]) != nil }.map(\.place)
        let rest: [Int] = cells.indices.filter { $0 >= label && !cells[$0].isEmpty && !own.contains($0) }
        let figures: TotalFigures = TotalFigures(rest.prefix(8).map { cells[$0].prefix(300) }.joined(separator: "; "))
        var compared: [ComparedTotal] = []
        if let stated = figures.count { compared.append(counted(stated, words: cells[label].foldedWords)) }
        if own.isEmpty, let (stated, word) = figures.amount, let total = compare(stated, withOnlySumNamedBy: word) {
            compared.append(total)
        }
        return compared
    }

    /// Compares a whole number below names, days or identifiers, where it can only count the rows.
    private func compareBareCount(_ cells: [String], fields: [(column: TableKind.Column, place: Int)]) -> [ComparedTotal] {
        fields.compactMap { column, place in
            guard sums[column.key] == nil, column.isName || column.holdsDays || column.isNumber, let stated = Int(cells[place]), stated > 0
            else { return nil }
            return counted(Decimal(stated), words: [])
        }
    }

    private func counted(_ stated: Decimal, words: [String]) -> ComparedTotal {
        let agrees: Bool = ([count] + filledCells(namedBy: words)).contains { $0.read(for: stated) == stated }
        return ComparedTotal(stated, agrees ? stated : people.read(for: stated))
    }

    /// Compares a number with the sum of the one column that a word such as «руб» or «экз» can mean. Roubles are never copies.
    private func compare(_ stated: Decimal, withOnlySumNamedBy word: String?) -> ComparedTotal? {
        let meant: [TableKind.Column] = summed.filter { column in
            // «Сумма баллов» names points too.
            guard let word, !(word.hasPrefix("сумм") && column.title.hasPrefix("балл")) else { return true }
            return TotalFigures.isMoney(word) != Self.quantities.contains(where: column.title.hasPrefix)
        }
        let found: [ComparedTotal] = meant.compactMap { column in
            sums[column.key].map { ComparedTotal(stated, $0.read(for: stated), isMoney: column.isMoney) }
        }
        return found.count == 1 ? found[0] : nil
    }

    /// Returns the counts of the columns that a total names by one of their titles: «Всего выдано карт».
    private func filledCells(namedBy words: [String]) -> [RunningSum] {
        let stems: Set<Substring> = Set(words.filter { $0.count >= 4 }.map { $0.prefix(4) })
        return columns.filter { column in
            !column.isName && column.titles.contains { !$0.contains(" ") && stems.contains($0.prefix(4)) }
        }.compactMap { filled[$0.key] }
    }
}
