import Foundation
import Lists
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Rows of a plan that are no lessons") struct PlanShapeTests {
    private func read(_ text: String) throws -> PlanFile { try PlanFile(Data(text.utf8), name: "план.csv", grade: 7) }

    private func word(_ body: String) throws -> PlanFile {
        try PlanFile(SampleBook.docx(body), name: "план.docx", grade: 7)
    }

    private func table(_ text: String) -> String { SampleBook.wordTable(SampleBook(text).sheets[0].rows) }

    private func topics(_ plan: PlanFile) -> [String] { plan.lines.map(\.topic) }

    private func says(_ plan: PlanFile, _ words: String) -> Bool { plan.account.lines.contains { $0.contains(words) } }

    @Test("a Markdown fence is no lesson, and hours may have an exponent") func spellings() throws {
        let plan: PlanFile = try read("```csv\n№,Тема урока,Кол-во часов\n1.0,Дроби,2E+00\n2.0,Углы,２\n```\n")
        expectEqual(topics(plan), ["Дроби", "Дроби", "Углы", "Углы"])
    }

    @Test(
        "a total in any wording is compared, and numbers of columns, counts of works and signatures are named",
        arguments: ["Итого", "Всего часов", "Всего уроков", "Всего за год", "Общее количество часов по программе"])
    func totals(_ label: String) throws {
        let plan: PlanFile = try read(
            """
            №;Тема урока;;Кол-во часов
            1;2;;3
            1;Дроби;;2
            2;Углы;;1
            ;\(label);;3
            ;Контрольных работ;;1
            ;Учитель ________ Громова А.И.;;
            """)
        expectEqual(topics(plan), ["Дроби", "Дроби", "Углы"])
        expect(plan.totals.whole == 3 && plan.account.guesses == [])
        expect(says(plan, "counts the columns") && says(plan, "signature") && says(plan, "Контрольных работ"))
    }

    @Test(
        "a section's hours may be a sum",
        arguments: ["Наречие 2ч +1К", "Наречие (2 ч + 1 Р.р)", "Наречие (3 ч, из них 1 к/р)"])
    func composedHours(_ heading: String) throws {
        let plan: PlanFile = try read("Тема;Количество часов\n\(heading);\nЗначение;2\nДиктант;1")
        expectEqual(plan.lines.map(\.section), ["Наречие", "Наречие", "Наречие"])
        expect(plan.totals.parts == 1 && plan.totals.differing == 0)
    }

    @Test("a «Раздел» of several «Темы» is compared with all of them") func twoLevels() throws {
        let plan: PlanFile = try read(
            """
            №;Тема урока
            "Раздел 1. Числа (3 ч).
            Тема 1. Дроби (2 ч)";
            1;Доли
            2;Сравнение
            Тема 2. Проценты (1 ч);
            3;Задачи
            Раздел П. Фигуры (2 ч);
            4;Углы
            """)
        expect(
            plan.lines[2].section == "Раздел 1. Числа. Тема 2. Проценты" && plan.lines[3].section == "Раздел П. Фигуры")
        expect(plan.totals.parts == 4 && plan.totals.differing == 1 && plan.account.unused == [])
    }

    @Test("a topic whose hours are those of the rows under it is their section") func sums() throws {
        let marked: PlanFile = try read("№;Тема;Часов\n1;Дроби;3\n;Доли;1\n;Сравнение;2\n2;Углы;1")
        let byTotal: PlanFile = try read("Тема;Часов\nДроби;3\nДоли;1\nСравнение;2\nУглы;1\nИтого;4")
        for plan in [marked, byTotal] {
            expect(topics(plan) == ["Доли", "Сравнение", "Сравнение", "Углы"] && says(plan, "rows under it"))
            expect(plan.lines.map(\.section) == ["Дроби", "Дроби", "Дроби", nil] && plan.totals.differing == 0)
        }
        try expectEqual(read("Тема;Часов\nДроби;2\nДоли;1\nУглы;1\nИтого;4").lines.count, 4)
    }

    @Test("three hours above rows of one and two are three lessons, unless the file shows that they are six") func unmarkedSum() throws {
        let rows: String = "Тема;Часов\nДроби;3\nДоли;1\nСравнение;2"
        let plan: PlanFile = try read(rows)
        expect(topics(plan) == ["Доли", "Сравнение", "Сравнение"] && says(plan, "Row 2 is taken as a section"))
        try expectEqual(read(rows + "\nИтого;6").lines.count, 6)
        try expectEqual(read("№;Тема;Часов\n1;Дроби;3\n2;Доли;1\n3;Сравнение;2").lines.count, 6)
        let byChance: PlanFile = try read(rows + "\nУглы;2\nЛучи;2\nКруг;2")
        expect(byChance.lines.count == 12 && byChance.questions.map(\.proposed) == ["lessons"])
    }

    @Test("rows that are numbered as equals are asked about, and the likelier reading is proposed") func askedSum() throws {
        let text: String = "№;Тема урока;Кол-во часов\n1;Дроби;3\n2;Сложение дробей;1\n3;Вычитание дробей;2"
        let plan: PlanFile = try read(text)
        expectEqual(topics(plan), ["Сложение дробей", "Вычитание дробей", "Вычитание дробей"])
        expect(plan.questions.map(\.isOpen) == [true] && !says(plan, "is expected"))
        let six: PlanFile = try PlanFile(Data(text.utf8), name: "план.csv", grade: 7, answers: ["sum 2": "lessons"])
        expect(six.lines.count == 6 && six.questions.map(\.isOpen) == [false] && six.account.guesses.isEmpty)
        for settled in [text + "\n;Итого;6", text + "\n;Итого;3", "№;Тема;Часов\n1;Дроби;3\n4;Доли;1\n5;Углы;2"] {
            try expectEqual(read(settled).questions, [])
        }
    }

    @Test("the further rows of one topic divide the hours of its first row") func ownRows() throws {
        let head: String = "Тема;Часов;Домашнее задание\n"
        let rest: String = "\nУглы;2;§ 3\nЛучи;2;§ 4"
        let books: [SampleBook] = [
            SampleBook(head + "Дроби;3\n;1;§ 1\n;2;§ 2" + rest, merges: ["A2:A4"]), SampleBook(head + "Дроби;3\n;1;§ 1\n;2;§ 2" + rest),
            SampleBook(head + "Дроби;3\nДроби;1;§ 1\nДроби;2;§ 2" + rest),
        ]
        for book in books {
            let plan: PlanFile = try PlanFile(book.xlsx, name: "план.xlsx", grade: 7)
            expectEqual(topics(plan), ["Дроби", "Дроби", "Дроби", "Углы", "Углы", "Лучи", "Лучи"])
            expectEqual(plan.lines.prefix(3).map(\.homework), ["§ 1", "§ 2", "§ 2"])
            expect(says(plan, "count once"))
        }
        try expectEqual(read("№;Тема;Часов\n1;Дроби;3\n4;Дроби;1\n5;Дроби;2").lines.count, 6)
    }

    @Test("the hours above the head are the plan's total, but not those of a week") func hoursAbove() throws {
        let plan: PlanFile = try read("Всего часов: 4;\nКоличество часов в неделю: 2;\nТема;Часов\nДроби;2\nУглы;1")
        expectEqual(plan.totals.whole, 4)
        expectEqual(plan.account.guesses.map(\.values), [["1", "4", "3"]])
    }

    @Test("hours that are merged over several topics are shared by them") func mergedHours() throws {
        let book = SampleBook("Тема;Часов\nДроби;2\nДоли\nУглы;1", merges: ["B2:B3"])
        expectEqual(topics(try PlanFile(book.xlsx, name: "план.xlsx", grade: 7)), ["Дроби", "Доли", "Углы"])
    }

    @Test("a generated plan with shared hours, nested totals and signatures has its hours in every format", arguments: Seeds.of(0..<16))
    func generated(seed: Int) throws {
        var random: SeededGenerator = SeededGenerator(seed: seed)
        var sheet: SampleBook.Sheet = SampleBook.Sheet("Лист1", "№;Тема;Часов")
        var pasted: [[String]] = sheet.rows
        var written: [String] = []
        var total: Int = 0
        for section in 1...3 {
            let hours: Int = 1 + random.below(4)
            let first: Int = sheet.rows.count + 1
            for part in 0...random.below(3) {
                written.append("Дроби \(written.count)")
                let cells: [String] = [part == 0 || seed % 2 == 0 ? "\(written.count)" : "", written[written.count - 1]]
                sheet.rows.append(cells + [part == 0 ? "\(hours)" : ["", "\(hours)", "1"][seed % 3]])
                pasted.append(cells + [part == 0 ? "\(hours)" : "↑"])
            }
            sheet.merges.append("C\(first):C\(sheet.rows.count)")
            total += hours
            let end: [[String]] = [["", "Всего", "\(total)"], ["", "Методист", "Зуева А.А."], ["", "Заказчик:", ""]]
            let below: [[String]] = [["", "Итого по разделу", "\(hours)"]] + (section == 3 ? end : [])
            sheet.rows += below
            pasted += below
        }
        let book: SampleBook = SampleBook([sheet])
        let text: String = pasted.map { $0.joined(separator: "\t") }.joined(separator: "\n")
        for (data, name) in [(book.xlsx, "план.xlsx"), (book.ods, "план.ods"), (book.odt, "план.odt"), (Data(text.utf8), nil)] {
            let plan: PlanFile = try PlanFile(data, name: name, grade: 7)
            let read: [String] = topics(plan).flatMap { $0.components(separatedBy: ". ") }
            expect(plan.lines.count == total && plan.totals.whole == total && plan.totals.differing == 0, "\(plan.account.lines)")
            expect(read == read.sorted() && Set(read) == Set(written) && says(plan, "Заказчик"))
        }
    }

    @Test("a last revision without a number and hours is a lesson") func bareLastLessons() throws {
        let plan: PlanFile = try read("№;Тема;Часов\n1;Дроби;1\n2;Доли;1\n;Итоговое повторение;\n;Резерв;\n;Методист;")
        expectEqual(topics(plan), ["Дроби", "Доли", "Итоговое повторение", "Резерв"])
    }

    @Test("lesson numbers divide merged hours, and hours that may be a sum are pointed out") func dividedHours() throws {
        let book: SampleBook = SampleBook("№;Тема;Часов\n1-2;Дроби;3\n3;Доли", merges: ["C2:C3"])
        expectEqual(topics(try PlanFile(book.xlsx, name: "план.xlsx", grade: 7)), ["Дроби", "Дроби", "Доли"])
        try expectEqual(read("№;Тема;Часов\n1;Дроби;3\n2;Доли;1\n3;Сравнение;2").questions.map(\.key), ["sum 2"])
        try expect(says(read("№;Тема;Часов\n1;Дроби;3\n2;Доли;1\n3;;2"), "Row 2 has as many hours as the rows under it"))
    }

    @Test("what we fill in is said: a lesson for empty hours, a section's name for its topic") func filled() throws {
        let plan: PlanFile = try read("№;Раздел;Тема;Часов\n1;Введение;;1\n2;Числа;Дроби;\n;Итого;;2")
        expect(topics(plan) == ["Введение", "Дроби"] && plan.totals.whole == 2)
        #expect(says(plan, "its name is taken") && says(plan, "one lesson is taken. Rows: 3."))
    }

    @Test("of two columns of hours the school's own is read") func ownHours() throws {
        let plan: PlanFile = try read(
            "Тема;Часов в примерной программе;Часов в рабочей программе\nДроби;1;2\nВсего;1;2")
        expect(plan.lines.count == 2 && plan.totals.whole == 2)
    }

    @Test("topics need no head, with or without their numbers and hours") func headless() throws {
        let column = try PlanFile(SampleBook(";Дроби\n;Углы").xlsx, name: "план.xlsx", grade: 7)
        expect(topics(column) == ["Дроби", "Углы"] && says(column, "no head"))
        let wide: PlanFile = try read("1;Дроби, доли;2\n2;Углы;1\n;Итого;3")
        expect(topics(wide) == ["Дроби, доли", "Дроби, доли", "Углы"] && says(wide, "Column C is taken as the hours"))
    }

    @Test("of a Word document the table of lessons is read, over its pages, and not the table of sections")
    func tables() throws {
        let plan: PlanFile = try word(
            table("Наименование разделов и тем;Часов\nЧисла;3\nФигуры;1")
                + SampleBook.wordParagraph("Поурочное планирование")
                + table("№;Тема урока;Часов\n1;Дроби;2\n2;Доли;1") + table("3;Углы;1\n;Всего часов;4"))
        expect(topics(plan) == ["Дроби", "Дроби", "Доли", "Углы"] && plan.totals.whole == 4 && says(plan, "Фигуры"))
    }

    @Test("of a document for several grades the grade's table is read") func grades() throws {
        let plan: PlanFile = try word(
            SampleBook.wordParagraph("6 класс") + table("№;Тема урока\n1;Дроби\n2;Доли")
                + SampleBook.wordParagraph("7 класс")
                + table("№;Тема урока\n1;Степени"))
        expectEqual(topics(plan), ["Степени"])
    }
}
