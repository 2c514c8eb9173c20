import Foundation
import Support
import Tables
import Testing

@Suite("Tables of Word") struct WordTests {
    private func table(_ text: String) -> String {
        SampleBook.wordTable(text.components(separatedBy: "\n").map { $0.components(separatedBy: ";") })
    }

    private func paragraph(_ text: String) -> String { SampleBook.wordParagraph(text) }

    private func cell(_ text: String, _ properties: String = "") -> String {
        "<w:tc><w:tcPr>\(properties)</w:tcPr>\(paragraph(text))</w:tc>"
    }

    private func file(_ body: String) throws -> TableFile { try TableFile(SampleBook.docx(body), name: "list.docx") }

    private func cells(_ body: String) throws -> [String] {
        try file(body).grids().flatMap(\.spread.rows).map { $0.cells.joined(separator: "|") }
    }

    private func pupils(_ body: String) throws -> (rows: [String], said: String) {
        let table = try Table(try file(body), as: [ShapesTests.family])
        return (table.rows.map { "\($0["class"]) \($0["name"])" }, table.account.lines.joined(separator: "\n"))
    }

    @Test("Merged cells, skipped columns and a border that was dragged in one row") func merges() throws {
        let grid: String = [1000, 3000, 40, 2000].map { "<w:gridCol w:w='\($0)'/>" }.joined()
        let two = "<w:gridSpan w:val='2'/>"
        let rows: [String] = [
            cell("Класс") + cell("ФИО", two) + cell("Телефон"),
            cell("7Б", "<w:vMerge w:val='restart'/>") + cell("Лосев Ян") + cell("1", two),
            cell("", "<w:vMerge/>") + cell("Котов Лев", two) + cell("2"),
            "<w:trPr><w:gridBefore w:val='1'/></w:trPr>" + cell("Ли Мэй") + cell("3", two),
            cell("Итого", "<w:gridSpan w:val='3'/>") + cell("3"),
            cell("Конец", "<w:hMerge w:val='restart'/>") + cell("", "<w:hMerge/>" + two) + cell(""),
        ]
        let read: [String] = try cells(
            "<w:tbl><w:tblGrid>\(grid)</w:tblGrid><w:tr>\(rows.joined(separator: "</w:tr><w:tr>"))</w:tr></w:tbl>")
        expectEqual(read, ["Класс|ФИО|Телефон", "7Б|Лосев Ян|1", "7Б|Котов Лев|2", "|Ли Мэй|3", "Итого|Итого|3", "Конец|Конец"])
    }

    @Test("Paragraphs, breaks, automatic numbers, tracked changes and tables within a cell") func texts() throws {
        let number = "<w:p><w:pPr><w:numPr><w:numId w:val='4'/></w:numPr></w:pPr></w:p>"
        let broken: String = paragraph("а") + "<w:p><w:r><w:t>б</w:t><w:br/><w:t>в</w:t><w:tab/><w:t>г</w:t></w:r></w:p>"
        let changed: String =
            "<w:p><w:del><w:r><w:delText>было</w:delText><w:br/></w:r></w:del><w:ins><w:r><w:t>стало</w:t></w:r></w:ins>"
            + "<w:moveFrom><w:r><w:t>ушло</w:t></w:r></w:moveFrom><w:r><w:instrText>PAGE</w:instrText></w:r></w:p>"
        let deleted = "<w:tr><w:trPr><w:del/></w:trPr>\(cell("9"))\(cell("удалена"))</w:tr></w:tbl>"
        let body: String =
            SampleBook.wordTable([[number, broken], [number, changed], [number, table("д;е\nж")], [number, ""]])
            .dropLast("</w:tbl>".count) + deleted
        try expectEqual(cells(body), ["1|а\nб\nв г", "2|стало", "3|д е\nж"])
        try expect(file(body).accountOfGrids.lines.joined().contains("tracked changes"))
        try expectEqual(cells(SampleBook.wordTable([[paragraph("Список") + table("а;б\nв;г")]])), ["Список", "а|б", "в|г"])
    }

    @Test("A paragraph names the class of its table, and a table may go on with or without its header") func split() throws {
        let header = "ФИО;Дата рождения\n"
        let body: [String] = [
            paragraph("Список 7 «Б» класса"), table(header + "Лосев Ян;02.03.2013"), "<w:p/>", table("Котов Лев;03.03.2013"),
            paragraph("Продолжение таблицы 1"), table(header + "Ли Мэй;04.03.2013"), paragraph("Всего: 3 человека"),
            paragraph("5А класс"), table(header + "Пробин Ян;05.03.2015"), paragraph("6А класс"),
            table("Мерина Ада;06.03.2014"), paragraph("Директор ______ Зуева"), paragraph("Список висит у входа."),
        ]
        let (rows, said) = try pupils(body.joined())
        expectEqual(rows, ["7Б Лосев Ян", "7Б Котов Лев", "7Б Ли Мэй", "5А Пробин Ян", "6А Мерина Ада"])
        for words in ["It agrees with", "It is a signature", "Text outside the tables (Список висит у входа.)"] {
            #expect(said.contains(words), "\(words) in \(said)")
        }
    }

    @Test("ODT has titles, automatic numbers and merged cells, and leaves out notes") func openDocument() throws {
        func cells(_ data: Data) throws -> [String] {
            try TableFile(data, name: "list.odt").grids().flatMap(\.spread.rows).map { $0.cells.joined(separator: "|") }
        }
        let row: String =
            "<table-cell><list><list-item><p/></list-item></list></table-cell>"
            + "<table-cell><p>а<s/><span>б</span><note><p>сноска</p></note><line-break/>в</p><h>г</h></table-cell>"
        func document(times: Int) -> Data {
            SampleBook.odt("<h>7 класс</h><table><table-row number-rows-repeated='\(times)'>\(row)</table-row></table>")
        }
        try expectEqual(cells(document(times: 2)), ["7 класс", "1|а б\nв\nг", "2|а б\nв\nг"])
        try expectEqual(cells(SampleBook("а;б;в\nг;;д\n;;е", merges: ["A2:B3"]).odt), ["а|б|в", "г|г|д", "г|г|е"])
        #expect(throws: FileRefused.self) { try cells(document(times: .max)) }
    }

    @Test("A merged cell whose text is repeated in its rows has it once") func repeatedText() throws {
        let rows: [String] = [cell("а") + cell("3", "<w:vMerge w:val='restart'/>"), cell("б") + cell("3", "<w:vMerge/>")]
        let sheets: [Sheet] = try file("<w:tbl><w:tr>\(rows[0])</w:tr><w:tr>\(rows[1])</w:tr></w:tbl>").grids()
        expect(sheets.flatMap(\.rows).map(\.cells) == [["а", "3"], ["б"]] && sheets.flatMap(\.merges).count == 1)
    }

    @Test("A document without a table, an old one and one that would unfold are refused with the cause") func refused() {
        func refusal(_ data: Data, _ name: String = "list.docx") -> String {
            do { return "\(try TableFile(data, name: name).form)" } catch { return error.description }
        }
        #expect(refusal(SampleBook.docx(paragraph("Лосев Ян"))).contains("has no table"))
        let old = Data([0xD0, 0xCF, 0x11, 0xE0] + "WordDocument".utf8.flatMap { [$0, 0] })
        #expect(refusal(old, "list.doc").contains("old Word file"))
        let rows = String(repeating: "<w:tr/>", count: 50_001)
        expectEqual(refusal(SampleBook.docx("<w:tbl>\(rows)</w:tbl>")), TableBudget.page.refusal.description)
        let huge = "<w:gridSpan w:val='9223372036854775807'/>"
        expectEqual(refusal(SampleBook.docx("<w:tbl><w:tr>\(cell("а", huge) + cell("б", huge))</w:tr></w:tbl>")), "docx")
    }
}
