import Foundation
import Kernel
import Spreadsheet

/// `findex.xlsx`: the federal index of links to what a school's site publishes about its meals.
struct FoodIndexFile: Sendable {
    let school: String
    let index: FoodIndex

    struct Row: Sendable {
        let row: Int
        /// The number of a heading.
        var number: Int?
        let name: String
        var note: String?
        /// The English label of the row's field on the kitchen's page; nil for a row that takes no answer.
        var question: String?
    }

    /// The rows of the federal form, in its exact wording.
    static let rows = [
        Row(
            row: 4, number: 1, name: "Положение и приказ о создании комиссии по контролю качества питания с участием родителей",
            note: "Интернет-ссылка на файл на сайте школы", question: "Order on the parents' commission: address of the file"),
        Row(row: 5, number: 2, name: "Формы интерактивного взаимодействия с родителями"),
        Row(row: 6, name: "\"Горячая линия\"", note: "Телефон, е-мейл и т.п.", question: "Hot line: telephone or e-mail"),
        Row(row: 7, name: "Чат", note: "Интернет-ссылка", question: "Chat: address"),
        Row(row: 8, name: "Форум", note: "Интернет-ссылка", question: "Forum: address"),
        Row(row: 9, number: 3, name: "Наличие лечебных/диетических меню"),
        Row(
            row: 10, name: "вид", note: "Например: антиаллергенное, диабетическое, безлактозное и т.п.",
            question: "A special menu: for whom"),
        Row(row: 11, name: "ссылка на файл меню", note: "Интернет-ссылка", question: "The special menu: address of the file"),
        Row(row: 12, name: "вид", question: "A second special menu: for whom"),
        Row(row: 13, name: "ссылка на файл меню", note: "Интернет-ссылка", question: "The second special menu: address of the file"),
        Row(row: 14, name: "вид"), Row(row: 15, name: "ссылка на файл меню", note: "Интернет-ссылка"),
        Row(row: 16, name: "вид"), Row(row: 17, name: "ссылка на файл меню", note: "Интернет-ссылка"),
        Row(row: 18, number: 4, name: "Проведение регулярного анкетирования обучающихся и родителей по питанию"),
        Row(row: 19, name: "Ссылка на форму анкеты", note: "Интернет-ссылка", question: "Questionnaire: address"),
        Row(row: 20, name: "Файл с результатами", note: "Ссылка на файл на сайте", question: "Its results: address of the file"),
        Row(
            row: 21, number: 5,
            name: "Наличие информации для родителей о здоровом питании, размещенной на сайте образовательной организации"),
        Row(
            row: 22, name: "Ссылка на страницу мероприятия на сайте", note: "Интернет-ссылка",
            question: "Healthy eating: address of the page"),
        Row(
            row: 23, name: "Файл с информационными материалами", note: "(буклет, брошюра, листовка и т.п.)",
            question: "Healthy eating: address of a leaflet"),
        Row(row: 24, number: 6, name: "Информация по результатам контрольных мероприятий с участием родителей."),
        Row(
            row: 25, name: "Файл с результатами (актами) проверок",
            note:
                "Акты/протоколы проверок (не реже раза в месяц).Допустимы документы об участии родителей в регулярном бракераже блюд и сырья",
            question: "Checks by parents: address of the newest act"),
        Row(
            row: 26, name: "Файл(ы) фото членов комиссии при проверке",
            note: "Фото членов комиссии в школьной столовой при проверке (jpeg, png)", question: "Checks by parents: address of photographs"
        ),
        Row(row: 27, number: 7, name: "Оценка количества пищевых отходов или объема несъедаемых блюд"),
    ]

    /// The answers about food waste, each with the row of the form in which a plus marks it.
    static let waste: [(row: Int, title: String)] = [
        (28, "20 % и менее"), (29, "30 %"), (30, "40 %"), (31, "50 % и более"), (32, "Не ведется"),
    ]

    var sheet: Spreadsheet {
        typealias Cell = Spreadsheet.Cell
        var cells = [
            Cell("A1", .text("Школа")), Cell("B1", .text(school), through: "C1"), Cell("A2", .text("Перечень ресурсов раздела Питание")),
            Cell("A3", .text("№")), Cell("B3", .text("Наименование")), Cell("C3", .text("Адрес на сайте школы")),
            Cell("D3", .text("Примечание")),
        ]
        if let day = index.changedOn { cells.append(Cell("D1", .day(day))) }
        for row in Self.rows {
            if let number = row.number { cells.append(Cell("A\(row.row)", .number(Double(number), decimals: 0))) }
            cells.append(Cell("B\(row.row)", .text(row.name)))
            if let answer = index["C\(row.row)"] { cells.append(Cell("C\(row.row)", .text(answer))) }
            if let note = row.note { cells.append(Cell("D\(row.row)", .text(note))) }
        }
        for (row, words) in Self.waste {
            cells.append(Cell("B\(row)", row == 29 ? .share(0.3) : row == 30 ? .share(0.4) : .text(words)))
            if index["waste"] == "\(row)" { cells.append(Cell("C\(row)", .text("+"))) }
        }
        cells.append(Cell("D28", .text("Отметить \"+\" наиболее подходящий ответ")))
        return Spreadsheet(name: "1", cells: cells, widths: [6.6, 26.1, 56, 45], tableFrom: "A3")
    }
}
