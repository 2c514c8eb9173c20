import Foundation
import Kernel
import Support
import Tables
import Testing

@Suite("A value is what the spreadsheet shows") struct CellsTests {
    private func cells(_ file: Data) throws -> [[String]] {
        try TableFile(file, name: "list.xls").grids().flatMap(\.spread.rows).map(\.cells)
    }

    @Test("Numbers by their format, in a workbook that counts from 1904") func formats() throws {
        let shown = [
            ("0.00", "16.1333333", "16.13"), ("0.00", "1.005", "1.01"), ("0%", "0.25", "25%"), ("0.0%", "0.1234", "12.3%"),
            ("h:mm", "0.354166666667", "08:30"), ("dd.mm.yyyy", "39946", "2013-05-14"), ("# ?/?", "1.75", "1 3/4"),
            ("000-000", "1234", "001234"), ("#,##0.00\\ \"₽\"", "1250", "1250"), ("General", "0.125", "0.125"),
        ]
        var book = SampleBook(shown.enumerated().map { "<c s=\"\($0 + 1)\"><v>\($1.1)</v></c>" }.joined(separator: ";"))
        (book.formats, book.startsIn1904) = (shown.map(\.0), true)
        try expectEqual(cells(book.xlsx), [shown.map(\.2)])
    }

    @Test("Escapes and phonetic runs are no text; errors and formulas without a value refuse their row") func texts() throws {
        let book = SampleBook(
            """
            Блюдо;Цена
            Суп_x000D_;<c t="str"><f>""</f><v></v></c>
            <c t="inlineStr"><is><t>Чай_x005F_x0041_</t><rPh><t>XX</t></rPh></is></c>
            Сок;<c t="e"><v>#N/A</v></c>
            Щи;<c><f>1+1</f><v/></c>
            """)
        let backslashes = SampleBook.zip(book.parts.map { ($0.name.replacing("/", with: "\\"), $0.text) })
        for file in [book.xlsx, backslashes] {
            let table = try Table(TableFile(file, name: ""), as: [ShapesTests.menu])
            expectEqual(table.rows.map { $0["dish"] }, ["Суп", "Чай_x0041_"])
            expectEqual(table.damage.map { $0.reason.prefix(22) }, ["A cell shows the error", "A formula has no value"])
        }
    }

    @Test("Rows with struck-through text are read and named, unless their sheet is not read") func struck() throws {
        let cell = "<c s=\"1\" t=\"str\"><v>Щи</v></c>"
        let run = "<r><rPr><strike/></rPr><t>Сок</t></r>"
        let rows = ["Блюдо;Цена", "Суп;<c s=\"1\"/>", cell, "<c t=\"s\"><v>1</v></c>", "<c t=\"inlineStr\"><is>\(run)</is></c>", "Чай"]
        let book = SampleBook([.init("Обед", rows.joined(separator: "\n")), .init("Архив", cell)])
        let styles = """
            <styleSheet><fonts><font><strike val="0"/></font><font><strike/></font></fonts>
            <cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs></styleSheet>
            """
        let own = [(name: "xl/styles.xml", text: styles), (name: "xl/sharedStrings.xml", text: "<sst><si/><si>\(run)</si></sst>")]
        let file = try TableFile(SampleBook.zip(book.parts.filter { $0.name != "xl/styles.xml" } + own), name: "")
        let table = try Table(file, as: [ShapesTests.menu])
        expectEqual(table.rows.map { $0["dish"] }, ["Суп", "Щи", "Сок", "Сок", "Чай"])
        expectEqual(table.notes.map(\.values), [["Обед", "3, 4, 5"]])
        expectEqual(file.accountOfGrids.guesses.map(\.values), [["Обед", "3, 4, 5"], ["Архив", "1"]])
    }

    @Test("An inline string is read once, wherever a cached value stands beside it") func inlineAndCached() throws {
        let inline = "<is><r><t>Про</t></r><r><t>бина</t></r></is>"
        let cells: [String] = [
            "<c t='inlineStr'><v>Пробина</v>\(inline)</c>", "<c t='inlineStr'>\(inline)<v>Пробина</v></c>",
            "<c t='s'><v>0</v>\(inline)</c>", "<c t='inlineStr'><v>Пробина</v><is><t/></is></c>",
            "<c t='str'><v>Пробина</v><v>Пробина</v></c>",
        ]
        let read: [Sheet] = try TableFile(SampleBook(cells.joined(separator: ";")).xlsx, name: "list.xlsx").grids()
        expectEqual(read.first?.rows.first?.cells, Array(repeating: "Пробина", count: 5))
    }

    @Test("The same in ODS, with its hidden sheets and merged cells") func ods() throws {
        let content = """
            <document><style name="h"><table-properties display="false"/></style>
            <table name="a" style-name="h"><table-row><table-cell><p>скрыто</p></table-cell></table-row></table>
            <table name="b"><table-row><table-cell number-columns-spanned="2"><p>a</p><p>b</p></table-cell><covered-table-cell/>
            <table-cell value-type="percentage" value="0.25"><p>25 %</p></table-cell>
            <table-cell value-type="currency" value="1016.1333"><p>1 016,13 ₽</p></table-cell>
            <table-cell value-type="float" value="1250"><p>1,250</p></table-cell>
            <table-cell value-type="time" time-value="PT13H30M00S"><p>1:30 PM</p></table-cell>
            <table-cell formula="of:=1/0" value-type="string"><p>#ДЕЛ/0!</p></table-cell><table-cell formula="of:=1"/>
            </table-row></table></document>
            """
        let row = try #require(try cells(SampleBook.zip([("content.xml", content)])).first)
        expectEqual(row.prefix(6), ["a\nb", "a\nb", "25%", "1016.13", "1250", "13:30"])
        expectEqual(row.map { Sheet.fault(of: $0) != nil }.suffix(3), [false, true, true])
    }

    @Test("HTML and SpreadsheetML are read under any name", arguments: [String.Encoding.utf16, .windowsCP1251])
    func markup(_ encoding: String.Encoding) throws {
        let html = "<html><style>td {}</style><table><tr><td rowspan=2>7Б<td colspan=2>Ли&nbsp;Мэй<tr><td>один<br>два<td>&lt;3</table>"
        let xml = """
            <?xml version="1.0" encoding="windows-1251"?><Workbook><Worksheet ss:Name="1"><Table><Row>
            <Cell ss:MergeDown="1"><Data>7Б</Data></Cell><Cell ss:MergeAcross="1"><Data>Ли Мэй</Data><Comment><Data>нет</Data></Comment></Cell></Row>
            <Row><Cell ss:Index="2"><Data>один&#10;два</Data></Cell><Cell><Data>&lt;3</Data></Cell></Row></Table></Worksheet></Workbook>
            """
        for text in [html, xml] {
            try expectEqual(cells(try #require(text.data(using: encoding))), [["7Б", "Ли Мэй", "Ли Мэй"], ["7Б", "один\nдва", "<3"]])
        }
    }

    @Test("A workbook with a password says so") func password() {
        let locked = Data([0xD0, 0xCF, 0x11, 0xE0] + "EncryptedPackage".utf8.flatMap { [$0, 0] })
        for file in [locked, SampleBook.zip([("content.xml", "?"), ("META-INF/manifest.xml", "<m><encryption-data/></m>")])] {
            expectEqual(#expect(throws: FileRefused.self) { try cells(file) }?.description.hasPrefix("The file has a password"), true)
        }
    }

    @Test("A stray quotation mark is named and joins no rows", arguments: ["\"Лес\" и степь", "Лес\""])
    func quote(last: String) throws {
        let table = try Table(TableFile(text: "Блюдо;Цена\n\"Суп;1\nЧай;2\n\(last);3\n\"в две\nстроки\";4\n"), as: [ShapesTests.menu])
        expect(table.damage.map(\.line) == [2] && table.rows.map { $0["dish"] } == ["Чай", last, "в две строки"])
    }

    @Test("A huge merged range costs nothing; an endless stream and a large file are refused unread") func limits() throws {
        try expectEqual(cells(SampleBook("a\n;b", merges: ["A1:XFD1048576"]).xlsx), [["a", "a"], ["a", "b"]])
        #expect(throws: TableLimits.tooLarge) { try TableFile.bytes(atPath: "/dev/zero") }
        let path = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try Data().write(to: path)
        defer { try? FileManager.default.removeItem(at: path) }
        try FileHandle(forWritingTo: path).truncate(atOffset: 300 << 20)
        #expect(throws: TableLimits.tooLarge) { try NamedRows(contentsOfFile: path.path, as: ShapesTests.menu).rows.count }
    }

    @Test("A command's file that is missing, a folder or forbidden is named with the cause") func unreadable() throws {
        let folder: URL = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(at: folder) }
        let locked: String = folder.path + "/locked.csv"
        #expect(FileManager.default.createFile(atPath: locked, contents: Data("a;b".utf8), attributes: [.posixPermissions: 0]))
        var causes: [String: String] = [folder.path + "/none.csv": "there is no such file", folder.path: "this is a folder, not a file"]
        // Root reads a file whatever its mode.
        if geteuid() != 0 { causes[locked] = "this user has no permission to read the file" }
        for (path, cause) in causes {
            let error: FileUnreadable? = #expect(throws: FileUnreadable.self) { try TableFile.bytes(atPath: path) }
            expectEqual(error?.description, "\(path): \(cause)")
        }
    }
}
