import Kernel
import Tables

/// A cyclic menu as a list: `day_no,meal,dish,yield_g,price_rub,kcal,…,recipe_no`, one dish a row, for one ration.
struct CycleList: Sendable {
    /// The list's columns; the week, the day and the meal need only be written beside their first dish.
    static let kind = TableKind(
        "cycle",
        [
            .init("day_no", "день цикла", "номер дня", "день", "№ дня", value: .line, isRequired: true, isBlockwise: true),
            .init("week", "неделя", value: .label, isBlockwise: true), .init("shift", "смена", value: .label, isBlockwise: true),
            .init("meal", "приём пищи", value: .line, isRequired: true, isBlockwise: true),
            .init("dish", "блюдо", "наименование блюда", isRequired: true),
            .init("yield_g", "выход", "выход, г", "выход блюда"), .init("price_rub", "цена", "стоимость", value: .decimal),
            .init("kcal", "калорийность", "ккал", value: .decimal), .init("protein_g", "белки", value: .decimal),
            .init("fat_g", "жиры", value: .decimal), .init("carbs_g", "углеводы", value: .decimal),
            .init("recipe_no", "№ рецептуры", "№ рец."), .init("allergens", "аллергены"), .init("section", "раздел", "раздел меню"),
        ])

    let days: [Int: [DraftMeal]]
    let bad: [ImportMenu.BadLine]
    let account: CellAccount

    init(_ table: NamedRows, ration: String) {
        var account = table.account
        var bad = table.damage.map { ImportMenu.BadLine(line: $0.line, why: $0.why) }
        let missing = ["day_no", "meal", "dish"].first { !table.columns.contains($0) }
        if let missing { bad.append(.init(line: 1, why: Sentence("there is no column «%@»", missing))) }
        var dishes: [CycleDish] = []
        // What rows without a dish have said of those below them.
        var above: [String: String] = [:]
        for row in missing == nil ? table.rows : [] {
            if !row["week"].isEmpty { above["week"] = row["week"] }
            if Self.kind.columns.allSatisfy({ $0.isBlockwise || row[$0.key].isEmpty }), let said = Self.title(row) {
                above.merge(said) { $1 }
                continue
            }
            if !row["meal"].isEmpty { above["shift"] = row["shift"] }
            for key in ["day_no", "meal"] where !row[key].isEmpty && above[key] != nil { above[key] = row[key] }
            do { dishes.append(try Self.read(row, below: above, noting: &account)) } catch { bad.append(error) }
        }
        let (days, beyond) = CycleDish.days(dishes, ration: ration, noting: &account)
        (self.days, self.bad, self.account) = (days, (bad + beyond).sorted { $0.line < $1.line }, account)
    }

    /// Returns the week, day, meal or shift that a row without a dish sets, by column key; nil if a cell is unreadable.
    private static func title(_ row: Table.Row) -> [String: String]? {
        let week = row["week"]
        let day = row["day_no"]
        let meal = row["meal"]
        guard week.isEmpty || WrittenCycleDay.week(week) != nil, meal.isEmpty || WrittenMeal(meal) != nil,
            row["shift"].isEmpty || !meal.isEmpty
        else { return nil }
        if let title = CycleTitle(day), title.day == nil { return ["week": day] }
        guard day.isEmpty || WrittenCycleDay(day: day, week: nil) != nil else { return nil }
        return ["day_no": day, "meal": meal].filter { !$0.value.isEmpty }.merging(meal.isEmpty ? [:] : ["shift": row["shift"]]) { $1 }
    }

    private static func read(
        _ row: Table.Row, below above: [String: String], noting account: inout CellAccount
    ) throws(ImportMenu.BadLine) -> CycleDish {
        func cell(_ key: String) -> String { row[key].isEmpty ? above[key] ?? "" : row[key] }
        let week = WrittenCycleDay.week(cell("week"))
        guard week != nil || cell("week").isEmpty else { throw .init(line: row.line, why: WrittenCycleDay.refusal(ofWeek: cell("week"))) }
        guard let day = WrittenCycleDay(day: cell("day_no"), week: week) else {
            throw .init(line: row.line, why: WrittenCycleDay.refusal(ofDay: cell("day_no")))
        }
        guard let meal = WrittenMeal(cell("meal")) else { throw .init(line: row.line, why: WrittenMeal.refusal(of: cell("meal"))) }
        var dish = DraftDish(cells: { row[$0] }, row: row.line, noting: &account)
        guard !dish.name.isEmpty else { throw .init(line: row.line, why: Sentence("The dish has no name.")) }
        if let why = dish.take(price: row["price_rub"], isNumber: false, row: row.line, noting: &account) {
            throw .init(line: row.line, why: why)
        }
        let shift = try CycleDish.shift(row["meal"].isEmpty ? cell("shift") : row["shift"], of: meal, line: row.line)
        return CycleDish(line: row.line, day: day, meal: meal.kind, shift: shift, dish: dish)
    }
}
