import Kernel
import Lists
import Tables

/// Decides from which columns of a table each class gets its hours, and asks where a grade has two.
struct HoursColumns {
    /// The columns whose hours a class gets.
    struct Source: Equatable {
        let name: String
        var columns: [HoursHeader.Column]
    }

    private(set) var sources: [Source] = []
    private(set) var questions: [ListQuestion] = []

    init(of table: HoursTable, answers: [String: String]) {
        let columns: [HoursHeader.Column] = table.weeklyColumns
        let subjects: [HoursTable.Row] = table.rows.filter { HoursLabel(table.title(of: $0)) == .subject }
        func filled(_ column: HoursHeader.Column) -> Set<Int> {
            Set(subjects.indices.filter { HoursCell(subjects[$0].written[column.index]) != nil })
        }
        for grade in columns.map(\.grade).withoutRepeats {
            // Columns of a class that never have hours in one row are one column: a merged cell, or the levels of subjects.
            var own: [(source: Source, rows: Set<Int>)] = []
            for column in columns where column.grade == grade {
                let rows: Set<Int> = filled(column)
                if let place = own.lastIndex(where: { $0.source.name == column.name }), own[place].rows.isDisjoint(with: rows) {
                    own[place].source.columns.append(column)
                    own[place].rows.formUnion(rows)
                } else {
                    own.append((Source(name: column.name, columns: [column]), rows))
                }
            }
            choose(among: own.map(\.source), of: String(grade), in: table, answers: answers)
        }
    }

    private mutating func choose(among all: [Source], of grade: String, in table: HoursTable, answers: [String: String]) {
        func overlap(_ first: Source, _ second: Source) -> Bool { first.columns[0].overlaps(second.columns[0]) }
        /// Returns some sources with those others that name further classes.
        func completed(_ chosen: [Source], from others: [Source]) -> [Source] {
            others.reduce(into: chosen) { taken, next in if !taken.contains(where: { overlap($0, next) }) { taken.append(next) } }
        }
        var variants: [[Source]] = []
        var left: [Source] = all
        while !left.isEmpty {
            let layer: [Source] = completed([], from: left)
            left.removeAll(where: layer.contains)
            variants.append(completed(layer, from: all))
        }
        guard variants.count > 1 else { return sources += all }
        var choices: [ListQuestion.Choice] = variants.enumerated().map { place, variant in
            let titles: [String] = variant.map { "\(Sheet.letters(ofColumn: $0.columns[0].index)) («\($0.columns[0].title)»)" }
            return .init("\(place)", Sentence("Column %@", titles.joined(separator: ", ")))
        }
        if all.allSatisfy({ one in all.allSatisfy { $0.name == one.name || !overlap($0, one) } }) {
            choices.append(.init("\(variants.count)", Sentence("Add these columns up")))
            variants.append(
                variants[0].map { one in Source(name: one.name, columns: all.filter { $0.name == one.name }.flatMap(\.columns)) })
        }
        let areParts: Bool = all.contains { $0.columns.contains { $0.title.folded.contains(/формируем|вариатив/) } }
        let question: ListQuestion = ListQuestion(
            "columns \(table.id) \(grade)",
            Sentence(
                "Grade %@ has several columns. Which is meant? If they are different classes, write their letters in the file.", grade),
            among: choices, proposed: areParts ? choices.last?.value : "0", answers: answers)
        questions.append(question)
        sources += variants[choices.firstIndex { $0.value == question.value } ?? 0]
    }
}
