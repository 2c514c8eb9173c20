import Foundation
import Kernel
import Lists
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access

@Suite("Inventory numbers") struct InventoryNumberTests {
    @Test(
        "Ranges and lists are read in every ordinary spelling",
        arguments: [
            "99-101", "99—101", "99 – 101", "99..101", "99…101", "с 99 по 101", "от 99 до 101", "№№ 99-101", "99 100 101", "№99 №100 №101",
            "99, 100 и 101.", "99\n100-101", "99 100-101", "99-101 (3 экз.)",
        ])
    func spellings(_ text: String) { expectEqual(InventoryNumbers.read(text), ["99", "100", "101"]) }

    @Test("A range keeps its letters", arguments: ["Б-9-11", "Б-9 – Б-11", "с Б-9 по Б-11", "Б-9 Б-10 Б-11"])
    func letters(_ text: String) { expectEqual(InventoryNumbers.read(text), ["Б-9", "Б-10", "Б-11"]) }

    @Test("A range may stand behind a stroke, or have letters behind its digits") func endings() {
        expectEqual(InventoryNumbers.read("501/1-3, 9а-10а"), ["501/1", "501/2", "501/3", "9а", "10а"])
    }

    @Test(
        "What may be a number with its year, or with its thousands apart, is one number and in doubt",
        arguments: ["150-2024", "1001-30", "12 345", "701/702", "9а-10б"])
    func doubtful(_ text: String) { expect(InventoryNumbers.read(text) == [text] && InventoryNumbers.mayBeSeveral(text)) }

    @Test("A log over the limits is refused before it is parsed", arguments: [(" ", TableLimits.bytes), ("1\n", TableLimits.rows)])
    func largeLog(piece: String, limit: Int) throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).dat")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(String(repeating: piece, count: limit + 1).utf8).write(to: file)
        #expect(throws: TableLimits.tooLarge) { try TerminalLog(contentsOfFile: file.path) }
    }
}

@Suite("Lists of books", .database(AccessService.migrations)) struct BookListTests {
    private let school = SchoolWithLibrary()

    private func bring(_ file: TableFile) async throws -> ImportBooks.Report {
        let list = ImportBooks(school: school.school, table: NamedRows(try Table(file, as: [ImportBooks.kind])))
        return try await school.database.transaction { [school] in try list.run(in: $0, at: school.now) }
    }

    @Test("Years and inventory numbers are read as spreadsheets spell them") func spellings() async throws {
        try await school.open()
        let report = try await bring(try TableFile(text: "Название;Год;Инв. №\nМуму;2 023;7001.0\nМуму;2.023;7002,0"))
        expect(report.books == 1 && report.copies == 2 && report.bad.isEmpty)
        try await expectEqual(bring(TableFile(text: "Название;Год;Инв. №\nМуму;2023;7001-7002")).unchanged, 1)
    }

    @Test("The column of ISBN is offered in capitals, and is found in any case") func isbnTitle() throws {
        expectEqual(ImportBooks.kind.column("isbn")?.title, "ISBN")
        let file = try TableFile(text: "Название;isbn\nАлгебра;9785091025347")
        expectEqual(FileColumns(of: file, as: ImportBooks.kind)?.columns.map(\.meaning), ["title", "isbn"])
    }

    @Test("«То же» and ditto marks repeat the row above, and the count says whether a number is a shortened range")
    func inventoryBook() async throws {
        try await school.open()
        let rows = ["Бальзак;Гобсек;;51", ";То же;;52", "-//-;Шуаны;3;1238-40", "Гюго;Отверженные;2;2024-35"]
        let report = try await bring(try TableFile(text: (["Автор;Название;Количество;Инв. №"] + rows).joined(separator: "\n")))
        expectEqual(
            report.stored.map { $0.cells.filter { ["Title", "Author", "Inventory numbers"].contains($0.title) }.map(\.value) },
            [
                ["Гобсек", "Бальзак", "51, 52"], ["Шуаны", "Бальзак", "1238, 1239, 1240"], ["Отверженные", "Гюго", "2024-35"],
            ])
        #expect(report.account.lines.contains { $0.contains("«То же» is read as the same") })
    }

    @Test("Deliveries add up, parts are different books, what is not stored is named, and the same list again changes nothing")
    func deliveries() async throws {
        try await school.open()
        let file = try TableFile(
            text: """
                Название;Часть;Класс;Количество;Инвентарные номера;ISBN
                Физика;;8;20;;
                Чтение;1;2;4;;б/н
                Чтение;ч. 2;2;5;;
                Физика;;8;7;;
                Физика;;8;;9998—10000;
                Чтение. Часть 2;2;2;1;;
                """)
        let first = try await bring(file)
        expectEqual(
            first.stored.map { $0.cells.filter { ["Title", "Copies"].contains($0.title) }.map(\.value) },
            [
                ["Физика", "30"], ["Чтение. Часть 1", "4"], ["Чтение. Часть 2", "6"],
            ])
        expect(first.books == 3 && first.copies == 40 && first.bad.isEmpty)
        expect(first.account.unused.map(\.excerpt) == ["б/н"] && first.account.lines.contains { $0.contains("Rows 2, 5, 6 are one book") })
        let again = try await bring(file)
        expect(again.books + again.copies == 0 && again.unchanged == 6)
        let later = try await bring(try TableFile(text: "Название;Класс;Количество\nФизика;8;10\n"))
        expect(later.copies == 0 && later.account.lines.contains { $0.contains("the catalogue has 30 and the list 10") })
    }

    /// Title, class and copies of each book that a workbook would store.
    private func books(_ book: SampleBook) async throws -> [String] {
        try await bring(try TableFile(book.xlsx, name: "list.xlsx")).stored.map { stored in
            stored.cells.filter { ["Title", "For class", "Copies"].contains($0.title) }.map(\.value).joined(separator: "|")
        }
    }

    @Test("A title or a sheet names the class of its textbooks, and a book's own title does not")
    func grades() async throws {
        try await school.open()
        let blocks = SampleBook(
            "Список учебников 5 класса на 2026 год\nНазвание;Количество\nТруд;3\n10-11 классы\nТруд;2\nПрочее\nСказки;1\nЛогика, 6 класс",
            merges: ["A6:B6"])
        try await expectEqual(books(blocks), ["Труд|5|3", "Труд|10–11|2", "Сказки|1", "Логика, 6 класс|0"])
        let sheets = SampleBook(["1 кл.", "2 класс", "Списано"].map { .init($0, "Название;Количество\nПение;4") })
        try await expectEqual(books(sheets), ["Пение|1|4", "Пение|2|4"])
    }

    @Test("A count is no row counter and counts once where it is merged; «б/н» and a dash are no inventory numbers")
    func counts() async throws {
        try await school.open()
        let book = SampleBook(
            "Количество;Название;Инв. №;Год\n1;Лес;—;-\n2;Поле\n3;Луг;8801\n;;8802\n;Сад;б/н\n;Бор;б/н", merges: ["A4:A5", "B4:B5"])
        try await expectEqual(books(book), ["Лес|1", "Поле|2", "Луг|3", "Сад|1", "Бор|1"])
    }

    @Test("A count that is merged over several books counts once, and those who sign the list are no books")
    func signed() async throws {
        try await school.open()
        let book: SampleBook = SampleBook(
            "Название;Количество;Инв. №\nЛес;5\nПоле\nЛуг;2;8801\nСад;;8802\nДиректор\nЗаказчик:", merges: ["B2:B3", "B4:B5"])
        try await expectEqual(books(book), ["Лес|5", "Поле|0", "Луг|1", "Сад|1"])
    }

    @Test("Rows of one book are named though they have no copies, and an unknown kind is named once")
    func repeated() async throws {
        try await school.open()
        let account = try await bring(try TableFile(text: "Название;Вид\nДюна;фантастика\nСолярис;фантастика\nДюна;\n")).account
        expectEqual(account.unused.map { "\($0.place): \($0.excerpt)" }, ["Rows 2, 3: фантастика"])
        #expect(account.lines.contains { $0.contains("Rows 2, 4 are one book") })
    }

    @Test("A row that is marked as written off is left out and named") func writtenOff() async throws {
        try await school.open()
        let rows = ["Лес;61;;акт № 3", "То же;62;;", "Луг;63;;нет", "Сад;;30;2"]
        let report = try await bring(try TableFile(text: (["Название;Инв. №;Количество;Отметка о выбытии"] + rows).joined(separator: "\n")))
        expect(report.books == 3 && report.copies == 32 && report.bad.isEmpty)
        expectEqual(report.account.unused.map { "\($0.place): \($0.excerpt)" }, ["Row 2: Лес · 61 · акт № 3", "Row 5: 2"])
    }

    @Test("Nothing that is added to a list of books, loans, cards, users or passages vanishes")
    func addedCells() async throws {
        try await school.open()
        let books = SampleBook("Название;Автор;Год издания;Вид;ISBN;Часть;Количество\nФизика;Иксов;2023;Учебник;;1;2")
        let vanished = await AddedCells.vanished(from: books) { xlsx in
            let file = try TableFile(xlsx, name: "list.xlsx")
            let report = try await bring(file)
            let said = try Table(file, as: [ImportBooks.kind]).account.lines + report.account.lines
            return (said + report.stored.flatMap(\.cells).map(\.value) + report.bad.map { "row \($0.line)" }).joined(separator: "\n")
        }
        expectEqual(vanished, [])
        for (kind, sample) in [
            (ImportLoans.kind, "ФИО;Класс;Инвентарный номер;Вернуть до\nБелова Маша;7Б;1001;31.05.2027"),
            (CardList.cards, "ФИО;Класс;Номер карты\nБелова Маша;7Б;0001234567"),
            (CardList.users, "Номер в терминале;ФИО\n901;Белова Маша"),
            (CardList.log, "Номер в терминале;Дата и время\n901;17.12.2026 8:05"),
        ] {
            // These importers take a row or refuse it by its number.
            let vanished = await AddedCells.vanished(from: SampleBook(sample), seeds: 0..<16) { xlsx in
                let table = try Table(try TableFile(xlsx, name: "list.xlsx"), as: [kind])
                return (table.account.lines + (table.rows.map(\.line) + table.damage.map(\.line)).map { "row \($0)" }).joined(
                    separator: "\n")
            }
            expectEqual(vanished, [], "\(kind.name)")
        }
    }

    @Test("A loan whose day cannot be read is refused, not lent until another day")
    func loans() async throws {
        try await school.open()
        _ = try await bring(try TableFile(text: "Название;Инвентарные номера\nСказки;7701 7702\n"))
        let text = "ФИО;Инвентарный номер;Вернуть до\nБелова Маша;7701;до весны\nБелова Маша;7702;\n"
        let list = ImportLoans(counter: school.counter, table: NamedRows(try Table(try TableFile(text: text), as: [ImportLoans.kind])))
        let report = try await school.database.transaction { try list.run(in: $0) }
        expect(report.bad.map(\.line) == [2] && report.lent == 1)
        let said: [String] = report.account.guesses.map(\.description)
        expect(said.count == 2 && said.joined().contains("no day of lending") && said.joined().contains("day of return"))
    }
}
