import Foundation
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Lesson plans from files and from Word") struct PlanFileTests {
    private func pasted(_ text: String) throws -> PlanFile { try PlanFile(Data(text.utf8), name: nil, grade: 7) }

    private func file(_ book: SampleBook) throws -> PlanFile { try PlanFile(book.xlsx, name: "ктп.xlsx", grade: 7) }

    /// `Раздел | Тема | Вид работы | Задание | Минуты`, without what is empty.
    private func shown(_ plan: PlanFile) -> [String] {
        plan.lines.map {
            [$0.section, $0.topic, $0.work, $0.homework, $0.minutes.map { "\($0)" }].compactMap(\.self).joined(separator: " | ")
        }
    }

    @Test("what a school has said of a column outweighs its title") func chosenColumns() throws {
        let text = Data("Тема;Материал;Домашнее задание\nРастения;Клетка;§ 1".utf8)
        let plan = try PlanFile(text, name: "plan.csv", grade: 7, chosen: ["Материал": "topic", "Домашнее задание": ""])
        expectEqual(plan.lines, [PlanLine(topic: "Клетка")])
        #expect(says(plan, "Тема") && says(plan, "Домашнее задание"))
    }

    private func says(_ plan: PlanFile, _ words: String) -> Bool { plan.account.lines.contains { $0.contains(words) } }

    private static let expected = [
        "Раздел 1. Растения | Клетка, ткани, органы | § 1, вопросы", "Раздел 1. Растения | Водоросли | § 2",
        "Раздел 1. Растения | Водоросли | § 2", "Раздел 2. Грибы | Плесень | § 3",
    ]

    @Test("KT-1: the columns of the rule in any separator; two hours make two lines", arguments: [";", "\t", "|"])
    func plain(_ separator: String) throws {
        let text = """
            №;Раздел;Тема;Часов;Вид работы;Домашнее задание;Минут
            1;Числа;Дроби, доли, части, проценты, отношения, пропорции, масштаб;2;;№ 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12;20 мин
            2;;Контрольная;1;Контрольная работа;—;
            """
        let plan = try PlanFile(Data(text.replacing(";", with: separator).utf8), name: "plan.csv", grade: 7)
        let first = "Числа | Дроби, доли, части, проценты, отношения, пропорции, масштаб | № 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12 | 20"
        expectEqual(shown(plan), [first, first, "Числа | Контрольная | Контрольная работа"])
        expectEqual(plan.account.lines, [])
    }

    @Test("KT-1: rows of holidays are named as not used; a topic or section about holidays stays") func holidays() throws {
        let text = """
            №;Тема;Часов
            1;Школа;1
            ;Осенние каникулы 26.10–01.11;
            2;Весенние каникулы;1
            Зимние каникулы;;
            3;Спорт;1
            Летние каникулы;;
            4;Море;1
            """
        let plan = try PlanFile(Data(text.utf8), name: "plan.csv", grade: 7)
        expectEqual(shown(plan), ["Школа", "Весенние каникулы", "Спорт", "Летние каникулы | Море"])
        #expect(says(plan, "Осенние каникулы") && says(plan, "Зимние каникулы"))
        expectEqual(shown(try pasted("Тема\nШкола\nЗимние каникулы\nСпорт")).count, 3)
    }

    @Test("KT-1: only «Тема» is required, and a pasted list needs no head") func bare() throws {
        expectEqual(shown(try pasted("Тема\nДроби, доли\nИтоговый урок\nМодуль числа")), ["Дроби, доли", "Итоговый урок", "Модуль числа"])
        let list = try pasted("1. Дроби\n2) Проценты\n1812 год")
        expect(shown(list) == ["Дроби", "Проценты", "1812 год"] && says(list, "no head"))
    }

    @Test("KT-1: Word's plain text: breaks in cells and titles, a head of two rows, merged sections, totals") func word() throws {
        let plan = try pasted(
            """
            Календарно-тематическое планирование, 7 класс
            №
            п/п\tТема урока\tКол-во
            часов\tДата\tДомашнее задание
            \t\t\tплан\tфакт\t
            Раздел 1. Растения (3 ч)
            1.\tКлетка, ткани,
            органы\t1\t02.09\t\t§ 1,
            вопросы
            2-3\tВодоросли\t2 ч\t09.09
            16.09\t\t§ 2
            Раздел 2. Грибы – 1 час
            4\tПлесень\t1\t23.09\t\t§ 3
            Итого\t4 часа\t\t\t
            """)
        expectEqual(shown(plan), Self.expected)
        for words in ["Календарно", "Дата план", "Итого", "«вопросы»"] { #expect(says(plan, words), "\(words): \(plan.account.lines)") }
        expectEqual(plan.account.guesses.count, 1, "\(plan.account.lines)")
    }

    @Test("KT-1: a spreadsheet with merged cells, numbered columns and quarters gives the same") func merged() throws {
        let plan = try file(
            SampleBook(
                """
                № п/п;Наименование разделов и тем;Количество часов;Сроки;;Д/З
                ;;;по плану;фактически;
                1;2;3;4;5;6
                I четверть (4 ч)
                Раздел 1. Растения
                1;Клетка, ткани, органы;1;;;§ 1, вопросы
                2;Водоросли;2;;;§ 2
                3
                ;Раздел 2. Грибы;1
                4;Плесень;;;;§ 3
                ;ИТОГО:;4
                """, merges: ["A1:A2", "B1:B2", "D1:E1", "A4:F4", "A5:F5", "B7:B8", "C7:C8", "F7:F8"]))
        expectEqual(shown(plan), Self.expected)
        expectEqual(
            plan.account.guesses.map(\.description), ["Where the hours are empty, one lesson is taken. Rows: 10."])
    }

    @Test("KT-5: the table of a federal programme is an import like any other") func federal() throws {
        let plan = try pasted(
            """
            № п/п\tТема урока\tКоличество часов\tДата изучения\tЭлектронные цифровые образовательные ресурсы
            \t\tВсего\tКонтрольные работы\tПрактические работы\t\t
            1\tДавление\t 1 \t0\t0\t04.09.2026\tБиблиотека ЦОК
            2\tИзмерение силы\t 1 \t\t 1 \t\t
            3\tИтоговая работа\t 1 \t 1 \t\t\t
            ОБЩЕЕ КОЛИЧЕСТВО ЧАСОВ ПО ПРОГРАММЕ\t 3 \t 1 \t 1 \t
            """)
        expectEqual(shown(plan), ["Давление", "Измерение силы | Практическая работа", "Итоговая работа | Контрольная работа"])
        expect(says(plan, "Библиотека ЦОК") && plan.account.guesses == [])
    }

    @Test(
        "«5-6» makes two lessons however it is written, also once a spreadsheet has made a date of it",
        arguments: ["5-6", "5 – 6", "5,6", "5\n6", "5.-6.", "Уроки 5 и 6", "2026-06-05", "05.июн"])
    func ranges(_ number: String) throws {
        let plan = try pasted("№\tТема\n1-4\tДроби\n\(number)\tПроценты\n7\tЗадачи")
        expect(plan.lines.map(\.topic).suffix(4) == ["Дроби", "Проценты", "Проценты", "Задачи"] && plan.lines.count == 7)
    }

    @Test("what does not add up is said: hours that are no number, a jump, a total, a section without a sign") func doubts() throws {
        let plan = try pasted("№\tТема\tЧасы\n\tВведение\t2\n1\tДроби\t0,5\n4\tДоли\t1\n\tРезерв\t2\n\tВсего\t34")
        expectEqual(shown(plan), ["Введение | Дроби", "Введение | Доли", "Введение | Резерв", "Введение | Резерв"])
        for words in ["«Введение», has no number", "«0,5»", "number 4 where 2", "says 34"] {
            #expect(says(plan, words), "\(words)")
        }
    }

    @Test("in Word's plain text a line of its own is a section or the end of a cell, and the preview says which") func lines() throws {
        let plan = try pasted(
            "№\tТема\tД/з\nВведение\n1\tДроби\t§ 1\n№ 1\n2\tДоли\t§ 2\nПроценты\n3\tЗадачи\t\nНаша Родина. 4 часа.\n4\tИтоги\t\nРаздел 9")
        expectEqual(shown(plan), ["Введение | Дроби | § 1 № 1", "Введение | Доли | § 2", "Проценты | Задачи", "Наша Родина | Итоги"])
        for words in ["«№ 1», is taken as the end", "«Проценты», has no number", "names 4 h", "(Раздел 9)"] {
            #expect(says(plan, words), "\(words): \(plan.account.lines)")
        }
    }

    @Test("without columns of their own, the kind of work comes from the topic and the minutes from the homework") func implied() throws {
        let plan = try pasted("Тема\tД/з\nДроби. Итоговая контрольная работа\t\nК/р № 3\t\nАнализ контрольной работы\t№ 3 (30 мин)")
        expectEqual(plan.lines.map(\.work), ["Контрольная работа", "Контрольная работа", nil])
        expect(plan.lines.map(\.minutes) == [nil, nil, 30] && says(plan, "taken from the topics"))
    }

    @Test("of a workbook the grade's sheet is read, or those of all quarters") func sheets() throws {
        let grades = try file(SampleBook([.init("6 класс", "Тема\nДроби"), .init("7 класс", "Тема\nСтепени")]))
        expect(shown(grades) == ["Степени"] && says(grades, "Дроби"))
        let quarters = try file(SampleBook([.init("1 четверть", "Тема\nДроби"), .init("2 четверть", "Тема\nСтепени")]))
        expectEqual(shown(quarters), ["Дроби", "Степени"])
    }

    @Test("what is no plan is refused with its cause") func refused() {
        let cases = [
            ("Фамилия\tИмя\nБелова\tМаша", "«Тема»"), ("№\tТема", "no topic"), ("Тема\tЧасов\nДроби\t601", "600"),
            ("№\tТема\n1\t#Н/Д", "Row 2"), ("№\tТема\n1\t\"Дроби\n2\tДоли", "Row 2"),
        ]
        for (text, cause) in cases {
            let refusal = #expect(throws: FileRefused.self, "\(text)") { try pasted(text) }
            expectEqual(refusal?.description.contains(cause), true, "\(text)")
        }
    }

    @Test("no cell that is added to a plan vanishes without a word") func account() async {
        let sample = SampleBook("№;Тема;Часов;Домашнее задание\n1;Дроби;1;§ 1\n2;Доли;2;§ 2")
        let vanished = await AddedCells.vanished(from: sample) { data in
            let plan = try PlanFile(data, name: "ктп.xlsx", grade: 7)
            return (shown(plan) + plan.account.lines).joined(separator: "\n")
        }
        expectEqual(vanished, [])
    }

    @Test("whatever cells a table has, it is refused or gives lines that a lesson can take") func generated() {
        let cells = [
            "", "", "№", "Тема", "Часов", "Дата", "план", "факт", "Всего", "Д/з", "Раздел", "Контрольные работы", "1", "2", "0", "5-6",
            "9-1",
            "999", "-3", "1.2", "2026-13-45", "II", "Итого", "Раздел 1", "1 четверть", "дроби", "(2 ч)", "99999999999999999999", "½", "—",
            String(repeating: "я", count: 600),
        ]
        for seed in 0..<150 {
            var random = SeededGenerator(seed: seed)
            let rows = (0..<8).map { _ in (0...random.below(5)).map { _ in cells[random.below(cells.count)] }.joined(separator: "\t") }
            let head = ["", "№\tТема\tЧасов\tКонтрольные работы\n", "Тема\tД/з\n"][seed % 3]
            guard let plan = try? pasted(head + rows.joined(separator: "\n")) else { continue }
            #expect(plan.lines.allSatisfy { (1...PlanLine.longestText).contains($0.topic.count) }, "seed \(seed)")
            #expect((1...LessonPlan.longest).contains(plan.lines.count), "seed \(seed)")
        }
    }
}
