import Foundation
import Lists
import Spreadsheet
import Tables
import Web

/// A list to begin with: the columns under the names by which they are known, and a row that shows how they are filled in.
enum ExampleList {
    static let kinds: [RosterKind] = [.pupils, .guardians, .staff]

    static func address(of kind: RosterKind, at school: UUID) -> String {
        switch kind {
        case .guardians: Routes.address("/identity/schools/{school}/list-examples/guardians", school)
        case .staff: Routes.address("/identity/schools/{school}/list-examples/staff", school)
        default: Routes.address("/identity/schools/{school}/list-examples/pupils", school)
        }
    }

    static func sheet(_ kind: RosterKind, _ visit: Visit) -> Spreadsheet {
        let columns: [(title: String, example: String)] =
            switch kind {
            case .guardians:
                [
                    ("ФИО ребёнка", "Лосев Фёдор Ильич"), ("Класс", "7Б"), ("Кем приходится", "мать"),
                    ("ФИО родителя", "Лосева Инна Марковна"),
                    ("Телефон", "+7 916 000-00-00"), ("Электронная почта", "loseva@example.org"),
                ]
            case .staff:
                [
                    ("Фамилия", "Орлов"), ("Имя", "Глеб"), ("Отчество", "Ильич"), ("Должность", "Учитель"), ("Предмет", "Физика"),
                    ("Классное руководство", "7Б"), ("Телефон", "+7 916 000-00-00"), ("Электронная почта", "orlov@example.org"),
                ]
            default:
                [
                    ("Фамилия", "Лосев"), ("Имя", "Фёдор"), ("Отчество", "Ильич"), ("Пол", "м"), ("Дата рождения", "14.05.2013"),
                    ("Класс", "7Б"),
                    ("Номер", ""), ("Дата зачисления", ""), ("Домашний адрес", ""),
                ]
            }
        return Spreadsheet(
            name: visit.tr("Example"), heading: visit.tr("Put your own people in the place of this row"),
            table: DataTable(
                columns: columns.map { .init($0.title, width: 22) },
                rows: [TableRow(columns.map { .text($0.example) })]))
    }
}

extension Visit {
    /// Returns the translated reason why a line was refused, with the faulty column and cell.
    func tr(_ line: BadLine) -> String {
        guard let column = line.column, let value = line.value else { return tr(line.why) }
        return "\(column) «\(value)»: \(tr(line.why))"
    }
}
