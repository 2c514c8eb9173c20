import Foundation
import Kernel
import Spreadsheet

/// A day's menu as the federal monitoring of school meals reads it (BY-19): one sheet, rows and columns where its form has them.
struct DailyMenuFile: Sendable {
    let school: String
    let day: Day
    let meals: [PublishedMeal]

    /// Returns a portion's weight as the one number that the forms need: «90/30», a dish with sauce, gives 120.
    static func grams(_ written: String) -> Double? {
        let sum = written.split(separator: "/").compactMap { DraftDish.amount(String($0)) }.reduce(0, +)
        return sum > 0 ? sum : nil
    }

    static func title(_ kind: MealKind) -> String {
        switch kind {
        case .breakfast: "Завтрак"
        case .secondBreakfast: "Завтрак 2"
        case .lunch: "Обед"
        case .snack: "Полдник"
        case .dinner: "Ужин"
        case .secondDinner: "Ужин 2"
        }
    }

    var sheet: Spreadsheet {
        typealias Cell = Spreadsheet.Cell
        var cells: [Cell] = [
            Cell("A1", .text("Школа")), Cell("B1", .text(school), through: "D1"), Cell("E1", .text("Отд./корп")), Cell("I1", .text("День")),
            Cell("J1", .day(day)),
        ]
        let heads = [
            "Прием пищи", "Раздел", "№ рец.", "Блюдо", "Выход, г", "Цена", "Калорийность", "Белки", "Жиры", "Углеводы",
        ]
        for (column, head) in zip("ABCDEFGHIJ", heads) { cells.append(Cell("\(column)3", .text(head))) }
        var row = 4
        for meal in meals {
            cells.append(Cell("A\(row)", .text(Self.title(meal.kind))))
            for dish in meal.dishes {
                cells += [
                    Cell("B\(row)", .text(FoodSection.of(dish, in: meal.kind))), Cell("C\(row)", .text(dish.recipe)),
                    Cell("D\(row)", .text(dish.name)), Cell("F\(row)", .number(Double(dish.price.kopecks) / 100, decimals: 2)),
                ]
                let numbers = [
                    ("E", Self.grams(dish.yieldGrams)), ("G", dish.kilocalories), ("H", dish.protein), ("I", dish.fat),
                    ("J", dish.carbohydrates),
                ]
                for (column, number) in numbers {
                    if let number { cells.append(Cell("\(column)\(row)", .number(number.rounded(), decimals: 0))) }
                }
                row += 1
            }
            // An empty row ends each block.
            row += 1
        }
        return Spreadsheet(
            name: "1", cells: cells, widths: [12.14, 11.57, 8, 41.57, 10.14, 10, 13.43, 7.71, 7.86, 10.43],
            tableFrom: "A3")
    }
}
