import Foundation
import Kernel
import Lists
import Tables

/// A lesson plan parsed from a file or a pasted table (KT-1), with a record of what was skipped or guessed.
struct PlanFile: Sendable {
    var lines: [PlanLine] = []
    var account = CellAccount()
    /// The first head as one row and some rows below it, for the question about columns; empty without a head.
    var beginning: [Sheet.Row] = []
    var chosen: PlanColumns.Chosen = [:]
    var totals = PlanTotals()
    /// Which topics are taken as the sum of the rows under them.
    private(set) var sums: PlanSums = .marked
    /// How many lessons stand under such topics.
    var summedLessons: Int = 0
    /// The topics that may be such sums and were read as lessons.
    var possibleSums: [PossibleSum] = []
    /// The rows that are sums by an answer or a proposal.
    private(set) var chosenSums: Set<String> = []
    /// The rows that were read as sections because of their hours.
    var takenSums: Set<String> = []
    /// What the file leaves open. ``lines`` follow the answers, or else the proposals.
    private(set) var questions: [ListQuestion] = []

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
    static func read(_ content: Data, name: String?, grade: Int, chosen: PlanColumns.Chosen, answers: [String: String]) async throws
        -> PlanFile
    {
        try await BackgroundThread.run { try PlanFile(content, name: name, grade: grade, chosen: chosen, answers: answers) }
    }
}

extension PlanFile {
    /// A sheet that is read, with its columns where it has no head.
    private typealias Source = (sheet: Sheet, name: String, columns: PlanColumns?)

    init(_ content: Data, name: String?, grade: Int, chosen: PlanColumns.Chosen = [:], answers: [String: String] = [:]) throws(FileRefused)
    {
        self.chosen = chosen
        if let name, name.lowercased().hasSuffix(".rtf") {
            throw FileRefused(
                Sentence("This document cannot be read: save it as .docx, or paste its table into the field above."))
        }
        let file = try TableFile(content, name: name ?? "")
        account = file.accountOfGrids
        let sources: [Source]
        if let text = file.plainText, !text.lowercased().hasPrefix("sep=") {
            sources = [try source(in: text, isPasted: name == nil)]
        } else {
            sources = try self.sources(in: file, grade: grade)
        }
        self = try answeredReading(sources, answers: answers)
        guard !lines.isEmpty else { throw FileRefused(Sentence("There is no topic below the head of the table.")) }
    }

    /// Asks about each possible sum that can be read as a section, and points out the others.
    private func answeredReading(_ sources: [Source], answers: [String: String]) throws(FileRefused) -> PlanFile {
        let likeliest: PlanFile = try likeliestReading(sources)
        let open: [PossibleSum] = likeliest.possibleSums
        guard !open.isEmpty else { return likeliest }
        let sections: Set<String> = try reading(sources, sums: likeliest.sums, chosen: open).takenSums
        let asked: [PossibleSum] = open.filter { sections.contains($0.row) }
        let chosen: [PossibleSum] = asked.filter { $0.question(answers: answers).value == PossibleSum.section }
        var file: PlanFile = likeliest
        if !chosen.isEmpty { file = try reading(sources, sums: likeliest.sums, chosen: chosen) }
        file.questions = asked.map { $0.question(answers: answers) }
        for sum in open where !sections.contains(sum.row) { file.account.guess(sum.note) }
        return file
    }

    /// Decides whether topics are the sums of the rows under them.
    ///
    /// The file's total decides, and then the hours of its sections. Without either, hours may add up by chance, so rows with
    /// topics of their own are taken as parts only where most of the plan is written so.
    private func likeliestReading(_ sources: [Source]) throws(FileRefused) -> PlanFile {
        let plain: PlanFile = try reading(sources, sums: .marked)
        if let whole = plain.totals.whole {
            for sums in [PlanSums.any, .likely, .ownRows] where whole < plain.lines.count {
                let summed: PlanFile = try reading(sources, sums: sums)
                if summed.lines.count == summed.totals.whole { return summed }
            }
            return plain
        }
        let likely: PlanFile = try reading(sources, sums: .likely)
        guard likely.summedLessons > plain.summedLessons else { return plain }
        let isUsual: Bool = likely.summedLessons * 2 > likely.lines.count
        if likely.totals.differing < plain.totals.differing + (isUsual ? 1 : 0) { return likely }
        let own: PlanFile = try reading(sources, sums: .ownRows)
        return own.totals.differing <= plain.totals.differing ? own : plain
    }

    private func reading(_ sources: [Source], sums: PlanSums, chosen: [PossibleSum] = []) throws(FileRefused) -> PlanFile {
        var file: PlanFile = self
        file.sums = sums
        file.chosenSums = Set(chosen.map(\.row))
        var table = PlanTable(into: file)
        for source in sources { try table.read(source.sheet, name: source.name, columns: source.columns) }
        try table.finish()
        return table.file
    }

    /// Parses text as a table, with the separator that gives the header the most known columns.
    /// Counting separators would not work: topics are full of commas.
    private mutating func source(in text: String, isPasted: Bool) throws(FileRefused) -> Source {
        var best: (sheet: Sheet, known: Int, notes: CellAccount)?
        var tried: [Sheet] = []
        for separator in ["\t", ";", ",", "|"] where separator == "\t" || text.contains(separator) {
            guard let grid = try TableFile(text: "sep=\(separator)\n\(text)").grids().first else { continue }
            let lines = try Self.bounded(grid.rows).map { Sheet.Row(number: $0.number - 1, cells: $0.cells) }
            let word = separator == "\t" ? WordRows(lines) : nil
            let sheet = Sheet(name: "", rows: word?.rows ?? lines, damage: grid.damage.map { ($0.row - 1, $0.why) })
                .merging(cellsMarked: "↑")
            if separator != "," { tried.append(sheet) }
            let known = PlanTable.head(of: sheet, chosen: chosen)?.roles.count { $0 != nil }
            guard let known, known > best?.known ?? 0 else { continue }
            best = (sheet, known, word?.account ?? CellAccount())
        }
        if let best {
            account.add(best.notes)
            return (best.sheet, "", nil)
        }
        if let table = tried.first(where: { PlanColumns(ofHeadless: $0.rows) != nil }) { return try headless(table) }
        // Lines that mostly have a separator are a table of something else.
        guard let lines = tried.first, lines.rows.count(where: { $0[0].contains(";") }) * 2 <= lines.rows.count,
            isPasted || !lines.rows.allSatisfy({ $0[0].contains(",") })
        else { throw Self.noHead }
        return try headless(lines)
    }

    private mutating func sources(in file: TableFile, grade: Int) throws(FileRefused) -> [Source] {
        let sheets: [Sheet] = try file.grids()
        let taken: [PlanSheets.Taken] =
            [.docx, .odt].contains(file.form)
            ? PlanSheets.ofDocument(sheets, grade: grade, chosen: chosen)
            : PlanSheets.ofWorkbook(sheets, grade: grade, chosen: chosen)
        guard !taken.isEmpty else {
            let filled: [Sheet] = sheets.filter { !$0.rows.isEmpty }
            guard filled.count == 1 else { throw Self.noHead }
            return [try headless(filled[0])]
        }
        for (index, sheet) in sheets.enumerated() where !taken.contains(where: { $0.index == index }) {
            account.skip(sheet, why: Sentence("Another sheet is read as the plan."))
        }
        return taken.map { (sheets[$0.index], sheets.count > 1 ? sheets[$0.index].name : "", $0.columns) }
    }

    /// Takes a sheet without a head as topics, alone or with their numbers and hours.
    private mutating func headless(_ sheet: Sheet) throws(FileRefused) -> Source {
        let rows: [Sheet.Row] = try Self.bounded(sheet.rows)
        let filled: Set<Int> = Set(rows.flatMap { row in row.cells.indices.filter { !row[$0].isEmpty } })
        if filled.count == 1, let column = filled.first {
            account.guess(Sentence("There is no head: each line is taken as the topic of one lesson."))
            let topics: [Sheet.Row] = rows.map {
                Sheet.Row(number: $0.number, cells: [$0[column]], isHidden: $0.isHidden)
            }
            return (Sheet(name: "", rows: topics, damage: sheet.damage), "", .bare)
        }
        guard let columns = PlanColumns(ofHeadless: rows), let topic = columns[.topic] else { throw Self.noHead }
        account.guess(Sentence("There is no head: column %@ is taken as the topics.", Sheet.letters(ofColumn: topic)))
        if let hours = columns[.hours] {
            account.guess(Sentence("Column %@ is taken as the hours.", Sheet.letters(ofColumn: hours)))
        }
        return (sheet, "", columns)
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
