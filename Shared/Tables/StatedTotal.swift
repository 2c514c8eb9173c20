public import Foundation
import Kernel

/// A row that sums up others, and the number that it states.
public struct StatedTotal: Sendable, Equatable {
    /// The column of «Итого» or «Всего часов».
    public let label: Int
    /// The number in the first cell after the label that has one, else in the label itself.
    ///
    /// It is nil where the row has none, or speaks of a part: «из них девочек: 12».
    public let number: Decimal?

    /// Reads a row whose first words are a total's; nil for any other row.
    public init?(_ cells: [String]) {
        guard let label = cells.firstIndex(where: { $0.contains(where: \.isLetter) }), Totals.isLabel(cells[label])
        else { return nil }
        self.init(cells, label: label)
    }

    /// Reads a row of which the caller knows that it is a total.
    public init(_ cells: [String], label: Int) {
        self.label = label
        let text: String = cells.dropFirst(label).first ?? ""
        let beside: [String] = Array(cells.dropFirst(label + 1))
        let found: Decimal? = beside.lazy.compactMap(Totals.number).first ?? TotalFigures.figures(in: text).first?.number
        number = Totals.isPart(text) ? nil : found
    }

    /// The number as a count of lessons or rows; nil for a fraction.
    public var count: Int? { number.flatMap { Int("\($0)") } }

    /// Returns how many people a row says that its list has: «Всего учащихся: 25», «7Б класс (25 чел.)».
    ///
    /// It is nil for a row that counts only some of them, as «Количество учащихся на 4 и 5» does.
    public static func headcount(in cells: [String]) -> Decimal? {
        let text: String = cells.lazy.filter { !$0.isEmpty }.prefix(8).map { $0.prefix(200) }.joined(separator: " ").folded
        guard Totals.countsPeople(text) else { return nil }
        let words: [String] = text.foldedWords
        let plain: Set<String> = ["всего", "итого", "общее", "количество", "кол", "во", "число", "в", "по", "классе", "классу", "списку"]
        let others: [String] = words.filter { !plain.contains($0) && !Totals.countsPeople($0) }
        if let total = StatedTotal(cells) { return others.count == 1 && Int(others[0]) != nil ? total.number : nil }
        let match = text.firstMatch(of: /[(,:–—-] ?([0-9]{1,4}) ?(?:чел|человека?|учащихся|обучающихся|ученика|учеников)\.?\)?$/)
        return match.flatMap { Totals.number(in: String($0.output.1)) }
    }
}

extension CellAccount {
    /// The template of the guess that a total differs.
    public static let differingTotal = "The total in row %@ says %@, but what was read comes to %@."

    /// Records a total as unused, and says whether it agrees with what was read.
    ///
    /// - Parameters:
    ///   - stated: the file's number; nil where it gives none.
    ///   - read: the counts or sums that the total may stand for, such as its section's and the whole list's.
    ///     A difference names the first.
    public mutating func skipTotal(row: Int, of sheet: String = "", cells: [String], stated: Decimal?, read: [Decimal]) {
        guard let stated, let first = read.first else { return skipTotal(row: row, of: sheet, cells: cells, compared: []) }
        skipTotal(row: row, of: sheet, cells: cells, compared: [(stated, read.contains(stated) ? stated : first)])
    }

    /// Records a total that states several numbers, each beside what was read for it.
    public mutating func skipTotal(
        row: Int, of sheet: String = "", cells: [String], compared: [(stated: Decimal, read: Decimal)]
    ) {
        skipTotal(row: row, of: sheet, cells: cells, figures: compared.map { ComparedTotal($0.stated, $0.read) })
    }

    /// Records a total of which some numbers may be money.
    public mutating func skipTotal(row: Int, of sheet: String = "", cells: [String], figures: [ComparedTotal]) {
        guard let differing = figures.first(where: \.differs) else {
            let agrees = Sentence("It is a total. It agrees with what was read.")
            return skip(row: row, of: sheet, cells: cells, why: figures.isEmpty ? Sentence("It is a total.") : agrees)
        }
        skip(row: row, of: sheet, cells: cells, why: Sentence("It is a total. It differs from what was read."))
        compareTotal(row: row, of: sheet, differing)
    }

    /// Notes a difference between a number that a row states and what was read, and nothing else about that row.
    public mutating func compareTotal(row: Int, of sheet: String = "", stated: Decimal, read: Decimal) {
        compareTotal(row: row, of: sheet, ComparedTotal(stated, read))
    }

    mutating func compareTotal(row: Int, of sheet: String, _ total: ComparedTotal) {
        guard total.differs else { return }
        let place: String = sheet.isEmpty ? "\(row)" : "\(row) («\(sheet)»)"
        guess(Sentence(Self.differingTotal, place, total.shown(total.stated), total.shown(total.read)))
    }
}
