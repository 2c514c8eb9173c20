import Foundation
import Kernel
import Tables

/// The price in a cell of a kitchen's file.
enum WrittenPrice {
    /// Reads «35,00 руб.», «12-50», and a computed 16,1333, which is rounded to kopecks and named as a guess.
    ///
    /// - Parameter isNumber: whether the cell comes from a workbook. In a text file `1,250` could also mean 1250.
    static func read(_ text: String, isNumber: Bool = false, noting account: inout CellAccount) -> Money? {
        if let money = Money(NumberSpelling.sum(text)) { return money }
        let parts = text.split(omittingEmptySubsequences: false) { ".,-".contains($0) }
        guard parts.count == 2, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy("0123456789".contains) }),
            text.contains("-") ? parts[1].count == 2 : isNumber || parts[1].count > 3 || parts[0].count > 1,
            let cut = Money("\(parts[0]).\(parts[1].prefix(2))")
        else { return nil }
        if parts[1].count > 2 { account.guess(Sentence("Prices with fractions of a kopeck are rounded.")) }
        return cut + Money(kopecks: parts[1].dropFirst(2).first ?? "0" >= "5" ? 1 : 0)
    }
}

extension DraftDish {
    /// Reads a dish without its price from a row's cells by key; an unreadable figure is reported and left empty.
    init(cells: (String) -> String, row: Int, of sheet: String = "", noting account: inout CellAccount) {
        func text(_ key: String) -> String {
            let cell = cells(key).split(whereSeparator: \.isWhitespace).joined(separator: " ")
            guard let fault = Sheet.fault(of: cell) else { return cell }
            account.skip(row: row, of: sheet, cells: [cell], why: fault)
            return ""
        }
        func figure(_ key: String, _ units: [String]) -> Double? {
            let cell = text(key)
            let figure = Self.amount(NumberSpelling.quantity(Self.without(units, cell)).filter { !$0.isWhitespace })
            if figure == nil, !Self.isDash(cell) {
                account.skip(row: row, of: sheet, cells: [cell], why: Sentence("It is no number of grams or kilocalories; the dish stays."))
            }
            return figure
        }
        let grams = ["г", "гр", "грамм", "граммов", "g"]
        let section = text("section")
        self.init(
            name: text("dish"), yieldGrams: NumberSpelling.label(Self.without(grams + ["мл"], text("yield_g"))),
            kilocalories: figure("kcal", ["ккал", "kcal"]),
            protein: figure("protein_g", grams), fat: figure("fat_g", grams), carbohydrates: figure("carbs_g", grams),
            recipe: NumberSpelling.label(text("recipe_no")), allergens: text("allergens"), section: section.isEmpty ? nil : section)
    }

    /// Sets the price from a cell of a cyclic menu or draft, where it may be missing; text in its place is reported.
    ///
    /// - Returns: the reason to refuse the row if the cell has a number that cannot be a price; else nil.
    mutating func take(price cell: String, isNumber: Bool, row: Int, of sheet: String = "", noting account: inout CellAccount) -> Sentence?
    {
        price = WrittenPrice.read(cell, isNumber: isNumber, noting: &account)
        guard !hasPrice, !Self.isDash(cell) else { return nil }
        guard price == nil, Double(cell.replacing(",", with: ".")) == nil else { return Sentence("«%@» is no price.", cell) }
        account.skip(
            row: row, of: sheet, cells: [cell], why: Sheet.fault(of: cell) ?? Sentence("It is no price; the dish stays without one."))
        return nil
    }

    private static func isDash(_ cell: String) -> Bool { cell.allSatisfy("-–—".contains) }

    /// Strips one of `units` from a figure, so «200 г» becomes `200`; any other unit stays.
    private static func without(_ units: [String], _ cell: String) -> String {
        let figure = cell.prefix { !$0.isLetter }
        let unit = cell.dropFirst(figure.count).lowercased().filter { $0 != "." }
        return figure.contains(where: \.isNumber) && units.contains(unit) ? figure.trimmingCharacters(in: .whitespaces) : cell
    }
}
