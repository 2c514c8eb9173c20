import Foundation
import Kernel
import Spreadsheet

/// `kp2026.xlsx`: which day of the cyclic menu each day of a year is.
struct MealCalendarFile: Sendable {
    let school: String
    let year: Int
    let cycle: CyclicMenu
    let calendar: MealCalendar

    private static let months = [
        (1, "январь"), (2, "февраль"), (3, "март"), (4, "апрель"), (5, "май"), (6, "июнь"), (9, "сентябрь"), (10, "октябрь"),
        (11, "ноябрь"),
        (12, "декабрь"),
    ]

    /// Returns a spreadsheet column's letters: `A` for 0, `AF` for 31.
    static func column(_ number: Int) -> String {
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ")
        return (number < 26 ? "" : String(letters[number / 26 - 1])) + String(letters[number % 26])
    }

    var sheet: Spreadsheet {
        typealias Cell = Spreadsheet.Cell
        var cells = [
            Cell("A1", .text("Школа")), Cell("B1", .text(school), through: "J1"), Cell("L1", .text("Календарь питания")),
            Cell("AC1", .text("Год")), Cell("AD1", .number(Double(year), decimals: 0), through: "AE1"), Cell("A3", .text("Месяц")),
        ]
        for day in 1...31 { cells.append(Cell("\(Self.column(day))3", .number(Double(day), decimals: 0))) }
        for (row, (month, name)) in Self.months.enumerated() {
            cells.append(Cell("A\(row + 4)", .text(name)))
            for number in 1...31 {
                // Without meals a cell is empty.
                guard let day = Day(year: year, month: month, day: number), calendar.hasMeals(day), let place = cycle.place(of: day) else {
                    continue
                }
                cells.append(Cell("\(Self.column(number))\(row + 4)", .number(Double(place), decimals: 0)))
            }
        }
        return Spreadsheet(name: "1", cells: cells, widths: [12] + Array(repeating: 4, count: 31), tableFrom: "A3")
    }
}
