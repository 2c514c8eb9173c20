import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Support
import Tables
import Testing

@testable import Canteen

@Suite("What a list of free meals says")
struct CategoryListTests {
    private let categories: [MealCategory] = ["Многодетные семьи", "Дети с ОВЗ", "Малоимущие семьи"].map { title in
        MealCategory(
            id: .v7(), schoolID: .v7(), title: title, kind: .document, grades: 1...11, meals: [.lunch],
            budget: .regional,
            rates: [])
    }

    /// Returns a digit for each child's row: its category's index, `-` for none, `!` for a refusal.
    private func read(_ text: String, choosesFirst: Bool = true) throws -> String {
        let table = try Table(TableFile(text: text, name: "list.csv"), as: [ImportCategories.kind])
        let listed: ListedCategories = ListedCategories(
            table, among: categories, chosen: choosesFirst ? categories[0] : nil
        ) {
            ["Агеев Иван", "Белов Олег", "Гусев Лев"].contains($0["full_name"])
        }
        return listed.rows.map { row -> String in
            switch row.verdict {
            case .category(let category): "\(categories.firstIndex(of: category) ?? 9)"
            case .unentitled: "-"
            case .refused: "!"
            }
        }.joined()
    }

    @Test(
        "SM-2: a cell gives the category that it surely names, whatever was chosen beside the file",
        arguments: [
            ("многодетная", "0"), ("м/д", "0"), ("многод.", "0"), ("ОВЗ", "1"), ("м/о", "2"), ("малообеспеченная", "2"),
            ("ребёнок с ограниченными возможностями здоровья", "1"), ("да", "0"), ("", "-"), ("нет", "-"), ("—", "-"),
            ("не многодетная", "!"), ("ОВЗ?", "!"), ("м/д, ОВЗ", "!"), ("мал.", "!"), ("СВО", "!"), ("1", "!"),
        ])
    func cell(written: String, verdict: String) throws {
        try expectEqual(read("ФИО;Класс;Льгота\nАгеев Иван;5А;\(written)\n"), verdict)
    }

    @Test("SM-2: a heading gives its category to its block, and one that is not understood gives none")
    func headings() throws {
        let inNames = """
            ФИО;Класс
            ОВЗ;
            Агеев Иван;5А
            Дети участников СВО;
            Белов Олег;5А
            Малообеспеченные:;
            Гусев Лев;5Б
            """
        try expectEqual(read(inNames), "1!2")
        let inCounters = """
            Список детей с ОВЗ;;
            №;ФИО;Класс
            1;Агеев Иван;5А
            2;Белов Олег;5А
            м/о;;
            1;Гусев Лев;5Б
            """
        try expectEqual(read(inCounters, choosesFirst: false), "112")
        try expectEqual(read("ФИО;Класс\nАгеев Иван;5А\nОВЗ;\nБелов Олег;5А\n"), "!1")
    }

    @Test("SM-2: the category beside the file holds only for a list that tells nobody apart")
    func chosen() throws {
        let plain = "ФИО;Класс\nАгеев Иван;5А\nБелов Олег;5А\n"
        try expectEqual(read(plain), "00")
        try expectEqual(read(plain, choosesFirst: false), "!!")
        try expectEqual(read("ФИО;Класс;Заметка\nАгеев Иван;5А;многодетные\nБелов Олег;5А;\n"), "!!")
        try expectEqual(read("ФИО;Класс;ОВЗ\nАгеев Иван;5А;+\nБелов Олег;5А;\n"), "!!")
    }

    @Test(
        "SM-2: a column that tells who has no free meals keeps the category beside the file from everybody",
        arguments: [
            ("Основание", "многодетные", "", "!!"), ("Основание", "многодетные", "ОВЗ", "!!"),
            ("Питание", "бесплатно", "платно", "!!"), ("Льготник", "да", "нет", "!!"), ("СВО", "+", "", "!!"),
            ("Примечание", "опека", "", "!!"), ("Основание", "многодетные", "м/д", "00"),
            ("Основание", "Удостоверение многодетной семьи", "", "00"), ("Заявление", "да", "", "00"),
        ])
    func otherColumn(title: String, first: String, second: String, verdicts: String) throws {
        try expectEqual(read("ФИО;Класс;\(title)\nАгеев Иван;5А;\(first)\nБелов Олег;5А;\(second)\n"), verdicts)
    }

    @Test(
        "A term may stand in one cell",
        arguments: [
            ("с 01.09.2026 по 31.05.2027", "2026-09-01 2027-05-31"), ("01.09.26-31.05.27", "2026-09-01 2027-05-31"),
            ("с 1 сентября 2026 г. до 31 мая 2027 г.", "2026-09-01 2027-05-31"), ("до 31.05.2027", "- 2027-05-31"),
            ("31.05.2027", "- 2027-05-31"), ("с 01.09.2026, бессрочно", "2026-09-01 -"),
            ("01.09.2026 –", "2026-09-01 -"),
            ("01.09-31.05.27", "refused"), ("от 01.09.2026", "refused"), ("на год", "refused"),
            ("до 31.02.2027", "refused"), ("На учебный год", "- -"), ("с 01.10.2026 до конца уч. года", "2026-10-01 -"),
            ("2026/27 уч.г.", "- 2027-08-31"), ("на 2026–2027 учебный год", "- 2027-08-31"),
            ("2026-2028", "refused"), ("на прошлый учебный год", "refused"), ("до конца года", "refused"),
        ])
    func term(written: String, days: String) {
        let term: WrittenTerm? = WrittenTerm(written, isOfFirstDays: false)
        let read: String = term.map { "\($0.from?.iso ?? "-") \($0.until?.iso ?? "-")" } ?? "refused"
        expectEqual(read, days)
    }
}
