import Foundation
import Support
import Tables
import Testing

@Suite("Rows that are no data") struct SideRowsTests {
    private static let books = TableKind(
        "books",
        [
            .init("title", "название", value: .line, isRequired: true), .init("author", "автор", value: .line),
            .init("year", "год", value: .number), .init("copies", "экземпляров", value: .number),
        ])

    private func table(_ text: String, as kind: TableKind = books) throws -> Table {
        try Table(try TableFile(SampleBook(text).xlsx, name: "list.xlsx"), as: [kind])
    }

    @Test(
        "A total in any wording, and the number that it states",
        arguments: [
            ("Всего часов;168", 168), ("ОБЩЕЕ КОЛИЧЕСТВО ЧАСОВ ПО ПРОГРАММЕ;;68 ч;4", 68), ("Итого за 1 четверть: 16 часов", 16),
            ("Всего по 7Б классу — 25 чел.", 25), ("Часов всего;34", 34), ("Количество учащихся: 31", 31),
            ("Всего детей из многодетных семей;12", 12), ("Всего выдано;1 250", 1250), ("Итого за 2 полугодие", nil),
            ("из них девочек;12", nil), ("Итого по разделу 3", nil),
        ] as [(String, Int?)])
    func totals(row: String, count: Int?) throws {
        try expectEqual(#require(StatedTotal(row.components(separatedBy: ";"))).count, count)
    }

    @Test(
        "Titles, topics and questions that only begin like a total or a signature",
        arguments: [
            "Всего один день", "Всего понемногу", "Итоги года", "Итог урока", "Итоговая контрольная работа", "Общая биология",
            "Сумма углов треугольника", "Всего часов в сутках?", "Количество теплоты", "Директор Лев Ильич", "Число 5",
            "Учитель ___ в класс", "Страница истории", "Лист", "Дата основания Москвы", "Всего 3 дня до лета",
        ])
    func data(cell: String) {
        expect(StatedTotal([cell]) == nil && SideRow([cell]) == nil && SideRow(section: [cell]) == nil)
    }

    @Test("A book stays a book, and what signs or closes the list does not become one") func signatures() throws {
        let read: Table = try table(
            """
            Название;Автор;Год;Экземпляров
            1;2;3;4
            Раздел 1. Проза
            Библиотекарь;Елизаров М.Ю.;2007;1
            Директор школы;;2020;2
            1;2;3;4
            Всего один день;;1985;3
            Библиотекарь ______;Зуева А.А.
            Исп. Савина И.Л.
            М.П.
            «___» ________ 2026 г.
            Страница 1 из 1
            """)
        expect(read.rows.map(\.line) == [4, 5, 7] && read.damage.isEmpty)
        expectEqual(read.account.groups.map(\.place.description), ["Rows 2, 6", "Row 3", "Rows 8, 9, 10, 11", "Row 12"])
    }

    @Test("A joined warning names each row once, and their common sheet once") func joinedPlaces() {
        var account = CellAccount()
        let entries: [(why: String, sheet: String, row: Int)] = [
            ("a", "5А", 1), ("a", "5А", 2), ("a", "5А", 2), ("b", "5А", 3), ("b", "5А", 3), ("c", "5А", 4),
            ("c", "5Б", 4),
        ]
        for entry in entries { account.skip(row: entry.row, of: entry.sheet, cells: ["55"], why: Sentence(entry.why)) }
        let places: [String] = account.groups.map(\.place.description)
        expectEqual(places, ["Sheet «5А», rows 1, 2", "Sheet «5А», row 3", "Rows 4 («5А»), 4 («5Б»)"])
    }

    @Test(
        "A document has tables, which are counted where they are many or have no titles",
        arguments: [
            (["Вариант 1"], "Table «Вариант 1»"), (["Таблица 2"], "Table 2"), (["-27 августа: День кино."], "A table without a title"),
            (["А", "Б"], "Tables «А», «Б»"), (["А", "общего образования"], "Other tables: 2"), (["А", "Б", "В", "Г"], "Other tables: 4"),
        ] as [([String], String)])
    func unusedTables(names: [String], place: String) throws {
        let document: Data = SampleBook.docx(SampleBook.wordTable(SampleBook("Название;Автор\nЛес;Ким").sheets[0].rows))
        var account: CellAccount = CellAccount()
        account.add(try TableFile(document, name: "list.docx").accountOfGrids)
        for name in names { account.skip(Sheet(name: name, rows: [Sheet.Row(number: 1, cells: ["55"])]), why: Sentence("a")) }
        let stored: CellAccount = try JSONDecoder().decode(CellAccount.self, from: JSONEncoder().encode(account))
        expectEqual(stored.groups.map(\.place.description), [place])
        for name in ["Вариант 1", "общего образования"] { account.skip(row: 1, of: name, cells: ["55"], why: Sentence("b")) }
        expectEqual(account.groups.last?.place.description, "Rows in several tables: 2")
    }

    @Test("A total may count the filled cells of a column that it names") func filledCells() throws {
        let kind = TableKind(
            "meals", [.init("name", "ФИО", value: .line), .init("category", "категория", "льгота", value: .line)])
        let rows = "ФИО;Льгота\nАгеев Иван;м/д\nБелов Олег;нет\nГусев Лев;ОВЗ\n"
        try expect(table(rows + "Итого льготников;2", as: kind).account.guesses.isEmpty)
        try expectEqual(table(rows + "Итого;2", as: kind).account.guesses.count, 1)
    }

    @Test("A total is compared with the rows or a column, of its part or of the whole list") func compared() throws {
        let read: Table = try table(
            """
            Название;Автор;Год;Экземпляров
            Лес;;2001;10
            Степь;;2002;5
            Итого;;;15
            Река;;2003;7
            Итого;;;7
            Всего наименований;;;3
            Всего экземпляров: 22
            Всего;;;23
            Всего наименований: 4
            """)
        expectEqual(read.account.groups.map(\.place.description).suffix(2), ["Rows 4, 6, 7, 8", "Rows 9, 10"])
        expectEqual(read.account.guesses.map(\.values), [["9", "23", "22"], ["10", "4", "3"]])
    }

    @Test("Guesses that differ only in their row are one") func repeated() {
        var account = CellAccount()
        for (row, hours) in [("3", "2"), ("5", "4"), ("8", "2")] { account.guess(Sentence("Row %@ has %@ h.", row, hours)) }
        expectEqual(account.repeatedGuesses.map(\.sentence.description), ["Row 3 has 2 h.", "Row 5 has 4 h."])
        expectEqual(account.repeatedGuesses.map(\.rows), [["8"], []])
    }

    @Test("Samples mean the same with such rows, with an empty cell and in Word", arguments: Seeds.of(0..<12))
    func shapes(seed: Int) async throws {
        let samples: [(TableKind, String)] = [
            (Self.books, "Название;Автор;Год;Экземпляров\nЛес;Иксов;2001;10\nСтепь;Игреков;2002;5"),
            (ShapesTests.family, "ФИО;Класс;Телефон\nЛосев Ян;7Б;89160000001\nЛи Мэй;7А;89160000002"),
            (ShapesTests.family, "Класс;ФИО;Дата рождения\n7Б;Лосев Ян;02.03.2013\n7А;Ли Мэй;03.03.2013"),
        ]
        for (kind, text) in samples {
            let misread: [String] = try await OtherShapes.misread(SampleBook(text).sheets[0].rows, seed: seed) { data, name in
                let table = try Table(try TableFile(data, name: name), as: [kind])
                let stored: [String] = table.rows.map { row in kind.columns.map { row[$0.key] }.joined(separator: "|") }
                return OtherShapes.Outcome(stored: stored, refused: table.damage.map(\.reason), said: table.account.lines)
            }
            expectEqual(misread, [])
        }
    }
}
