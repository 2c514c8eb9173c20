import Foundation
import Kernel
import Tables

/// All tables of marks of a file, with what else stands in it.
struct MarkFile: Sendable {
    /// How many filled cells and tables one file may have. A class has about 15,000 marks in a year.
    static let maximumCells = 30_000
    static let maximumGrids = 200

    let name: String
    private(set) var grids: [MarkGrid] = []
    private(set) var account: CellAccount
    private var cells = 0

    private static let noTable = FileRefused(
        Sentence(
            "No table of marks was found: it has names or subjects in a column, and days or quarters above."
        ))
    private static let tooLarge = FileRefused(
        Sentence(
            "One file may have %@ marks in %@ tables: bring the classes one by one.", "\(maximumCells)",
            "\(maximumGrids)"))

    init(_ file: TableFile, _ subjects: GridSubjects) throws(FileRefused) {
        name = file.name
        account = file.accountOfGrids
        for sheet in try file.grids() { try read(sheet, subjects) }
        guard cells > 0 else { throw Self.noTable }
    }

    private mutating func read(_ sheet: Sheet, _ subjects: GridSubjects) throws(FileRefused) {
        let spread: [Sheet.Row] = sheet.spread.rows
        var headers: [GridHeader] = []
        for index in spread.indices {
            guard let header = GridHeader(at: index, of: sheet, spread: spread, subjects) else { continue }
            // The upper row of a header may look like one itself.
            headers.removeAll { $0.rows.upperBound >= header.rows.lowerBound }
            headers.append(header)
            guard grids.count + headers.count <= Self.maximumGrids else { throw Self.tooLarge }
        }
        guard let first = headers.first else {
            return account.skip(sheet, why: Sentence("It has no table of marks."))
        }
        var titles: [Int] = Array(0..<first.rows.lowerBound)
        // Rows of kinds and weights stand above every header of a sheet if they stand above its first.
        let raised: Int = titles.suffix(2).reversed().prefix { WorkRow(sheet.rows[$0], under: first.columns) != nil }.count
        var closingAbove: Int = 0
        for (place, header) in headers.enumerated() {
            if let guess = header.dayOrder { account.guess(guess) }
            var body: Range<Int> = header.rows.upperBound + 1..<spread.count
            var next: [Int] = []
            if place + 1 < headers.count {
                let all: Range<Int> = body.lowerBound..<headers[place + 1].rows.lowerBound
                let ofNext: Int = all.suffix(raised).reversed()
                    .prefix { WorkRow(sheet.rows[$0], under: headers[place + 1].columns) != nil }.count
                let last: Int? = all.dropLast(ofNext).last { row in header.columns.contains { !sheet.rows[row][$0.index].isEmpty } }
                body = all.lowerBound..<(last.map { $0 + 1 } ?? all.lowerBound)
                next = Array(body.upperBound..<all.upperBound)
            }
            var grid: MarkGrid = grid(header, body, of: sheet, spread: spread, subjects)
            guard cells <= Self.maximumCells else { throw Self.tooLarge }
            for index in titles.suffix(raised) where readWorks(sheet.rows[index], into: &grid) {
                titles.removeAll { $0 == index }
            }
            for row in sheet.rows[header.rows].dropLast().reversed() {
                let corner: [String] = row.cells.prefix(header.columns[0].index).filter {
                    !$0.isEmpty && GridHeader.Label($0) == nil
                }
                // The upper row of a header may begin with the table's title.
                guard !corner.isEmpty else { continue }
                grid.titles.append((row.number, String(corner.joined(separator: " ").prefix(300))))
            }
            // The last rows of the table above may have no marks; they are no titles.
            let names: Set<String> = Set(grid.rows.flatMap { [$0.pupil, $0.subject] }).subtracting([""])
            for index in titles.reversed() where !sheet.rows[index].cells.contains(where: names.contains) {
                let row: Sheet.Row = sheet.rows[index]
                let text: String = row.cells.filter { !$0.isEmpty }.map { $0.prefix(300) }.joined(separator: " ")
                if grid.titles.count < 20, !text.isEmpty {
                    grid.titles.append((row.number, String(text.prefix(300))))
                } else {
                    account.skip(row: row.number, of: sheet.name, cells: row.cells, why: Self.above)
                }
            }
            // A total directly below a table is that table's, although it has no marks.
            let closing: [Int] = next.prefix { StatedTotal(sheet.rows[$0].cells) != nil }
            compareHeadcounts(in: (titles.dropFirst(closingAbove) + Array(body) + closing).map { sheet.rows[$0] }, with: grid)
            closingAbove = closing.count
            grids.append(grid)
            titles = next
        }
        for (row, why) in sheet.damage { account.skip(row: row, of: sheet.name, cells: ["…"], why: why) }
        if sheet.rows.contains(where: \.isHidden) || !sheet.hiddenColumns.isEmpty {
            account.guess(Sentence("The sheet «%@» has hidden rows or columns. They are read too.", sheet.name))
        }
    }

    /// Notes where a title or a total names another number of pupils than the table has.
    private mutating func compareHeadcounts(in rows: [Sheet.Row], with grid: MarkGrid) {
        guard grid.hasPupils else { return }
        let own: Set<Int> = Set(grid.rows.map(\.number))
        // A pupil has a row for each subject, and namesakes have a row each.
        let count: Int = grid.side == .both ? Set(grid.rows.map(\.pupil)).count : grid.rows.count
        for row in rows where !own.contains(row.number) {
            guard let stated = StatedTotal.headcount(in: row.cells) else { continue }
            account.compareTotal(row: row.number, of: grid.sheet, stated: stated, read: Decimal(count))
        }
    }

    static let above = Sentence("It stands above the names of the columns.")

    /// Returns the columns of names. Without a title, that is the one with the most letters.
    private static func sides(
        of header: GridHeader, _ rows: ArraySlice<Sheet.Row>, _ subjects: GridSubjects
    ) -> (pupil: [Int], subject: Int?) {
        let pupil: [Int] = header.labels.filter { $0.value == .pupil }.keys.sorted()
        let subject: Int? = header.labels.filter { $0.value == .subject }.keys.min()
        guard pupil.isEmpty, subject == nil else { return (pupil, subject) }
        func letters(_ column: Int) -> Int { rows.prefix(40).reduce(0) { $0 + $1[column].count(where: \.isLetter) } }
        let column: Int = (0..<(header.columns.first?.index ?? 1)).max { letters($0) < letters($1) } ?? 0
        return rows.prefix(40).contains { subjects.named($0[column]) != nil } ? ([], column) : ([column], nil)
    }

    private mutating func grid(
        _ header: GridHeader, _ body: Range<Int>, of sheet: Sheet, spread: [Sheet.Row], _ subjects: GridSubjects
    ) -> MarkGrid {
        let sides: (pupil: [Int], subject: Int?) = Self.sides(of: header, spread[body], subjects)
        let ofClass: Int? = header.labels.filter { $0.value == .schoolClass }.keys.min()
        var grid = MarkGrid(
            sheet: sheet.name, columns: header.columns,
            side: sides.pupil.isEmpty ? .subjects : sides.subject == nil ? .pupils : .both)
        var taken: [Sheet.Row] = []
        let listed: [Int] = grid.hasPupils ? body.filter { !sheet.rows[$0].isEmpty && SideRow(sheet.rows[$0].cells) == nil } : []
        let closing: Set<Int> = ClosingRows.find(among: listed, of: spread, merges: [:], content: .people)
        for index in body where !sheet.rows[index].isEmpty {
            let own: Sheet.Row = sheet.rows[index]
            // A kind or a weight may be merged over several days, and a title down over its row.
            let start: Int = header.columns[0].index
            let widened: [String] = spread[index].cells.enumerated().map { column, cell in
                column < start || cell == spread[header.rows.upperBound][column] ? own[column] : cell
            }
            if readWorks(Sheet.Row(number: own.number, cells: widened), into: &grid) { continue }
            func text(_ column: Int?) -> String { String(column.map { spread[index][$0].prefix(200) } ?? "") }
            var names: [String] = []
            for name in sides.pupil.map(text) where !name.isEmpty && !names.contains(name) { names.append(name) }
            let row = MarkGrid.Row(
                number: own.number, pupil: names.joined(separator: " "), subject: text(sides.subject),
                schoolClass: text(ofClass),
                cells: header.columns.enumerated().compactMap { place, column in
                    GridCell.isBlank(own[column.index]) ? nil : (place, own[column.index])
                })
            let name: String = grid.hasPupils ? row.pupil : row.subject
            if let why = Self.whyNoMarks(own, named: name) ?? (closing.contains(index) ? ClosingRows.why : nil) {
                account.skip(row: own.number, of: sheet.name, cells: own.cells, why: why)
                continue
            }
            grid.rows.append(row)
            taken.append(own)
            cells += row.cells.count
            if cells > Self.maximumCells { return grid }
        }
        let ordinals: [Int] = header.labels.filter { $0.value == .ordinal }.map(\.key)
        let used: Set<Int> = Set(
            header.columns.map(\.index) + sides.pupil + ordinals + [sides.subject ?? -1, ofClass ?? -1])
        let width: Int = (taken + sheet.rows[header.rows]).map(\.cells.count).max() ?? 0
        var rest = CellAccount()
        for column in 0..<width where !used.contains(column) {
            let title: String = header.rows.reversed().map { spread[$0][column] }.first { !$0.isEmpty } ?? ""
            rest.skip(
                column: title, at: column, values: taken.map { $0[column] },
                why: Sentence("Its title is neither a day with its month nor a period."))
        }
        account.add(rest)
        return grid
    }

    /// Gives the table's columns the kinds or weights of a row; false where it is no such row.
    private mutating func readWorks(_ row: Sheet.Row, into grid: inout MarkGrid) -> Bool {
        guard let works = WorkRow(row, under: grid.columns) else { return false }
        works.apply(to: &grid.columns)
        let why = Sentence("It is no kind of work and no weight from 0 to 10.")
        account.skip(row: row.number, of: grid.sheet, cells: works.unread, why: why)
        return true
    }

    /// Returns why a row below a header is no pupil's and no subject's; nil for one that is.
    private static func whyNoMarks(_ row: Sheet.Row, named name: String) -> Sentence? {
        if let side = SideRow(row.cells) { return side.why }
        let summary: String = name.isEmpty ? row.cells.first { !$0.isEmpty } ?? "" : name
        // «Средняков» and «Датаев» are pupils.
        let isName: Bool = summary.split(separator: " ").dropFirst().first?.first?.isUppercase == true
        if Totals.isLabel(summary) || GridHeader.isSummary(summary) && !isName { return Sentence("It is a total.") }
        return name.isEmpty || GridHeader.Label(name) != nil && !isName
            ? Sentence("It names no pupil or subject.") : nil
    }
}
