import Foundation
import Kernel
import Lists
import Postgres
import Support
import Tables
import Testing

@Suite("A table of a school's export") struct ExportTableTests {
    @Test("EX-3: in the workbook, numbers of cards and telephones are text and come back as they were")
    func workbook() throws {
        let row: [String] = ["0001234567", "72057594037927935", "12E345", "123,04567", "+375291234567"]
        let columns: [String] = ["Нули", "Длинный", "Буква", "Запятая", "Телефон"]
        let file: (name: String, content: Data) = try ExportTable("cards", columns: columns, rows: [row]).xlsx()
        let read: [[String]]? = try TableFile(file.content, name: file.name).grids().first?.rows.map(\.cells)
        expectEqual(read, [columns, row])
        let sheet: Data = try #require(try Archive(file.content)?.content(of: "xl/worksheets/sheet1.xml"))
        expectEqual(String(decoding: sheet, as: UTF8.self).ranges(of: "t=\"s\"").count, 10)
    }

    @Test("EX-3: a statement's values are written as a Russian school reads them", .database([ListTables.migrations]))
    func columns() async throws {
        let columns: [ExportTable.Column] = [
            .money("Сумма", "kopecks"), .day("День", "day"), .flag("Долг", "kopecks < 0"),
            .moment("Когда", "'2026-11-20 22:30Z'::timestamptz", in: .moscow),
            .text("Способ", "way", words: ["bank": "банк"]),
        ]
        let source: SQL =
            "(values (-5::bigint, null::date, 'bank'), (120000, '2026-09-01', 'x')) as t (kopecks, day, way)"
        let table: ExportTable = try await TestDatabase.current.database.read {
            try ExportTable("sums", about: "", columns, from: source, in: $0)
        }
        let expected: [[String]] = [
            ["-0,05", "", "да", "2026-11-21 01:30", "банк"], ["1200,00", "2026-09-01", "", "2026-11-21 01:30", "x"],
        ]
        expectEqual(table.rows, expected)
    }
}
