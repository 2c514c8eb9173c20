import Foundation
import Kernel
import Tables

/// A lesson plan parsed from a file or a pasted table (KT-1), with a record of what was skipped or guessed.
struct PlanFile: Sendable {
    var lines: [PlanLine] = []
    var account = CellAccount()
    /// The first head as one row and some rows below it, for the question about columns; empty without a head.
    var beginning: [Sheet.Row] = []
    var chosen: PlanColumns.Chosen = [:]

    private static let maximumRows = 3000
    /// The maximum number of characters read from a cell.
    private static let longestCell = 2000

    static let tooLong = FileRefused(Sentence("A plan may have %@ lessons. Bring one subject of one year.", "\(LessonPlan.longest)"))
    static let noHead = FileRefused(Sentence("No column is called «Тема». Bring the table with its head."))

    /// Reads on a background thread.
    ///
    /// - Parameters:
    ///   - name: of the file; nil for a pasted text.
    ///   - grade: chooses among the sheets of a workbook.
    static func read(_ content: Data, name: String?, grade: Int, chosen: PlanColumns.Chosen) async throws -> PlanFile {
        try await BackgroundThread.run { try PlanFile(content, name: name, grade: grade, chosen: chosen) }
    }

    /// Returns the only filled sheet of a file if it has one column, which may be topics without a head.
    static func onlyColumn(of file: TableFile) throws(FileRefused) -> Sheet? {
        let sheets = try file.grids().filter { !$0.rows.isEmpty }
        let isNarrow = sheets.count == 1 && sheets[0].rows.allSatisfy { $0.cells.dropFirst().allSatisfy(\.isEmpty) }
        return isNarrow ? sheets[0] : nil
    }
}

extension PlanFile {
    init(_ content: Data, name: String?, grade: Int, chosen: PlanColumns.Chosen = [:]) throws(FileRefused) {
        self.chosen = chosen
        if let name, [".doc", ".docx", ".odt", ".rtf"].contains(where: name.lowercased().hasSuffix) {
            throw FileRefused(Sentence("This is a text document: open it, copy its table and paste it into the field above."))
        }
        let file = try TableFile(content, name: name ?? "")
        account = file.accountOfGrids
        if let text = file.plainText, !text.lowercased().hasPrefix("sep=") {
            try read(text, isPasted: name == nil)
        } else {
            try read(file.grids(), grade: grade)
        }
        guard !lines.isEmpty else { throw FileRefused(Sentence("There is no topic below the head of the table.")) }
    }

    /// Reads a file of one column, of which its author has said that it holds topics.
    init(topics file: TableFile) throws(FileRefused) {
        account = file.accountOfGrids
        guard let sheet = try Self.onlyColumn(of: file) else { throw Self.noHead }
        try read(topics: sheet)
        guard !lines.isEmpty else { throw Self.noHead }
    }

    /// Parses text as a table, with the separator that gives the header the most known columns.
    /// Counting separators would not work: topics are full of commas.
    private mutating func read(_ text: String, isPasted: Bool) throws(FileRefused) {
        var best: (sheet: Sheet, known: Int, notes: CellAccount)?
        var bare: Sheet?
        for separator in ["\t", ";", ",", "|"] where separator == "\t" || text.contains(separator) {
            guard let grid = try TableFile(text: "sep=\(separator)\n\(text)").grids().first else { continue }
            let lines = try Self.bounded(grid.rows).map { Sheet.Row(number: $0.number - 1, cells: $0.cells) }
            let word = separator == "\t" ? WordRows(lines) : nil
            let sheet = Sheet(name: "", rows: word?.rows ?? lines, damage: grid.damage.map { ($0.row - 1, $0.why) })
            if word != nil { bare = sheet }
            let known = PlanTable.head(of: sheet, chosen: chosen)?.roles.count { $0 != nil }
            guard let known, known > best?.known ?? 0 else { continue }
            best = (sheet, known, word?.account ?? CellAccount())
        }
        if let best {
            account.add(best.notes)
            return try read(best.sheet, name: "", columns: nil)
        }
        guard isPasted, let bare, bare.rows.allSatisfy({ $0.cells.count == 1 }), !bare.rows.allSatisfy({ $0[0].contains(";") }) else {
            throw Self.noHead
        }
        try read(topics: bare)
    }

    private mutating func read(topics sheet: Sheet) throws(FileRefused) {
        account.guess(Sentence("There is no head: each line is taken as the topic of one lesson."))
        try read(sheet, name: "", columns: .bare)
    }

    /// Reads the plan from a workbook: all sheets named after terms, else the grade's sheet, else the first plan.
    private mutating func read(_ sheets: [Sheet], grade: Int) throws(FileRefused) {
        let plans = sheets.indices.filter { PlanTable.head(of: sheets[$0], chosen: chosen) != nil }
        guard let first = plans.first else { throw Self.noHead }
        let ofPeriods = plans.filter { PlanWords.namesPeriod(sheets[$0].name) }
        let ofGrade = plans.first { index in
            let name = sheets[index].name
            return !name.folded.hasPrefix("лист") && !name.folded.hasPrefix("sheet") && name.split { !$0.isNumber }.contains("\(grade)")
        }
        let taken = ofPeriods.count > 1 ? ofPeriods : [ofGrade ?? first]
        for (index, sheet) in sheets.enumerated() {
            if taken.contains(index) {
                try read(sheet, name: sheets.count > 1 ? sheet.name : "", columns: nil)
            } else {
                account.skip(sheet, why: Sentence("Another sheet is read as the plan."))
            }
        }
    }

    private mutating func read(_ sheet: Sheet, name: String, columns: PlanColumns?) throws(FileRefused) {
        if let damage = sheet.damage.first {
            throw FileRefused(Sentence("Row %@ cannot be read: a quotation mark is opened there and not closed.", "\(damage.row)"))
        }
        var table = PlanTable(name: name, into: self)
        try table.read(Self.bounded(sheet.rows), merges: sheet.mergesByRow, columns: columns)
        self = table.file
    }

    /// The rows without control characters, and with cells of a bounded length.
    static func bounded(_ rows: some Collection<Sheet.Row>) throws(FileRefused) -> [Sheet.Row] {
        guard rows.count <= maximumRows, rows.reduce(0, { $0 + $1.cells.count }) <= maximumRows * 30 else { throw tooLong }
        return rows.map { row in
            let cells = row.cells.map { cell in
                let kept = cell.unicodeScalars.prefix(longestCell).filter {
                    $0.properties.isWhitespace || ![.control, .format].contains($0.properties.generalCategory)
                }
                return String(String.UnicodeScalarView(kept)).precomposedStringWithCanonicalMapping
            }
            return Sheet.Row(number: row.number, cells: cells, isHidden: row.isHidden)
        }
    }
}
