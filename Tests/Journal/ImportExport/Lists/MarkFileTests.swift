import Foundation
import Kernel
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Tables of marks from other journals") struct MarkFileTests {
    private let subjects = GridSubjects(["Биология", "История", "Русский язык", "Литература"])

    private func read(_ text: String, merges: [String] = []) throws -> MarkFile {
        try MarkFile(TableFile(SampleBook(text, merges: merges).xlsx, name: "журнал.xlsx"), subjects)
    }

    /// A line for each cell: pupil, subject, day or part, and text.
    private func cells(_ file: MarkFile) -> [String] {
        var lines: [String] = []
        for grid in file.grids {
            for row in grid.rows {
                for (place, text) in row.cells {
                    let column: GridHeader.Column = grid.columns[place]
                    var when: String = column.heading?.day(inYear: 2026)?.iso ?? ""
                    if case .part(let part, _) = column.heading { when = part.key }
                    let words: [String] = [row.pupil, column.subject ?? row.subject, when, text]
                    lines.append(words.filter { !$0.isEmpty }.joined(separator: " "))
                }
            }
        }
        return lines
    }

    @Test("A stated number of pupils is compared with the table's") func headcount() throws {
        let rows: String = "ФИО;01.12.2026\nАгеев Иван;5\nБелов Олег;4\n"
        func differences(_ text: String) throws -> [[String]] {
            try read(text).account.guesses.filter { $0.text.hasPrefix("The total in row") }.map { Array($0.values.dropFirst()) }
        }
        try expectEqual(differences(rows + "Всего учащихся: 2\nКоличество учащихся на 4 и 5;7"), [])
        try expectEqual(differences(rows + "Всего учащихся: 3"), [["3", "2"]])
        try expectEqual(differences("7Б класс (4 чел.)\n" + rows), [["4", "2"]])
    }

    @Test("Months stand above their days; totals, signatures and other columns are named") func months() throws {
        let file: MarkFile = try read(
            """
            Журнал 7Б по биологии
            №;ФИО;Декабрь;;Январь;Средний балл;2 четверть
            ;;23;25;13;;
            1;Фионова Ада;5;н;4/3;4.5;4
            2;Агапов Егор;;-;3;;
            ;Средний балл;5;;3.3;;
            Учитель Ветрова А. П.
            """, merges: ["C2:D2", "A2:A3", "B2:B3"])
        expectEqual(
            cells(file),
            [
                "Фионова Ада 2026-12-23 5", "Фионова Ада 2026-12-25 н", "Фионова Ада 2027-01-13 4/3",
                "Фионова Ада 2 4", "Агапов Егор 2027-01-13 3",
            ])
        expectEqual(file.grids.first?.titles.map(\.text), ["Журнал 7Б по биологии"])
        let said: String = file.account.lines.joined(separator: "\n")
        expect(said.contains("Column «Средний балл»") && said.contains("It is a total.") && said.contains("Ветрова"))
    }

    @Test(
        "Each shape gives its cells",
        arguments: [
            ("ФИО;01.12.2026;Ср 02.12\nАгеев Иван;5;н", ["Агеев Иван 2026-12-01 5", "Агеев Иван 2026-12-02 н"]),
            ("Фамилия;Имя;30.9;15,1\nАгеев;Иван;;4", ["Агеев Иван 2026-10-15 4"]),
            ("ФИО;01.12\nАгеев Иван;5\nЗаказчик:;ООО Ромашка", ["Агеев Иван 2026-12-01 5"]),
            (";1 дек\nИстория;5 4", ["История 2026-12-01 5 4"]),
            ("Предмет;I четверть;Год\nИстория;4;5", ["История 1 4", "История year 5"]),
            ("Ученик;Биология;Рус. яз.;Средний балл\nАгеев И.;5;3;4", ["Агеев И. Биология 5", "Агеев И. Рус. яз. 3"]),
            (
                "ФИО;Биология;;История\n;1;2;1\nАгеев И.;5;4;3",
                ["Агеев И. Биология 1 5", "Агеев И. Биология 2 4", "Агеев И. История 1 3"]
            ),
            ("ФИО;Ноябрь;;\n;27;30;2\nАгеев И.;5;;3", ["Агеев И. 2026-11-27 5"]),
        ])
    func shapes(text: String, expected: [String]) throws { expectEqual(cells(try read(text)), expected) }

    @Test(
        "A kind of work and a weight stand in a day's title, or in rows of their own",
        arguments: [
            ("ФИО;15.12 к/р;16.12 с/р №2;17.12", "15 Контрольная работа 3|16 Самостоятельная работа №2 2|17"),
            ("ФИО;Диктант 15 дек;16.12.2026 (тест, вес 1,5);17.12 ×2", "15 Диктант 2|16 Тест 1,5|17 2"),
            ("ФИО;15.12 Итоговая к/р;16.12 дроби;17.12 ср. балл", "15 Итоговая к/р 3|16 Дроби 1"),
            ("ФИО;15.12 вт;16.12 ср;17.12 чт КР", "15|16|17 Контрольная работа 3"),
            ("ФИО;15.12 СР;16.12 2 урок;01.09 по 17.12", "15 Самостоятельная работа 2|16"),
            ("ФИО;Декабрь;;\n;15 л.р.;16.0;17", "15 Лабораторная работа 2|16|17"),
            ("ФИО;15.12;16.12;17.12\nВид работы;К;д/з;\nВес;2,50;;0", "15 Контрольная работа 2,5|16 Домашняя работа 1|17 0"),
            ("Тип задания;тест;;\nФИО;15.12;16.12;17.12", "15 Тест 2|16|17"),
            ("ФИО;15.12;16.12;17.12\n;;к/р;", "15|16 Контрольная работа 3|17"),
            ("ФИО;15.12;16.12;17.12\n;вт;ср;чт", "15|16|17"), ("ФИО;12/02/2026;12/16/2026", "2|16"),
        ])
    func works(header: String, expected: String) throws {
        let grids: [MarkGrid] = try read(header + "\nАгеев Иван;5.0;4;3").grids
        let columns: [String] = grids.flatMap(\.columns).map { column in
            let day: String? = column.heading?.day(inYear: 2026).map { "\($0.day)" }
            return [day, column.work?.title, column.work?.stored.weightText].compactMap(\.self).joined(separator: " ")
        }
        expectEqual(columns.joined(separator: "|"), expected)
        expectEqual(grids.flatMap(\.rows).map(\.pupil), ["Агеев Иван"])
    }

    @Test("A list without days or periods is refused") func noTable() {
        #expect(throws: FileRefused.self) { try read("ФИО;Телефон\nАгеев Иван;5") }
    }

    @Test("A cell is read whole or not at all") func cell() {
        func read(_ text: String) -> String? {
            GridCell(text, by: AssessmentRules()).map { cell in
                (cell.signs.compactMap { RegisterSign.text($0.state, $0.reason) } + cell.marks).joined(separator: " ")
            }
        }
        let texts: [String: String] = [
            "5 4": "5 4", "5/4-": "5 4-", "4,5": "4 5", "Н": "н", "н/3": "н 3", "н5": "н 5", "У": "у/п", "б": "б",
            "н/п": "н/п", "оп 10": "оп", "зач": "зач", "н н": "н н", "5.0": "5", "4,00 3.0": "4 3",
            "5 (к/р), 4 (тест)": "5 4", "5×2": "5", "нб": "н", "оп 5 мин": "оп", "оп 5": "оп 5",
        ]
        for (text, meant) in texts { expectEqual(read(text), meant, "\(text)") }
        for text in ["54", "1", "н/а", "5 за доску", "4.67", ".", "5 (2)", "5×11", "5 к/р 4"] { expectNil(read(text), "\(text)") }
    }

    @Test("A title names one subject, in any case") func titles() {
        expectEqual(subjects.found(in: "Журнал 7Б по русскому языку"), "Русский язык")
        expectEqual(subjects.found(in: "Оценки по истории"), "История")
        expectNil(subjects.found(in: "История и литература"))
        expectEqual(GridHeading.schoolYear(in: "2025–2026 учебный год"), 2025)
        expectEqual(GridHeading.part(in: "Итоги II четверти"), .part(.period(2), unit: "ч"))
    }
}
