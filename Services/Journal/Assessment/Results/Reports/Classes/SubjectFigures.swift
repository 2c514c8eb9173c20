import Spreadsheet
import Web

/// The columns of every table about subjects: the count of each result, the mean, and the rates of `Figures`.
struct SubjectFigures: Sendable {
    /// The name of the list of all pupils' results; the list of one value adds it as a suffix, as in `marks-5`.
    static let list = "marks"

    /// Whether a 1 has its own column: the school gives it, or somebody has one.
    let hasOnes: Bool

    /// The values that each get a column with their count.
    var values: [String] { ["5", "4", "3", "2"] + (hasOnes ? ["1"] : []) + [AssessmentRules.notAssessed, "осв"] }

    func columns(_ visit: Visit) -> [TableColumn] {
        values.map { TableColumn($0, .figure) } + [TableColumn(visit.tr("Average"), .figure, isTurned: true)] + Self.formulaColumns(visit)
    }

    /// - Parameter address: makes the address of a list from its name.
    func cells(_ figures: Figures, address: (String) -> String) -> [ReportCell] {
        let all = figures.counts.isEmpty ? nil : address(Self.list)
        return values.map { value in ReportCell.number(figures[value]).opening(address("\(Self.list)-\(value)")) }
            + [ReportCell.hundredths(figures.mean).opening(all)] + Self.formulaCells(figures, opening: all)
    }

    static func formulaColumns(_ visit: Visit) -> [TableColumn] {
        [visit.tr("Passed") + ", %", visit.tr("Quality") + ", %", visit.tr("Degree of learning")].map {
            TableColumn($0, .figure, isTurned: true)
        }
    }

    static func formulaCells(_ figures: Figures, opening address: String?) -> [ReportCell] {
        [ReportCell.percent(figures.passed), .percent(figures.quality), .hundredths(figures.degree)].map { $0.opening(address) }
    }

    /// Returns a predicate for the result values in the list `name`; nil if it is not a list of results.
    static func values(inList name: String) -> ((String) -> Bool)? {
        if name == list { return { _ in true } }
        return SubjectFigures(hasOnes: true).values.first { name == "\(list)-\($0)" }.map { value in { $0 == value } }
    }

    static func title(ofList name: String, _ visit: Visit) -> String {
        name == list ? visit.tr("Marks of the period") : visit.tr("Who has «%@»", String(name.dropFirst(list.count + 1)))
    }

    static func formulas(_ visit: Visit) -> String {
        visit.tr(
            "Passed is the share of 5, 4 and 3; quality that of 5 and 4. The degree of learning weighs 5 as 100, 4 as 64, 3 as 36, 2 as 16 and «н/а» as 7. Who is released or has no mark does not count."
        )
    }
}
