import Kernel
import Tables

/// The header of a federal form. Columns are found by how their titles begin: schools add and take away rows and columns.
struct FederalHeader {
    /// The known columns, under the same keys as in an imported menu list; titles are matched by prefix.
    static let kind = TableKind(
        "federal",
        [
            .init("week", "неделя"), .init("day_no", "день недели", "день", "день цикла", "номер дня", "№ дня"), .init("date", "дата"),
            .init("shift", "смена"), .init("meal", "приём пищи", isRequired: true), .init("section", "раздел", "раздел меню"),
            .init("dish", "блюдо", "блюда", "наименование блюда", "наименование блюд", isRequired: true),
            .init("yield_g", "выход", "выход, г", "вес блюда", "вес блюда, г", "масса", "масса порции"),
            .init("price_rub", "цена", "стоимость"), .init("kcal", "калорийность", "ккал", "энергетическая ценность"),
            .init("protein_g", "белки"), .init("fat_g", "жиры"), .init("carbs_g", "углеводы"),
            .init("recipe_no", "№ рецептуры", "№ рец.", "№ рец"), .init("allergens", "аллергены"),
        ])
    private static let beginnings = kind.columns.flatMap { column in column.titles.map { (title: $0.foldedLine, key: column.key) } }
    /// The one-letter titles below «Пищевые вещества» in the SanPiN form, with their full words.
    private static let nutrients = ["б": "белки", "ж": "жиры", "у": "углеводы"]

    /// The indices of the header's one or two rows in the sheet.
    let rows: ClosedRange<Int>
    let titles: [String]
    /// Each field's column index, by field key.
    private(set) var places: [String: Int] = [:]
    /// Why a column with a known title is not used.
    private(set) var reasons: [Int: Sentence] = [:]
    /// A remark for each field that two columns could fill.
    private(set) var doubts: [Sentence] = []
    /// The field key of each ambiguous column, by full title, since the question about columns matches no prefixes.
    private(set) var rivals: [String: String] = [:]

    /// Finds the header among the first 20 rows of a sheet.
    ///
    /// - Parameter said: the field keys that the school has assigned to column titles.
    /// - Returns: nil if none of those rows has titles for a meal and a dish.
    init?(of sheet: Sheet, said: [String: String]) {
        let said = Dictionary(said.map { ($0.key.foldedLine, $0.value) }) { first, _ in first }
        func claims(_ titles: [String]) -> [(rank: Int, column: Int, key: String)] {
            titles.enumerated().compactMap { column, cell in
                let title = String(cell.prefix(200)).foldedLine
                // The question about columns tells two of one title apart by their letters.
                if let key = said["\(title) (\(Sheet.letters(ofColumn: column).lowercased()))"] ?? said[title] { return (0, column, key) }
                if let known = Self.beginnings.first(where: { $0.title == title }) { return (1, column, known.key) }
                return Self.beginnings.first { title.hasPrefix($0.title) }.map { (2, column, $0.key) }
            }.sorted { $0 < $1 }
        }
        /// Returns the column that holds both meals and dishes («Приём пищи, наименование блюда»), if any.
        ///
        /// In it, each meal is a row above its dishes. Nil if another column has the dishes.
        func sharedColumn(_ titles: [String]) -> Int? {
            let all = claims(titles)
            guard !all.contains(where: { $0.key == "dish" }) else { return nil }
            return all.first { $0.key == "meal" && titles[$0.column].lowercased().contains("блюд") }?.column
        }
        func isHeader(_ row: Sheet.Row) -> Bool {
            Set(claims(row.cells).map(\.key)).isSuperset(of: ["meal", "dish"]) || sharedColumn(row.cells) != nil
        }
        guard let top = sheet.rows.prefix(20).firstIndex(where: isHeader) else { return nil }
        let upper = sheet.rows[top]
        let lower = sheet.rows.dropFirst(top + 1).first?.cells.map { Self.nutrients[$0.lowercased()] ?? $0 } ?? []
        let isPair = claims(lower).count { ["protein_g", "fat_g", "carbs_g"].contains($0.key) } >= 2
        rows = top...(isPair ? top + 1 : top)
        let known = Set(isPair ? claims(lower).map(\.column) : [])
        titles = (0..<max(upper.cells.count, isPair ? lower.count : 0)).map { column in
            known.contains(column) || isPair && upper[column].isEmpty && column < lower.count ? lower[column] : upper[column]
        }
        for (rank, column, key) in claims(titles) {
            guard let field = Self.kind.column(key) else {
                reasons[column] = Sentence("It was said that this column is not needed.")
                continue
            }
            guard let taken = places[key] else {
                places[key] = column
                continue
            }
            reasons[column] = Sentence("The column «%@» is read instead.", titles[taken])
            let isSettled = rank == 2 && said[titles[taken].foldedLine] != nil
            if !isSettled, sheet.rows[(rows.upperBound + 1)...].contains(where: { !$0[column].isEmpty && $0[column] != $0[taken] }) {
                doubts.append(Sentence("Both «%@» and «%@» could be «%@». The first is read.", titles[taken], titles[column], field.title))
                rivals[titles[taken]] = key
                // Of two equal columns the question takes the left one.
                if column > taken { rivals[titles[column]] = key }
            }
        }
        if let column = sharedColumn(titles) { (places["meal"], places["dish"]) = (nil, column) }
    }
}
