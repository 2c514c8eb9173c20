import Foundation
import Kernel
import Spreadsheet

/// `tm2026-sm.xlsx`: the cyclic menu of a group, with the sums of each meal, each day and the whole cycle.
struct CyclicMenuFile: Sendable {
    let school: String
    let group: FoodGroup
    /// The group's meals, by the number of the day in the cycle.
    let days: [Int: [PublishedMeal]]
    /// The school's answers, which give who approved the menu and from when it is valid.
    let answers: FoodIndex

    init?(school: String, group: FoodGroup, cycle: CyclicMenu, answers: FoodIndex) {
        (self.school, self.group, self.answers) = (school, group, answers)
        days = cycle.days.mapValues { meals in
            group.meals(of: meals.map { MenuOfDay.Served(id: .v7(), meal: $0.asIs) })
        }.filter { !$0.value.isEmpty }
        if days.isEmpty { return nil }
    }

    /// Grams, protein, fat, carbohydrates, kilocalories and roubles, as the columns F to J and L have them.
    private struct Sums {
        var values = Array(repeating: 0.0, count: 6)

        static let columns = ["F", "G", "H", "I", "J", "L"]

        static func + (one: Sums, other: Sums) -> Sums { Sums(values: zip(one.values, other.values).map(+)) }

        func cells(_ row: Int, of count: Double = 1) -> [Spreadsheet.Cell] {
            zip(Self.columns, values).map { column, value in
                Spreadsheet.Cell("\(column)\(row)", .number(value / count, decimals: column == "F" ? 0 : 2))
            }
        }
    }

    var sheet: Spreadsheet {
        typealias Cell = Spreadsheet.Cell
        var cells = head
        var row = 6
        var all = Sums()
        for (number, meals) in days.sorted(by: { CyclicMenu.day(of: $0.key) < CyclicMenu.day(of: $1.key) }) {
            var ofDay = Sums()
            for meal in meals {
                cells += [
                    Cell("A\(row)", .number(Double(CyclicMenu.day(of: number).week), decimals: 0)),
                    Cell("B\(row)", .number(Double(CyclicMenu.day(of: number).weekday), decimals: 0)),
                    Cell("C\(row)", .text(DailyMenuFile.title(meal.kind))),
                ]
                var ofMeal = Sums()
                for dish in meal.dishes {
                    let values = Sums(values: [
                        DailyMenuFile.grams(dish.yieldGrams) ?? 0, dish.protein ?? 0, dish.fat ?? 0, dish.carbohydrates ?? 0,
                        dish.kilocalories ?? 0, Double(dish.price.kopecks) / 100,
                    ])
                    cells += [
                        Cell("D\(row)", .text(FoodSection.of(dish, in: meal.kind))), Cell("E\(row)", .text(dish.name)),
                        Cell("K\(row)", .text(dish.recipe)),
                    ]
                    cells += values.cells(row)
                    ofMeal = ofMeal + values
                    row += 1
                }
                // A reserve row ends the dishes, as in the form.
                row += 1
                cells.append(Cell("D\(row)", .text("итого")))
                cells += ofMeal.cells(row)
                ofDay = ofDay + ofMeal
                row += 1
            }
            cells.append(Cell("C\(row)", .text("Итого за день:"), through: "D\(row)"))
            cells += ofDay.cells(row)
            all = all + ofDay
            row += 1
        }
        cells.append(Cell("C\(row)", .text("Среднее значение за период:"), through: "E\(row)"))
        cells += all.cells(row, of: Double(days.count))
        return Spreadsheet(
            name: "1", cells: cells, widths: [4.7, 5.3, 9.1, 11.6, 52.6, 9.3, 10, 7.6, 6.9, 8.1, 10, 9.1],
            tableFrom: "A5")
    }

    private var head: [Spreadsheet.Cell] {
        typealias Cell = Spreadsheet.Cell
        var cells = [
            Cell("A1", .text("Школа")), Cell("C1", .text(school), through: "E1"), Cell("F1", .text("Утвердил:")),
            Cell("G1", .text("должность")),
            Cell("H1", .text(answers["position"] ?? ""), through: "K1"), Cell("A2", .text("Типовое примерное меню приготавливаемых блюд")),
            Cell("G2", .text("фамилия")), Cell("H2", .text(answers["approver"] ?? ""), through: "K2"),
            Cell("A3", .text("Возрастная категория")), Cell("E3", .text(group.ages)), Cell("G3", .text("дата")), Cell("H4", .text("день")),
            Cell("I4", .text("месяц")), Cell("J4", .text("год")),
        ]
        if let from = answers["from"].flatMap({ Day($0) }) {
            cells += [
                Cell("H3", .number(Double(from.day), decimals: 0)), Cell("I3", .number(Double(from.month), decimals: 0)),
                Cell("J3", .number(Double(from.year), decimals: 0)),
            ]
        }
        let titles = [
            "Неделя", "День недели", "Прием пищи", "Раздел меню", "Блюда", "Вес блюда, г", "Белки", "Жиры", "Углеводы", "Калорийность",
            "№ рецептуры", "Цена",
        ]
        return cells + titles.enumerated().map { Cell("\(MealCalendarFile.column($0.offset))5", .text($0.element)) }
    }
}

extension DraftMeal {
    /// The meal with zero for every missing price: a cyclic menu may have none.
    fileprivate var asIs: PublishedMeal {
        PublishedMeal(
            kind: kind, ration: ration, shift: shift,
            dishes: dishes.map {
                PublishedDish(
                    name: $0.name, yieldGrams: $0.yieldGrams, kilocalories: $0.kilocalories, protein: $0.protein, fat: $0.fat,
                    carbohydrates: $0.carbohydrates, recipe: $0.recipe, price: $0.price ?? .zero, section: $0.section ?? "")
            })
    }
}
