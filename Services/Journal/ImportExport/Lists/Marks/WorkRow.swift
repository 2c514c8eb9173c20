import Kernel
import Tables

/// A row of a table of marks that gives each day's kind of work, or its weight.
struct WorkRow {
    /// By the place in the header's columns.
    private var works: [Int: GridWork] = [:]
    /// The cells that are no work and no weight.
    private(set) var unread: [String] = []

    private static let ofKinds: Set<String> = ["вид", "виды", "тип", "форма", "работа", "задание", "за"]
    private static let ofWeights: Set<String> = ["вес", "веса", "коэффициент", "коэф", "коэфф"]
    private static let further: Set<String> = [
        "работы", "работ", "задания", "заданий", "контроля", "оценки", "оценок", "отметки", "что",
    ]

    /// Returns nil for a row that neither begins with «Вид работы» or «Вес», nor has known kinds without a name.
    init?(_ row: Sheet.Row, under columns: [GridHeader.Column]) {
        let words: [String] = row.cells.prefix(columns.first?.index ?? 0).flatMap { String($0.prefix(60)).foldedWords }
        let isOfWeights: Bool = words.first.map(Self.ofWeights.contains) == true
        guard isOfWeights || words.first.map(Self.ofKinds.contains) ?? true,
            words.dropFirst().allSatisfy(Self.further.contains)
        else { return nil }
        for (place, column) in columns.enumerated() where !GridCell.isBlank(row[column.index]) {
            let cell: String = row[column.index]
            let weight: GridWork? = GridWork.weight(cell).map { GridWork(tenths: $0) }
            let work: GridWork? = isOfWeights ? weight ?? GridWork(cell).flatMap { $0.title == nil ? $0 : nil } : GridWork(cell)
            if let work, column.heading?.isPart == false { works[place] = work } else { unread.append(cell) }
        }
        guard words.isEmpty else { return }
        // Without its label, «Н» is rather an absence than a dictation, and «Ср» a Wednesday.
        let known: Int = works.count { place, work in
            work.isKnown && row[columns[place].index].count > 1 && row[columns[place].index].folded != "ср"
        }
        guard known > 0, known * 2 >= works.count + unread.count else { return nil }
    }

    /// Adds what it says to what the columns' titles say.
    func apply(to columns: inout [GridHeader.Column]) {
        for (place, work) in works { columns[place].work = columns[place].work?.over(work) ?? work }
    }
}
