import Directory
import Foundation
import HTTPTypes
import Kernel
import Spreadsheet
import Support
import Tables
import Testing

@testable import Paper
@testable import Web

@Suite("Paper") struct PaperTests {
    static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    let visit: Visit
    let head = Paper.Signature("Директор", name: "Соколова М. И.")

    init() throws {
        var catalogue = Catalogue()
        try catalogue.add(Self.root.appending(path: "Shared/Web/Views/ru.po").path)
        visit = Visit(
            viewer: Viewer(personID: UUID(), sessionID: UUID(), rightsNumber: 1, name: ""), isSignedIn: true, sections: [], closed: [],
            schools: [], language: .russian, now: Date(timeIntervalSince1970: 1_796_800_000), zone: .moscow, method: .get, path: "/",
            head: [:], subject: .oneself, wantsJSON: false, address: "", device: nil, parameters: [:], queryItems: Form(encoded: ""),
            body: Data(), catalogue: catalogue)
    }

    func paper(_ parts: [Paper.Part], binding: Paper.Binding = .loose) -> Paper {
        Paper(title: "Ведомость", school: "Школа № 12", period: "2 четверть 2026/2027", asOf: visit.today, binding: binding, parts: parts)
    }

    @Test("Every sheet has school, period, day, number and signature, and every cell of any table stands once within the margins")
    func nothingIsLost() async throws {
        var random = SeededGenerator(seed: 41)
        for _ in 0..<6 {
            let columns =
                [TableColumn("Ученик")]
                + (0..<1 + random.below(50)).map {
                    TableColumn("Предмет \($0)", random.chance(10) ? .text : .mark, group: "Группа \($0 / 4)", isTurned: random.chance(70))
                }
            var written: [String] = []
            let rows = (0..<1 + random.below(70)).map { row in
                let cells = columns.dropFirst().map { column in
                    let count = column.kind == .text ? (random.chance(2) ? 200 : random.below(4)) : random.below(2)
                    let words = (0..<count).map { "ж\(written.count + $0)" }
                    written += words
                    return TableCell.text(words.joined(separator: " "))
                }
                return TableRow([.text("Фамилия\(row) Имя")] + cells)
            }
            let isWide = random.chance(50)
            let part = Paper.Part(
                "7Б", orientation: isWide ? .landscape : .portrait, blocks: [.table(.init(columns: columns, rows: rows))],
                signatures: [head])
            let pdf = try await paper([part]).bytes(.pdf, visit)

            let words = try await PrintedText.words(of: pdf).joined()
            expectEqual(words.map(\.text).filter { $0.hasPrefix("ж") }.sorted(), written.sorted())
            expect(words.allSatisfy { $0.left > 40 && $0.right < (isWide ? 802 : 555) && $0.bottom < (isWide ? 580 : 826) })
            let pages = try await PrintedText.pages(of: pdf)
            for (place, page) in pages.enumerated() {
                let wanted = [
                    "Школа № 12", "7Б", "2026/2027", "09.12.2026", "Соколова М. И.", "Ученик", "Страница \(place + 1) из \(pages.count)",
                ]
                expectEqual(wanted.filter { !page.contains($0) }, [])
            }
        }
    }

    @Test("Forms stand two to a sheet, each within its half; one that is too long takes a sheet and loses nothing")
    func halves() async throws {
        let lengths: [Int] = [3, 17, 3, 30, 3]
        let parts: [Paper.Part] = lengths.enumerated().map { number, lines in
            Paper.Part("7Б", blocks: Array(repeating: .text("ж\(number)"), count: lines), signatures: [head])
        }
        let pages = try await PrintedText.words(of: paper(parts, binding: .halves).bytes(.pdf, visit))
        expectEqual(pages.map { $0.count { $0.text.hasPrefix("ж") } }, [20, 3, 30, 3])
        #expect(pages[0].filter { $0.text.hasPrefix("ж") }.allSatisfy { ($0.bottom > 421) == ($0.text == "ж1") })
        expectEqual(pages[0].count { $0.text == "Соколова" }, 2)
    }

    @Test("AR-3, AR-6: a spread has one number and begins on an even sheet; the contents lead to it; the last sheet counts all")
    func book() async throws {
        let parts: [Paper.Part] = [
            .init("Сведения", entry: "Сведения", blocks: []), .init("Пропуски", blocks: []),
            .init("Алгебра", entry: "Алгебра", side: .left, blocks: []),
            .init("Темы", side: .right, blocks: []), .init("Химия", entry: "Химия", side: .left, blocks: []),
            .init("Темы", side: .right, blocks: []),
        ]
        let pages = try await PrintedText.pages(of: paper(parts, binding: .book(certifiedBy: head)).bytes(.pdf, visit))
        expectEqual(pages.map { $0.firstMatch(of: /Страница (\d+)/).flatMap { Int($0.1) } }, [nil, 2, 3, 4, 5, 6, 6, 7, 7, 8])
        #expect(pages[0].contains(paper([]).title) && pages[0].contains(paper([]).school))
        expectEqual(pages[1].matches(of: /(Сведения|Алгебра|Химия) +(\d+)/).map { Int($0.2) }, [3, 6, 7])
        #expect(pages[4].contains("оставлен пустым") && pages[5].contains("Алгебра"))
        expect(pages[9].contains(/сторон: 10.*листов: 5/) && pages[9].contains("М. П.") && pages[9].contains("Соколова"))
    }

    @Test("The rows of one pupil stand on one sheet", arguments: [3, 5, 7])
    func pupilOnOneSheet(rowsOfPupil: Int) async throws {
        let rows = (1...40).flatMap { pupil in
            (0..<rowsOfPupil).map { TableRow([$0 == 0 ? .number(pupil) : .empty, .text("Ученик\(pupil)")]) }
        }
        let table = DataTable(columns: [.init("№", .figure), .init("Кто")], rows: rows)
        let pages = try await PrintedText.pages(of: paper([.init(blocks: [.table(table)])]).bytes(.pdf, visit))
        let counts = pages.map { $0.matches(of: /Ученик\d+/).count }
        let rests = Set(counts.map { $0 % rowsOfPupil })
        expect(counts.count > 1 && counts.reduce(0, +) == rows.count && rests == [0], "\(counts)")
    }

    @Test("A class of 30 stays on one landscape sheet")
    func classOnOneSheet() async throws {
        let table = DataTable(columns: [.init("Ученик")], rows: (1...30).map { .init([.number($0)]) })
        let pdf = try await paper([.init("7Б", orientation: .landscape, blocks: [.table(table)], signatures: [head])]).bytes(.pdf, visit)
        try await expectEqual(PrintedText.pages(of: pdf).count, 1)
    }

    @Test("Any text is printed as text, and none ends the process")
    func oddText() async throws {
        let odd = [
            "", "\0", "a\0b", "\n\n", "\r\n\t", "\u{FFFE}\u{2028}", "שלום 👩‍👩‍👧", "<b>&amp;</b>", String(repeating: "я", count: 3000), "'/'",
        ]
        let parts = odd.map { text in
            let table = DataTable(
                columns: [.init(text, group: text), .init(text, .mark, isTurned: true)],
                rows: [.init([.text(text)], .heading), .init([]), .init([.text(text), .hundredths(.min), .number(1)], .total)],
                repeatedColumns: 9)
            return Paper.Part(text, entry: text, blocks: [.heading(text), .table(table)], signatures: [.init(text, name: text)])
        }
        let book = paper(
            parts + [.init(blocks: [.table(.init(columns: [], rows: [.init([], .heading)]))])], binding: .book(certifiedBy: head))
        try await expect(PrintedText.pages(of: book.bytes(.pdf, visit)).joined().contains("<b>&amp;</b>"))
        try await expectEqual(TableFile.read(book.bytes(.xlsx, visit), name: "odd.xlsx").grids().count, parts.count + 1)
    }

    @Test("Sums have their kopecks on paper, and the XLSX has the same table with its signatures")
    func values() async throws {
        let table = DataTable(
            columns: [.init("Кто"), .init("Сумма", .figure, group: "Бюджет"), .init("Балл", .figure)],
            rows: [.init([.text("=1+1"), .money(Money(kopecks: 82_000)), .hundredths(405)])])
        let made = paper([.init(blocks: [.fact("Дней", .number(17)), .table(table)], signatures: [head])])
        let page = try #require(try await PrintedText.pages(of: made.bytes(.pdf, visit)).first)
        #expect(page.contains(/=1\+1 +820,00 +4,05/) && page.contains("Дней: 17"))
        let cells = try await cells(ofXLSX: made.bytes(.xlsx, visit))
        let wanted = [
            "A2 Школа", "A3 Период", "A4 По состоянию на", "A5 Дней", "C5 17", "A7 Кто", "B7 Бюджет: Сумма", "C7 Балл",
            "A8 =1+1", "B8 820", "C8 4.05", "A10 Директор",
        ]
        expectEqual(wanted.filter { cell in !cells.contains { $0.hasPrefix(cell + "|") } }, [], "\(cells)")
    }

    @Test("In the XLSX every cell of a table has borders, «н/а» is aligned as marks are, and totals are bold")
    func bordersAndAlignment() async throws {
        let table = DataTable(
            columns: [.init("Ученик"), .init("Алгебра", .mark), .init("Пропуски", .figure)],
            rows: [
                TableRow([.text("Агеев"), .number(5), TableCell.number(2).onPage(address: "/missed", text: "два")]),
                TableRow([.text("Белова"), .text("н/а")]), TableRow([.text("Всего"), .empty, .number(2)], .total),
            ])
        let cells = try await cells(ofXLSX: Spreadsheet(name: "7Б", heading: "Ведомость", table: table).xlsx())
        let wanted = [
            "A1 Ведомость|bold",
            "A3 Ученик|left framed bold", "B3 Алгебра|center framed bold", "C3 Пропуски|right framed bold",
            "A4 Агеев|left framed", "B4 5|center framed", "C4 2|right framed",
            "A5 Белова|left framed", "B5 н/а|center framed", "C5 |right framed",
            "A6 Всего|left framed bold", "B6 |center framed bold", "C6 2|right framed bold",
        ]
        expectEqual(cells, wanted)
    }

    @Test("A form's cells stand in their places, and its table has borders") func form() async throws {
        let placed: [Spreadsheet.Cell] = [
            .init("A1", .text("Школа")), .init("A3", .text("Блюдо")), .init("B4", .number(71.09, decimals: 2)),
        ]
        let form = Spreadsheet(name: "1", cells: placed, widths: [12, 8], tableFrom: "A3")
        let cells = try await cells(ofXLSX: form.xlsx())
        expectEqual(cells, ["A1 Школа|", "A3 Блюдо|framed", "B3 |framed", "A4 |framed", "B4 71.09|framed"])
    }

    /// Returns place, value and look of each cell that has a value or borders, as an independent reader finds them.
    private func cells(ofXLSX bytes: Data) async throws -> [String] {
        let reader = """
            import sys, openpyxl
            for row in openpyxl.load_workbook(sys.argv[1]).active.iter_rows():
                for cell in row:
                    sides = [cell.border.left, cell.border.right, cell.border.top, cell.border.bottom]
                    framed = all(side and side.style for side in sides)
                    look = [cell.alignment.horizontal, framed and 'framed', cell.font.b and 'bold']
                    if cell.value is not None or framed:
                        value = '' if cell.value is None else cell.value
                        print(f"{cell.coordinate} {value}|{' '.join(filter(None, look))}")
            """
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
        try bytes.write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        let said = try await ChildProcess.run(try TestServers.python, ["-X", "utf8", "-c", reader, file.path])
        return said.split(separator: "\n").map(String.init)
    }

    @Test("Its texts are translated")
    func translated() throws {
        try expectEqual(CatalogueCheck.missing(in: Self.root.appending(path: "Shared/Paper").path), [])
    }
}
