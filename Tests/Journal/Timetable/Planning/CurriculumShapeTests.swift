import Foundation
import Kernel
import Lists
import Support
import Tables
import Testing

@testable import JournalCore

@Suite("The shapes of a curriculum's file") struct CurriculumShapeTests {
    /// What was read of a file: «class subject hours» for each row, with «?» for the subject of unnamed hours.
    private struct Read {
        let rows: [String]
        let questions: [ListQuestion]
        let account: CellAccount
    }

    private func read(_ data: Data, answers: [String: String] = [:]) throws -> Read {
        let converted: ListDoor.Converted = try #require(try CurriculumGrid.list(of: TableFile(data, name: "план"), answers: answers))
        let table: Table = try Table(converted.file, as: [CurriculumList.kind])
        let rows: [String] = table.rows.map {
            "\($0["class"]) \($0["subject"] == HoursLabel.remainder ? "?" : $0["subject"]) \($0["hours"])"
        }
        return Read(rows: rows, questions: converted.questions, account: table.account)
    }

    private func word(_ tables: [(caption: String, rows: String)]) -> Data {
        SampleBook.docx(tables.map { SampleBook.wordParagraph($0) + SampleBook.wordTable(SampleBook($1).sheets[0].rows) }.joined())
    }

    @Test("TT-2: a generated programme gives its weekly hours, and a wrong total is asked about", arguments: Seeds.of(0..<48))
    func generated(seed: Int) throws {
        var random: SeededGenerator = SeededGenerator(seed: seed)
        let headers: [[(title: String, name: String)]] = [
            [("V", "5"), ("VI", "6")], [("10 класс", "10"), ("11 класс", "11")], [("1", "1"), ("2", "2")],
            [("1 кл. (абвгд)", "1АБВГД"), ("2 кл. (аб)", "2АБ")], [("5 а, б", "5АБ"), ("6-е классы", "6")],
        ]
        let classes: [(title: String, name: String)] = headers[seed % headers.count]
        let subjects: [String] = [
            "Языки;Литература", "Естественно-научные предметы;Физика", "Общественно-научные предметы;История", ";Право",
        ]
        let hours: [[Int]] = subjects.map { _ in classes.map { _ in Int.random(in: 1...6, using: &random) } }
        let unnamed: Int = Int.random(in: 0...3, using: &random)
        let sums: [Int] = classes.indices.map { column in hours.reduce(0) { $0 + $1[column] } }
        func line(_ title: String, _ cells: [String]) -> String { ([title] + cells).joined(separator: ";") }
        let head: String = line("Предметные области;Учебные предметы", classes.map(\.title))
        func table(_ cell: (Int) -> String) -> String {
            ([head] + zip(subjects, hours).map { line($0, $1.map(cell)) }).joined(separator: "\n")
        }
        let weekly: String = table { own in ["\(own)", "\(own - 1)+1", "\(own)/\(own * 34)"].randomElement(using: &random) ?? "" }
        func file(error: Int, isWord: Bool) -> Data {
            let closing: [String] = [
                line(";Итого", sums.map { "\($0 + error)" }), line(";\(HoursLabel.remainder)", sums.map { _ in "\(unnamed)" }),
                line(";Всего", sums.map { "\($0 + unnamed)" }), ";Учебные недели;34;34", ";Максимально допустимая нагрузка;21;23",
            ]
            let tables: [(caption: String, rows: String)] = [
                ("Содержание", "Учебные предметы;3\nПояснительная записка;4\nУчебный план;9\nКалендарный график;12"),
                ("Недельный учебный план", ([weekly] + closing).joined(separator: "\n")),
                ("Годовой учебный план", table { "\($0 * 34)" }), ("Количество контрольных работ", table { "\($0 + 2)" }),
            ].shuffled(using: &random)
            return isWord ? word(tables) : SampleBook(tables.map { SampleBook.Sheet($0.caption, $0.rows) }).xlsx
        }
        let named: [String] = zip(subjects, hours).flatMap { subject, own in
            zip(classes, own).map { "\($0.name) \(subject.drop { $0 != ";" }.dropFirst()) \($1)" }
        }
        for isWord in [true, false] {
            let right: Read = try read(file(error: 0, isWord: isWord))
            expectEqual(right.rows, named + (unnamed > 0 ? classes.map { "\($0.name) ? \(unnamed)" } : []))
            expectEqual(right.questions, [])
            try expectEqual(read(file(error: 1, isWord: isWord)).questions.map(\.isOpen), [true])
        }
    }

    @Test(
        "TT-2: the hours that the school has not named are what its own part leaves",
        arguments: [
            ("Часть, формируемая участниками образовательных отношений;3\nРитмика;1\nИтого;8", ["5 Ритмика 1", "5 ? 2"]),
            ("Часть, формируемая участниками образовательных отношений;\nРитмика;1\nВсего;1\nИтого;6", ["5 Ритмика 1"]),
            ("Школьный компонент;3\nКурсы по выбору;2\nИтого;8", ["5 ? 3"]), ("Элективные курсы;1\nРитмика;1\nИтого;6", ["5 Ритмика 1"]),
            ("Учебные предметы, курсы по выбору;2\nИтого;7", ["5 ? 2"]), ("Итоговый проект;1", ["5 Итоговый проект 1"]),
            ("Итого;5\nВнеурочная деятельность;10\nВсего;15\nОбъём за год;170", []),
        ])
    func remainder(_ rows: String, _ expected: [String]) throws {
        let found: Read = try read(Data("Предмет;5\nМузыка;5\n\(rows)".utf8))
        expectEqual(found.rows, ["5 Музыка 5"] + expected)
        expectEqual(found.questions, [])
    }

    @Test("TT-2: several weekly tables are asked about, and a repeated header is no new table") func tables() throws {
        let (fifth, other): (String, String) = ("Предмет;5\nМузыка;1", "Предмет;5\nМузыка;2")
        let rivals: Data = word([("Вариант для лицея", fifth), ("Недельный учебный план", other)])
        let proposed: Read = try read(rivals)
        let question: ListQuestion = try #require(proposed.questions.first)
        expect(proposed.rows == ["5 Музыка 2"] && question.isOpen && question.choices.count == 2)
        expect(question.label.text.contains("«10А»"))
        try expectEqual(read(rivals, answers: [question.key: question.choices[1].value]).rows, ["5 Музыка 1"])
        let levels: Read = try read(word([("Основная школа", fifth), ("Начальная школа", "Предмет;4\nТруд;1")]))
        expect(levels.rows == ["5 Музыка 1", "4 Труд 1"] && levels.questions.map(\.proposed) == ["all"])
        let long: Read = try read(Data("\(fifth)\nПредмет;5\nТруд;2\nИтого;3".utf8))
        expect(long.rows == ["5 Музыка 1", "5 Труд 2"] && long.questions.isEmpty)
        let split: Data = word([("План", "Область;Предмет;5;6\nИскусство;Музыка;1;1"), ("", "Ритмика;1;-\n\(HoursLabel.remainder);2;0")])
        try expectEqual(read(split).rows, ["5 Музыка 1", "6 Музыка 1", "5 Ритмика 1", "5 ? 2"])
        #expect(throws: FileRefused.self) { try read(Data("Предмет;5;6\nМузыка;34;34".utf8)) }
        try expectEqual(read(word([("Контрольные работы", fifth)])).questions.map(\.value), [nil])
    }

    @Test("TT-2: two columns of one grade are asked about, unless one is a year's or they are levels") func columns() throws {
        let profiles: Data = Data("Предмет;10;10\nФизика;5;2\nПраво;1;2".utf8)
        let question: ListQuestion = try #require(try read(profiles).questions.first)
        let readings: [[String]] = try question.choices.map { try read(profiles, answers: [question.key: $0.value]).rows }
        expectEqual(readings.prefix(2), [["10 Физика 5", "10 Право 1"], ["10 Физика 2", "10 Право 2"]])
        expectEqual(readings.last?.count, 4)
        for text in ["Предмет;10;10\nФизика;5;170\nПраво;1;34", "Предмет;10;10\n;Б;У\nФизика;;5\nПраво;1;\nИтого;1;5"] {
            let found: Read = try read(Data(text.utf8))
            expect(found.rows == ["10 Физика 5", "10 Право 1"] && found.questions.isEmpty, "\(text)")
        }
    }

    @Test("TT-2: a row whose hours would be left out is asked about") func unusedRows() throws {
        let files: [Data] = [
            SampleBook("Область;Предмет;5\nИскусство;Музыка;1\nТруд;;1").xlsx,
            SampleBook("Область;Предмет;5\nИскусство;Музыка;1\n;Труд;", merges: ["C2:C3"]).xlsx,
        ]
        for file in files {
            let found: Read = try read(file)
            let question: ListQuestion = try #require(found.questions.first)
            expect(found.rows == ["5 Музыка 1"] && question.isOpen)
            try expectEqual(read(file, answers: [question.key: "read"]).rows, ["5 Музыка 1", "5 Труд 1"])
        }
    }

    @Test(
        "TT-2: a column that is not read is named in place of its rows",
        arguments: [
            (
                "Предмет;5 класс;;6 класс;\n;в неделю;в год;в неделю;в год\nМузыка;1;34;1;34\nИтого;1;34;1;34",
                ["C («в год»)", "E («в год»)"]
            ),
            ("Предмет;10 класс (технол.);10 класс (гуманит.)\nФизика;5;2\nИстория;2;4\nИтого;7;6", ["C («10 класс (гуманит.)»)"]),
        ])
    func skippedColumns(_ text: String, _ columns: [String]) throws {
        // The list that is made of a grid has empty columns of its own.
        let unused: [CellAccount.Entry] = try read(Data(text.utf8)).account.unused.filter { !$0.excerpt.isEmpty }
        expectEqual(unused.map(\.place), columns.map { Sentence("Column %@", $0) })
    }

    @Test(
        "TT-2: a weekly load and a row's total are compared, and a norm or a year's total is not",
        arguments: [
            ("Предмет;5А\nМатематика;5\nМузыка;1\nНедельная нагрузка;8\nК финансированию;9", ["5А 8 4 6"]),
            ("Предмет;5А\nМузыка;1\nМаксимально допустимая недельная нагрузка;29\nНедельная нагрузка по СанПиН;29", []),
            ("Предмет;5;6;Всего\nМатематика;5;5;11\nМузыка;1;1;2", ["Математика 11 2 10"]),
            ("Предмет;5;6;Всего\nМатематика;5;5;340\nМузыка;1;1;68", []),
            ("Предмет;5А;5Б;Всего;6А;Всего;Итого\nТруд;2/2;2;6;1;1;7\nМузыка;1;1;2;1;1;3", []),
        ])
    func statedTotals(_ text: String, _ expected: [String]) throws {
        let found: Read = try read(Data(text.utf8))
        expectEqual(HoursDifference.noted(in: found.account).map { $0.sentence.values.joined(separator: " ") }, expected)
        expectEqual(found.questions.count, expected.count)
    }

    @Test("TT-2: a list's totals count subgroups once and «4+1» as five") func listTotals() throws {
        for (total, count) in [(8, 0), (9, 1)] {
            let text: String = "Класс;Предмет;Подгруппа;Часы\n5А;Математика;;4+1\n5А;Труд;1;2\n5А;Труд;2;2\n5А;Школьный компонент;;1"
            let totals = ListedTotals(try Table(TableFile(text: "\(text)\nИтого;;;\(total + count * 2)"), as: [CurriculumList.kind]))
            expect(totals.differences.count == count && totals.remainders.map(\.halfHours) == [2])
        }
    }

    @Test("a workbook's question about columns shows the sheet with the list") func likeliestSheet() throws {
        let book: SampleBook = SampleBook([
            .init("Титул", "Согласовано;Принято;Утверждаю;Приказ;Печать\nда;да;да;да;да"),
            .init("План", "Поток;Предмет;Объём\n5А;Музыка;1\n5Б;Музыка;1"),
        ])
        try expectEqual(
            FileColumns(of: TableFile(book.xlsx, name: "план"), as: CurriculumList.kind)?.columns.map(\.title),
            ["Поток", "Предмет", "Объём"])
    }
}
