import Foundation
import Kernel
import Postgres
import Tables

/// The menu that comes again every two weeks, or every four: by day of the cycle, a ration at a time.
///
/// Which day of the cycle a date is follows from the weeks since the one with 1 September, as in the federal calendar of meals: the first
/// Monday is 1, the second 6. The kitchen may take another one.
struct CyclicMenu: Sendable {
    /// By the number of the day.
    let days: [Int: [DraftMeal]]

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> CyclicMenu {
        let rows = try transaction.rows(
            "select number, meals from cycle_day where school_id = \(school) order by number, ration", as: Int.self, JSON<[DraftMeal]>.self)
        return CyclicMenu(days: Dictionary(rows.map { number, meals in (number, meals.value) }, uniquingKeysWith: +))
    }

    var weeks: Int { ((days.keys.max() ?? 0) + 4) / 5 }

    /// Nil without a cycle.
    func number(of day: Day) -> Int? {
        guard weeks > 0 else { return nil }
        let year = day.month >= 9 ? day.year : day.year - 1
        guard let first = Day(year: year, month: 9, day: 1) else { return nil }
        // On a Saturday one eats as on a Friday.
        return first.monday.days(until: day.monday) / 7 % weeks * 5 + min(day.weekday, 5)
    }

    /// Replaces a ration's cycle.
    static func replace(_ ration: String, with days: [Int: [DraftMeal]], school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from cycle_day where school_id = \(school) and ration = \(ration)")
        let days = days.sorted { $0.key < $1.key }
        try transaction.execute(
            """
            insert into cycle_day (school_id, ration, number, meals)
            select \(school), \(ration), * from unnest(\(days.map(\.key)), \(days.map { JSON($0.value) }))
            """)
    }
}

/// A cyclic menu as a list: `day_no,meal,dish,yield_g,price_rub,kcal,…,recipe_no`, one dish a row, for one ration.
struct CycleList: Sendable {
    /// The day and the meal may be named beside their first dish only.
    static let kind = TableKind(
        "cycle",
        [
            .init("day_no", "день цикла", "номер дня", "день", value: .number, isRequired: true, isBlockwise: true),
            .init("meal", "приём пищи", value: .line, isRequired: true, isBlockwise: true),
            .init("dish", "блюдо", "наименование блюда", isRequired: true),
            .init("yield_g", "выход", "выход, г", "выход блюда"), .init("price_rub", "цена", "стоимость", value: .decimal),
            .init("kcal", "калорийность", "ккал", value: .decimal), .init("protein_g", "белки", value: .decimal),
            .init("fat_g", "жиры", value: .decimal), .init("carbs_g", "углеводы", value: .decimal),
            .init("recipe_no", "№ рецептуры", "№ рец."), .init("allergens", "аллергены"), .init("section", "раздел", "раздел меню"),
        ])

    let days: [Int: [DraftMeal]]
    let bad: [ImportMenu.BadLine]

    init(_ table: NamedRows, ration: String) {
        var days: [Int: [DraftMeal]] = [:]
        var bad = table.damage.map { ImportMenu.BadLine(line: $0.line, why: $0.why) }
        if let missing = ["day_no", "meal", "dish"].first(where: { !table.columns.contains($0) }) {
            bad.append(.init(line: 1, reason: "there is no column \(missing)"))
        }
        for row in bad.isEmpty ? table.rows : [] {
            let name = row["dish"].split(whereSeparator: \.isWhitespace).joined(separator: " ")
            guard let number = Int(row["day_no"]), (1...40).contains(number) else {
                bad.append(.init(line: row.line, reason: "«\(row["day_no"])» is no day of a cycle"))
                continue
            }
            guard let kind = MealKind(written: row["meal"]) else {
                bad.append(.init(line: row.line, reason: "unknown meal «\(row["meal"])»"))
                continue
            }
            guard !name.isEmpty else {
                bad.append(.init(line: row.line, reason: "the dish has no name"))
                continue
            }
            func amount(_ column: String) -> Double? { DraftDish.amount(row[column]) }
            let dish = DraftDish(
                name: name, yieldGrams: row["yield_g"], price: Money(row["price_rub"]), kilocalories: amount("kcal"),
                protein: amount("protein_g"),
                fat: amount("fat_g"), carbohydrates: amount("carbs_g"), recipe: row["recipe_no"], allergens: row["allergens"],
                section: row["section"].isEmpty ? nil : row["section"])
            var meals = days[number] ?? []
            if let at = meals.firstIndex(where: { $0.kind == kind }) {
                meals[at].dishes.append(dish)
            } else {
                meals.append(DraftMeal(kind: kind, ration: ration, shift: "", dishes: [dish]))
            }
            days[number] = meals
        }
        self.days = days
        self.bad = bad
    }
}
