import Foundation
import Kernel
import Tables

/// A menu in a form of the federal monitoring, written by us, by another program or by another school: the cyclic one (`tm2026-sm.xlsx`) or a
/// day's (`2026-12-21-sm.xlsx`).
///
/// Columns are found by their titles: schools add and take away rows. Meals that we do not serve, as supper in a boarding school, stay out.
struct FederalMenu: Sendable, Equatable {
    enum Days: Sendable, Equatable {
        /// By the number of the day, five to a week.
        case cycle([Int: [DraftMeal]])
        case day([DraftMeal])
    }

    let days: Days

    private enum Column: CaseIterable {
        case week, weekday, meal, section, dish, grams, price, kilocalories, protein, fat, carbohydrates, recipe

        /// How its title begins.
        var titles: [String] {
            switch self {
            case .week: ["неделя"]
            case .weekday: ["день недели"]
            case .meal: ["прием пищи"]
            case .section: ["раздел"]
            case .dish: ["блюдо", "блюда"]
            case .grams: ["выход", "вес блюда"]
            case .price: ["цена"]
            case .kilocalories: ["калорийность"]
            case .protein: ["белки"]
            case .fat: ["жиры"]
            case .carbohydrates: ["углеводы"]
            case .recipe: ["№ рец"]
            }
        }
    }

    /// - Returns: nil for a file that is none of these forms, or has nothing in it.
    init?(_ sheets: [Sheet], ration: String) {
        for sheet in sheets {
            for (index, row) in sheet.rows.prefix(20).enumerated() {
                let places = Self.places(in: row.cells)
                guard places[.meal] != nil, places[.dish] != nil, places[.price] != nil else { continue }
                guard let days = Self.days(sheet.rows.dropFirst(index + 1), places, ration: ration) else { return nil }
                self.days = days
                return
            }
        }
        return nil
    }

    private static func places(in header: [String]) -> [Column: Int] {
        var places: [Column: Int] = [:]
        for (place, cell) in header.enumerated() {
            let title = cell.foldedLine
            guard let column = Column.allCases.first(where: { $0.titles.contains { title.hasPrefix($0) } }) else { continue }
            places[column] = places[column] ?? place
        }
        return places
    }

    private static func words(_ text: String) -> String { text.split(whereSeparator: \.isWhitespace).joined(separator: " ") }

    private static func days(_ rows: ArraySlice<Sheet.Row>, _ places: [Column: Int], ration: String) -> Days? {
        let isCycle = places[.week] != nil && places[.weekday] != nil
        var days: [Int: [DraftMeal]] = [:]
        var (week, weekday) = (1, 1)
        var kind: MealKind?
        for row in rows {
            func cell(_ column: Column) -> String {
                places[column].flatMap { row.cells.indices.contains($0) ? words(row.cells[$0]) : nil } ?? ""
            }
            func number(_ column: Column) -> Double? { DraftDish.amount(cell(column)) }
            week = number(.week).map { Int($0) } ?? week
            weekday = number(.weekday).map { Int($0) } ?? weekday
            // Named beside its first dish only; sums of a day stand in the same column.
            if !cell(.meal).isEmpty { kind = MealKind(written: cell(.meal)) }
            let name = cell(.dish)
            guard let kind, !name.isEmpty, !name.lowercased().hasPrefix("итого"), (1...8).contains(week), (1...5).contains(weekday) else {
                continue
            }
            let dish = DraftDish(
                name: name, yieldGrams: cell(.grams), price: number(.price).map { Money(kopecks: Int64(($0 * 100).rounded())) },
                kilocalories: number(.kilocalories), protein: number(.protein), fat: number(.fat), carbohydrates: number(.carbohydrates),
                recipe: cell(.recipe), section: cell(.section).isEmpty ? nil : cell(.section))
            let day = isCycle ? (week - 1) * 5 + weekday : 1
            var meals = days[day] ?? []
            if let at = meals.firstIndex(where: { $0.kind == kind }) {
                meals[at].dishes.append(dish)
            } else {
                meals.append(DraftMeal(kind: kind, ration: ration, shift: "", dishes: [dish]))
            }
            days[day] = meals
        }
        guard !days.isEmpty else { return nil }
        return isCycle ? .cycle(days) : .day(days[1] ?? [])
    }
}
