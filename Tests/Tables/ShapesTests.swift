import Foundation
import Support
import Tables
import Testing

@Suite("Shapes of sheets") struct ShapesTests {
    static let family = TableKind(
        "family",
        [
            .init("class", "класс", value: .className, isBlockwise: true),
            .init("name", "ФИО", "ФИО ученика", value: .fullName, isRequired: true),
            .init("born", "дата рождения", value: .day), .init("phone", "телефон", "сотовый", value: .number),
            .init("mother", "ФИО матери", value: .fullName), .init("mother_phone", "телефон матери", value: .number),
            .init("father", "ФИО отца", value: .fullName), .init("father_phone", "телефон отца", value: .number),
        ])
    static let menu = TableKind(
        "menu",
        [
            .init("meal", "приём пищи", value: .line, isBlockwise: true), .init("dish", "блюдо", value: .line, isRequired: true),
            .init("kcal", "калорийность", value: .decimal), .init("price", "цена", value: .decimal), .init("note", "примечание"),
        ])
    static let perClass = SampleBook([.init("7Б", "№;ФИО;Телефон\n1;Ли Мэй;11"), .init("5 А класс", "Телефон;ФИО\n22;Ким Ян")])
    static let blocks = SampleBook("Список 7 «Б» класса\n№;ФИО\n1;Ли Мэй\n\n5 «А» класс, кл. рук. Орлова В. П.\n№;ФИО\n1;Ким Ян")
    static let twoRows = SampleBook(
        "Класс;Обучающийся;;Мать;;Сведения об отце\n;ФИО;Телефон;ФИО;Телефон;ФИО;Телефон\n7Б;Ли Мэй;1;Ли Ада;2;Ли Ян;3",
        merges: ["A1:A2", "B1:C1", "D1:E1", "F1:G1"])
    static let merged = SampleBook("Класс;ФИО\n7Б;Ли Мэй\n;Ким Ян\n5А;Цой Ия", merges: ["A2:A3"])

    private func table(_ book: SampleBook, as kind: TableKind = family) throws -> Table {
        try Table(TableFile(book.xlsx, name: "list.xlsx"), as: [kind])
    }

    private func values(_ table: Table, _ keys: String...) -> [String] {
        table.rows.map { row in keys.map { row[$0] }.joined(separator: "|") }
    }

    @Test("The class comes from a sheet's name, a title, a merged cell or two columns") func classes() throws {
        let sheets = try table(Self.perClass)
        expectEqual(values(sheets, "class", "name", "phone"), ["7Б|Ли Мэй|11", "5А|Ким Ян|22"])
        expectEqual(sheets.rows.map { "\(sheets.place(ofLine: $0.line))" }, ["Sheet «7Б», row 2", "Sheet «5 А класс», row 2"])
        expectEqual(values(try table(Self.blocks), "class", "name"), ["7Б|Ли Мэй", "5А|Ким Ян"])
        expectEqual(values(try table(Self.merged), "class"), ["7Б", "7Б", "5А"])
        for header in ["Класс;Литера", "Параллель;Буква", "Параллель;Класс", "Класс;"] {
            let two = try table(SampleBook("\(header);ФИО\n7;б;Ли Мэй"))
            expect(values(two, "class") == ["7Б"] && two.account.isEmpty, "\(header)")
        }
    }

    @Test("A title that names no class ends the class above it") func unknownTitle() throws {
        let read = try table(SampleBook("№;ФИО\n7Б\n1;Ли Мэй\nПятый А\n1;Ким Ян\n2"))
        expectEqual(read.rows.map { $0.refusal(of: "class") != nil }, [false, true])
        expectEqual(read.account.unused.map(\.place.description), ["Column «№»", "Row 4", "Row 6"])
        for none in ["1", "2 смена", "1-4 классы", "Лист1", "Школа № 5 А", "7А и 7Б", "2026/27 учебный год", "на 1 сентября"] {
            expectNil(ClassTitle.find(in: none), "\(none)")
        }
    }

    @Test("The same title is the child's, the mother's or the father's by its upper header or its neighbour") func persons() throws {
        let flat = SampleBook("ФИО;Телефон;ФИО матери;Телефон;ФИО отца;Телефон\nЛи Мэй;1;Ли Ада;2;Ли Ян;3")
        var unmerged = Self.twoRows
        unmerged.sheets[0].merges = []
        for book in [Self.twoRows, unmerged, flat] {
            let read = try table(book)
            expectEqual(values(read, "name", "phone", "mother", "mother_phone", "father", "father_phone"), ["Ли Мэй|1|Ли Ада|2|Ли Ян|3"])
            #expect(read.doubts.isEmpty && read.account.unused.isEmpty)
        }
    }

    @Test("Two columns for one field are a doubt until the school has answered", arguments: ["Сотовый", "Телефон"])
    func doubt(second: String) throws {
        let book = SampleBook("ФИО;Телефон;\(second)\nЛи Мэй;1;2")
        let titles = try #require(try table(book).doubts.first).titles
        let answered = try table(book, as: Self.family.calling([titles[0]: "", titles[1]: "mother_phone"]))
        expect(answered.doubts.isEmpty && values(answered, "phone", "mother_phone") == ["|2"])
        let both = TableKind("both", [.init("one", "номер"), .init("other", "номер")])
        try expectEqual(table(SampleBook("Номер\n7"), as: both).doubts.count, 1)
    }

    @Test("Totals stand in any column, units go, and a merged price counts once") func totals() throws {
        let text =
            "Приём пищи;Блюдо;Калорийность;Цена;Примечание\nОбед;Всего один суп;220 ккал;40 руб.;Итого\n;Чай;2 кДж\nОбед;Итого за обед;222;40"
        let read = try table(SampleBook(text, merges: ["A2:A3", "D2:D3"]), as: Self.menu)
        expectEqual(values(read, "meal", "dish", "kcal", "price"), ["Обед|Всего один суп|220|40", "Обед|Чай|2 кДж|"])
        expect(read.totals.map(\.line) == [4] && read.account.guesses.count == 3)
        expectEqual(read.account.guesses.last?.values, ["4", "222", "220"])
        expect(!Totals.isLabel("Всего один день") && !Totals.isLabel("Итоги года") && Totals.isLabel("Всего учащихся: 25"))
    }

    @Test("Hidden sheets are named, hidden columns read and named, and a cell across two columns is refused") func hidden() throws {
        var book = SampleBook([
            .init("Старый", "ФИО\nКим Ян", isHidden: true), .init("Новый", "ФИО;Телефон;Класс\nЛи Мэй;1\nЦой Ия;;7Б", merges: ["A3:B3"]),
        ])
        book.sheets[1].hiddenColumns = [1]
        let read = try table(book)
        expect(values(read, "name", "phone") == ["Ли Мэй|1"] && read.damage.map(\.line) == [3])
        expectEqual(
            read.account.lines,
            [
                "not used: Sheet «Старый» (ФИО · Ким Ян): It is hidden.", "note: The column «Телефон» is read although it is hidden.",
            ])
    }

    @Test("A reader of grids gets merged cells filled in, and what it leaves is named") func grid() throws {
        let sheet = try #require(try TableFile(SampleBook("1;Труд\n2;;;звонок", merges: ["B1:C2"]).xlsx, name: "").grids().first)
        expectEqual(sheet.spread.rows.map(\.cells), [["1", "Труд", "Труд"], ["2", "Труд", "Труд", "звонок"]])
        var account = CellAccount()
        account.skipRest(
            of: sheet, used: [.init(row: 1, column: 0), .init(row: 2, column: 0), .init(row: 2, column: 2)], why: Sentence("No"))
        expectEqual(account.unused.map(\.excerpt), ["звонок"])
    }

    @Test("Nothing that is added to a sample vanishes unmentioned", arguments: [perClass, blocks, twoRows, merged])
    func added(_ sample: SampleBook) async {
        let vanished = await AddedCells.vanished(from: sample, seeds: 0..<32) { file in
            let read = try Table(TableFile(file, name: "list.xlsx"), as: [Self.family])
            return (read.rows.flatMap { read.shown($0).map(\.value) } + read.damage.flatMap(\.cells) + read.account.lines).joined(
                separator: "\n")
        }
        expectEqual(vanished, [])
    }

    @Test("An importer that says nothing fails that test") func silent() async {
        await expectEqual(AddedCells.vanished(from: Self.merged, seeds: 0..<8) { _ in "" }.count, 8)
    }
}
