import Foundation
import Support
import Tables
import Testing

@Suite("Closing rows, nested totals and shared cells")
struct ClosingRowsTests {
    private static let books: TableKind = TableKind(
        "books",
        [
            .init("title", "название", value: .line, isRequired: true), .init("author", "автор", value: .line),
            .init("class", "класс", value: .className), .init("copies", "экземпляров", value: .count),
            .init("numbers", "инв. №"), .init("day", "дата", value: .day), .init("term", "срок", "дата окончания", value: .line),
        ])
    private static let signatures: [[String]] = [
        ["Директор"], ["Заказчик:"], ["Методист", "Зуева А.А."], ["Поставщик:", "ООО «Книга»"], ["г. Тверь", "", "", "12.01.2027"],
        ["", "Кладовщик", "", "Савина"], ["Принято без замечаний"], ["Директор", "", "________", "И. П. Громова"],
        ["20 января", "", "", "2027"],
    ]

    private func table(_ text: String, as kind: TableKind = books) throws -> Table {
        try Table(try TableFile(SampleBook(text).xlsx, name: "list.xlsx"), as: [kind])
    }

    @Test("A generated list keeps its books, classes and copies in every format", arguments: Seeds.of(0..<40))
    func generated(seed: Int) throws {
        var random: SeededGenerator = SeededGenerator(seed: seed)
        var sheet: SampleBook.Sheet = SampleBook.Sheet("Лист1", "Название;Автор;Класс;Экземпляров")
        var expected: [String] = []
        var sums: [Int] = [0, 0, 0]
        for block in 0..<4 {
            let copies: Int = 1 + random.below(30)
            let first: Int = sheet.rows.count + 1
            let keepsCovered: Bool = random.chance(50)
            for part in 0...random.below(3) {
                let title: String = "Книга \(expected.count)"
                sheet.rows.append([title, "Иксов"] + (part == 0 || keepsCovered ? ["\(block + 1)А", "\(copies)"] : []))
                expected.append("\(title)|\(block + 1)А|\(part == 0 ? "\(copies)" : "")")
            }
            sheet.merges += ["C", "D"].map { "\($0)\(first):\($0)\(sheet.rows.count)" }
            for (level, label) in ["Итого по классу", "Итого по разделу", "Всего"].enumerated() {
                sums[level] += copies
                guard level < seed % 4, (block + 1).isMultiple(of: 1 << level) else { continue }
                sheet.rows.append([label, "", "", "\(sums[level])"])
                sums[level] = 0
            }
        }
        for _ in 0...random.below(4) { sheet.rows.append(Self.signatures[random.below(Self.signatures.count)]) }
        let book: SampleBook = SampleBook([sheet])
        for data in [book.xlsx, book.ods, book.odt] {
            let read: Table = try Table(try TableFile(data, name: "list"), as: [Self.books])
            expectEqual(read.rows.map { "\($0["title"])|\($0["class"])|\($0["copies"])" }, expected)
            expect(read.damage.isEmpty && read.account.unused.count == sheet.rows.count - 1 - expected.count)
            #expect(!read.account.lines.joined().contains("differs"))
        }
    }

    @Test(
        "A last row with any sign of a record stays, and the caption below it goes",
        arguments: ["Река;;много", "Река;;;1001", "Река;Иксов", "Директор;;2", "9 мая;;25", "Река\nПоле;;4\nЛуг"])
    func records(last: String) throws {
        let text: String = "Название;Автор;Экземпляров;Инв. №\nЛес;Иксов;3\nСтепь;Игреков;5\n\(last)\nЗаказчик:"
        try expectEqual(table(text).rows.count, text.split(separator: "\n").count - 2)
    }

    @Test(
        "In a list of people, whatever could be a person stays a row",
        arguments: [
            (";Котов", true), (";котов лев", true), ("Котов Лев;;Котов", true), (";Котов Лев: выбыл", true), (";Мать: Котова Анна", true),
            (";Директор Лев Ильич", true), ("3;Директор", true), (";Директор", false), (";Заказчик:", false),
            ("Директор;Зуева Анна Ильинична", false),
        ])
    func people(last: String, stays: Bool) throws {
        let read: Table = try table("№;ФИО;Дата рождения\n1;Лосев Ян;02.03.2013\n2;Ли Мэй;03.03.2013\n" + last, as: ShapesTests.family)
        expectEqual(read.rows.count, stays ? 3 : 2)
    }

    @Test(
        "A column settles the order of its dates, unless it shows both or none",
        arguments: [
            ("14/03/2015", "2015-11-02"), ("3/14/15 0:00", "2015-02-11"), (";с 01/09/2026 по 31/05/2027", "2015-11-02"),
            ("14/03/2015\nЛуг;03/14/2015", nil), ("14.03.2015", nil), ("31/02/2015", nil),
        ] as [(String, String?)])
    func dates(other: String, day: String?) throws {
        let read: Table = try table("Название;Дата;Срок\nЛес;02/11/2015\nСтепь;" + other)
        expect(read.rows[0]["day"] == (day ?? "02/11/2015") && (read.rows[0].refusal(of: "day") == nil) == (day != nil))
        expectEqual(read.account.lines.contains { $0.contains("slashes") }, day != nil)
    }
}
