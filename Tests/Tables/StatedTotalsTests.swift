import Foundation
import Support
import Tables
import Testing

@Suite("Totals and counts that a list states") struct StatedTotalsTests {
    private static let payments: TableKind = TableKind(
        "payments",
        [
            .init("number", "номер платежа", value: .number, isRequired: true), .init("date", "дата", value: .line),
            .init("sum", "сумма", value: .decimal, isRequired: true),
        ])
    private static let pupils: TableKind = TableKind(
        "pupils",
        [
            .init("full_name", "ФИО", value: .line, isRequired: true), .init("born", "дата рождения", value: .day),
            .init("class", "класс", value: .className, isBlockwise: true),
        ])
    private static let head: String = "Номер платежа;Дата;Сумма\n"
    private static let paid: String = "71;20.11.2026;1000.50\n72;20.11.2026;246\n"
    private static let children: String = "ФИО;Дата рождения\nАгеев Иван;02.03.2013\nБелов Олег;03.03.2013\n"

    /// The row, the stated number and the number read of each difference.
    private func differences(_ book: SampleBook, as kind: TableKind) throws -> [[String]] {
        let table: Table = try Table(try TableFile(book.xlsx, name: "list.xlsx"), as: [kind])
        return table.account.guesses.filter { $0.text.hasPrefix("The total in row") }.map(\.values)
    }

    @Test(
        "A last row is compared in its count and in its sum",
        arguments: [
            ("Итого 2 платежа на сумму 1 246,50 руб.", []), ("Итого 3 платежа на сумму 1 246,50 руб.", ["4", "3", "2"]),
            ("Итого 2 платежа на сумму 1246 руб. 50 коп.", []),
            ("Всего платежей: 2 на сумму 1300", ["4", "1\u{a0}300,00\u{a0}₽", "1\u{a0}246,50\u{a0}₽"]),
            ("Total: 2 1246.50", []), ("Total: 5 1246.50", ["4", "5", "2"]), ("Итого;2;1246.50", []), ("Итого;3;1246.50", ["4", "3", "2"]),
            ("Итого платежей: 3;;1246.50", ["4", "3", "2"]), ("Итого 2 шт.;;1246.50", []),
        ] as [(String, [String])])
    func trailer(row: String, difference: [String]) throws {
        try expectEqual(differences(SampleBook(Self.head + Self.paid + row), as: Self.payments), difference.isEmpty ? [] : [difference])
    }

    @Test("A total above the header or above the first row is compared with the rows below") func above() throws {
        let sound: String = "Количество платежей: 2\n" + Self.head + "Итого;;1246.50\n" + Self.paid
        try expectEqual(differences(SampleBook(sound), as: Self.payments), [])
        let cut: String = "Количество платежей: 3\n" + Self.head + "Итого;;1300\n" + Self.paid
        try expectEqual(
            differences(SampleBook(cut), as: Self.payments), [["1", "3", "2"], ["3", "1\u{a0}300,00\u{a0}₽", "1\u{a0}246,50\u{a0}₽"]])
        try expectEqual(differences(SampleBook("Всего учащихся: 120\n" + Self.head + Self.paid), as: Self.payments), [])
    }

    @Test("A differing balance is written as money, and a count beside it is not") func money() throws {
        let kind: TableKind = TableKind("balances", [.init("full_name", "ФИО", value: .line), .init("sum", "остаток", value: .balance)])
        let book: SampleBook = SampleBook("ФИО;Остаток\nБелова Анна;100\nГромов Пётр;-128\nИтого;500\nВсего человек: 3")
        try expectEqual(differences(book, as: kind), [["4", "500,00\u{a0}₽", "−28,00\u{a0}₽"], ["5", "3", "2"]])
    }

    @Test("The number of pupils in a title is compared with its own class, and not with another of that size") func titles() throws {
        let third: String = "Гусев Лев;04.03.2013"
        let sheets: SampleBook = SampleBook([
            .init("7А", "Всего учащихся: 3\n" + Self.children), .init("7Б", "Всего учащихся: 3\n" + Self.children + third),
        ])
        try expectEqual(differences(sheets, as: Self.pupils), [["1 («7А»)", "3", "2"]])
        let blocks: SampleBook = SampleBook("7А класс (2 чел.)\n" + Self.children + "7Б класс (2 чел.)\n" + third)
        try expectEqual(differences(blocks, as: Self.pupils), [["5", "2", "1"]])
    }

    @Test(
        "Only a count of all people is a list's headcount",
        arguments: [
            ("Всего учащихся;25", 25), ("Список 7Б класса — 25 человек", 25), ("Количество учащихся на 4 и 5;12", nil),
            ("Всего учащихся;25;24;25", nil), ("Приложение 1 Учащиеся", nil),
        ] as [(String, Int?)])
    func headcount(row: String, count: Int?) {
        expectEqual(StatedTotal.headcount(in: row.components(separatedBy: ";")), count.map { Decimal($0) })
    }
}
