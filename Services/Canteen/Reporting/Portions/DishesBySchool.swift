import Directory
import Foundation
import Kernel
import Spreadsheet
import Web

/// A day's portions of each dish at each of a caterer's schools.
struct DishesBySchool: Encodable, Sendable, Equatable {
    struct Column: Encodable, Sendable, Equatable {
        let meal: String
        let dish: String
        let total: Int

        var title: String { "\(meal): \(dish)" }
    }

    struct Cell: Encodable, Sendable, Equatable {
        /// The column's meal and dish, which a phone shows beside the figure.
        let label: String
        let portions: Int
    }

    struct Row: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        /// The portions of each column; empty if `note` says why there are none.
        let cells: [Cell]
        let note: String?
    }

    let columns: [Column]
    let width: Int
    let rows: [Row]

    /// - Parameter note: says why a school has no portions.
    init(_ schools: [SchoolRecord], _ stored: [UUID: PortionDay], _ visit: Visit, note: (SchoolRecord) -> String) {
        let totals: [PortionDay.Meal] = PortionDay.sum(schools.flatMap { stored[$0.id]?.meals ?? [] })
        let keys: [String] = totals.flatMap { meal in meal.dishes.map { Self.key($0, meal) } }
        columns = totals.flatMap { meal in meal.dishes.map { Column(meal: visit.tr(meal.kind.title), dish: $0.name, total: $0.portions) } }
        width = keys.count
        let labels: [String] = columns.map(\.title)
        rows = schools.map { school in
            var portions: [String: Int] = [:]
            for meal in stored[school.id]?.meals ?? [] {
                for dish in meal.dishes { portions[Self.key(dish, meal), default: 0] += dish.portions }
            }
            return Row(
                id: school.id.text, name: school.name,
                cells: portions.isEmpty ? [] : zip(keys, labels).map { Cell(label: $1, portions: portions[$0] ?? 0) },
                note: portions.isEmpty ? note(school) : nil)
        }
    }

    private static func key(_ dish: PortionDay.Dish, _ meal: PortionDay.Meal) -> String {
        "\(meal.kind.rawValue) \(FoodName.key(dish.name))"
    }

    /// Returns the table as a sheet, with notes below it.
    func sheet(notes: [String], _ visit: Visit) -> Spreadsheet {
        func number(_ portions: Int) -> Spreadsheet.Value { .number(Double(portions), decimals: 0) }
        var lines: [[Spreadsheet.Value]] = rows.map { row in
            let cells: [Spreadsheet.Value] = row.note.map { [.text($0)] } ?? row.cells.map { number($0.portions) }
            return [.text(row.name)] + cells
        }
        lines.append([.text(visit.tr("All schools"))] + columns.map { number($0.total) })
        lines += notes.map { [.text($0)] }
        let titles: [String] = [visit.tr("School")] + columns.map(\.title)
        var sheet: Spreadsheet = Spreadsheet(name: visit.tr("Dishes by school"), titles: titles, rows: lines)
        sheet.frozenColumns = 1
        return sheet
    }
}
