import Kernel
import Lists
import Tables

/// A total of a file that its hours do not make.
struct HoursDifference: Equatable {
    private static let maximumKept: Int = 200
    private static let ofClass: Sentence = Sentence("Class %@ has a total of %@ in row %@, but its subjects' hours add up to %@.")
    private static let ofSubject: Sentence = Sentence("«%@» has a total of %@ in row %@, but its classes' hours add up to %@.")

    let line: Int
    /// The cell that names its classes; empty for the total of a subject or of a whole list.
    var schoolClass: String = ""
    var subject: String = ""
    let stated: Double
    let read: Double

    var sentence: Sentence {
        let figures: [String] = [HoursCell.text(stated), "\(line)", HoursCell.text(read)]
        if !schoolClass.isEmpty { return Sentence(Self.ofClass.text, all: [schoolClass] + figures) }
        if !subject.isEmpty { return Sentence(Self.ofSubject.text, all: [subject] + figures) }
        return Sentence("The list has a total of %@ in row %@, but its hours add up to %@.", all: figures)
    }

    /// Writes a grid's differences into the account that goes with its list.
    static func note(_ differences: [HoursDifference], in account: inout CellAccount) {
        for difference in differences.prefix(maximumKept) { account.guess(difference.sentence) }
    }

    /// Returns the differences that ``note(_:in:)`` has written.
    static func noted(in account: CellAccount) -> [HoursDifference] {
        account.guesses.compactMap { sentence -> HoursDifference? in
            let values: [String] = sentence.values
            let isOfClass: Bool = sentence.text == ofClass.text
            guard isOfClass || sentence.text == ofSubject.text, values.count == 4, let line = Int(values[2]),
                let stated = Double(values[1].replacing(",", with: ".")), let read = Double(values[3].replacing(",", with: "."))
            else { return nil }
            return HoursDifference(
                line: line, schoolClass: isOfClass ? values[0] : "", subject: isOfClass ? "" : values[0], stated: stated, read: read)
        }
    }

    /// Returns the question whether to load a table whose totals differ; nil if none does.
    static func question(about differences: [HoursDifference], of table: String, answers: [String: String]) -> ListQuestion? {
        guard !differences.isEmpty else { return nil }
        let figures: [String] = differences.prefix(12).map { $0.sentence.values.joined(separator: " ") }
        // An answer holds only for the differences that were shown.
        return ListQuestion(
            "totals \(table) \(differences.count) \(figures.joined(separator: "; "))",
            Sentence("The file's totals differ from its hours, as said above. If a total is right, correct the file and bring it again."),
            among: [.init("load", Sentence("The subjects' hours are right"))], answers: answers)
    }

    /// Compares the columns «Всего» with the rows of subjects.
    ///
    /// A column that most rows do not make counts something else, such as a year or each class of a grade. So may a teacher's.
    static func inRows(_ rows: [HoursTable.Row], of table: HoursTable) -> [HoursDifference] {
        guard table.header.places["teacher"] == nil else { return [] }
        let all: [Int] = table.weeklyColumns.map(\.index)
        let totals: [Int] = Set(table.header.totals).subtracting(all).sorted()
        return zip([0] + totals, totals).prefix(20).flatMap { previous, total -> [HoursDifference] in
            let own: [Int] = all.filter { previous < $0 && $0 < total }
            var compared: Int = 0
            var found: [HoursDifference] = []
            for row in rows where !row.merges.contains(where: { $0.columns.contains(total) && $0.rows.count > 1 }) {
                guard let stated = HoursCell(row.written[total])?.hours, let first = stated.first else { continue }
                compared += 1
                let sums: [Double] = (own.isEmpty ? [all] : [own, all]).flatMap { Self.sums(of: row, in: $0) }
                guard !stated.contains(where: sums.contains) else { continue }
                found.append(
                    .init(line: row.written.number, subject: String(table.title(of: row).prefix(120)), stated: first, read: sums[0]))
            }
            let isSum: Bool = found.count * 2 <= compared || found.allSatisfy { $0.stated < $0.read * 2 }
            return isSum ? found : []
        }
    }

    /// Returns what some cells of a row may add up to. Merged cells and subgroups count once or each.
    private static func sums(of row: HoursTable.Row, in columns: [Int]) -> [Double] {
        [row.spread, row.written].flatMap { line -> [Double] in
            let cells: [HoursCell] = columns.compactMap { HoursCell(line[$0]) }
            return [cells.map(\.perPupil).reduce(0, +), cells.flatMap(\.hours).reduce(0, +)]
        }
    }
}
