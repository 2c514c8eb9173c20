import Kernel
import Tables

/// Chooses the sheets of a workbook, or the tables of a document, that hold the plan.
enum PlanSheets {
    /// A sheet by its index, with the columns of the table before it where it has no head of its own.
    typealias Taken = (index: Int, columns: PlanColumns?)

    /// Returns all sheets named after terms, else the grade's sheet, else the first plan.
    static func ofWorkbook(_ sheets: [Sheet], grade: Int, chosen: PlanColumns.Chosen) -> [Taken] {
        let plans: [Int] = sheets.indices.filter { PlanTable.head(of: sheets[$0], chosen: chosen) != nil }
        let ofPeriods: [Int] = plans.filter { PlanWords.namesPeriod(sheets[$0].name) }
        let ofGrade: Int? = plans.first { index in
            let name: String = sheets[index].name.folded
            return !name.hasPrefix("лист") && !name.hasPrefix("sheet")
                && name.split { !$0.isNumber }.contains("\(grade)")
        }
        return (ofPeriods.count > 1 ? ofPeriods : [ofGrade ?? plans.first].compactMap(\.self)).map { ($0, nil) }
    }

    /// Returns the longest table with those that continue it; of several grades' plans, the grade's.
    ///
    /// A programme has a short table of sections before its lessons, and a plan is often cut at the end of a page.
    static func ofDocument(_ tables: [Sheet], grade: Int, chosen: PlanColumns.Chosen) -> [Taken] {
        var plans: [(columns: PlanColumns, tables: [Taken])] = []
        for (index, table) in tables.enumerated() {
            let head: PlanColumns? = PlanTable.head(of: table, chosen: chosen)
            if let last = plans.last, last.tables.last?.index == index - 1, continues(table, head, last.columns) {
                plans[plans.count - 1].tables.append((index, head == nil ? last.columns : nil))
            } else if let head {
                plans.append((head, [(index, nil)]))
            }
        }
        let all: [[Taken]] = plans.map(\.tables)
        let ofGrade: [[Taken]] = all.filter { plan in
            let table: Sheet = tables[plan[0].index]
            let above: [String] = table.rows.prefix { $0.cells.count { !$0.isEmpty } <= 1 }.flatMap(\.cells)
            let words: [String] = ([table.name] + above).flatMap(\.foldedWords)
            return zip(words, words.dropFirst()).contains { $0 == "\(grade)" && $1.hasPrefix("класс") }
        }
        func length(_ plan: [Taken]) -> Int { plan.reduce(0) { $0 + tables[$1.index].rows.count } }
        let longest: Int = all.map(length).max() ?? 0
        // The grade may be named only above the short table.
        let fitting: [[Taken]] = ofGrade.filter { length($0) * 3 >= longest }
        return (fitting.isEmpty ? all : fitting).max { length($0) < length($1) } ?? []
    }

    /// Whether a table goes on with the plan before it: it has the same columns, and does not count from 1 again.
    private static func continues(_ table: Sheet, _ head: PlanColumns?, _ columns: PlanColumns) -> Bool {
        guard head.map({ $0.roles == columns.roles }) ?? true else { return false }
        guard let number = columns[.number], let topic = columns[.topic] else { return head != nil }
        let first: PlanWords.Numbers? = table.rows.lazy.filter { $0[topic].contains(where: \.isLetter) }
            .compactMap { PlanWords.numbers($0[number]) }.first
        return first.map { $0.range?.lowerBound != 1 } ?? (head != nil)
    }
}
