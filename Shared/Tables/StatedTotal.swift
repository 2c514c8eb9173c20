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
        let found: Decimal? = beside.lazy.compactMap(Totals.number).first ?? Self.number(within: text)
        number = Totals.isPart(text) ? nil : found
    }

    /// The number as a count of lessons or rows; nil for a fraction.
    public var count: Int? { number.flatMap { Int("\($0)") } }

    /// The first number of a label that is not the name of what is summed up, as in «за 1 четверть» or «по 7Б классу».
    private static func number(within label: String) -> Decimal? {
        let names: [String] = [
            "четверт", "полугод", "триместр", "класс", "кл", "смен", "недел", "день", "раздел", "год", "учебн", "модул",
        ]
        let text: String = String(label.prefix(300)).folded
        for match in text.matches(of: /\d+(?:[ \u{a0}]\d{3})*(?:[.,\/]\d+)*/) {
            let before: Substring = text[..<match.range.lowerBound]
            let after: Substring = text[match.range.upperBound...]
            let next: String = after.split { !$0.isLetter }.first.map(String.init) ?? ""
            let last: String = before.split(separator: " ").last.map(String.init) ?? ""
            let isName: Bool =
                names.contains(where: next.hasPrefix) || next.count == 1 && !["ч", "р"].contains(next)
                || ["за", "по", "разделу", "теме", "главе", "модулю", "№"].contains(last) || after.first == ":"
            if !isName, let number = Totals.number(in: String(match.output)) { return number }
        }
        return nil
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
        guard let (stated, read) = compared.first(where: { $0.stated != $0.read }) else {
            let agrees = Sentence("It is a total. It agrees with what was read.")
            return skip(row: row, of: sheet, cells: cells, why: compared.isEmpty ? Sentence("It is a total.") : agrees)
        }
        skip(row: row, of: sheet, cells: cells, why: Sentence("It is a total. It differs from what was read."))
        guess(
            Sentence(
                Self.differingTotal,
                sheet.isEmpty ? "\(row)" : "\(row) («\(sheet)»)", CellValue.decimal.shown("\(stated)"),
                CellValue.decimal.shown("\(read)")))
    }
}
