import Foundation
import Kernel
import Web

/// The rows of a table by class: one per class, subtotals by grade and by stage, and a grand total.
struct ClassRows {
    struct Row {
        let title: String
        let classes: [ReportClass]
        /// What narrows a list to these classes.
        let filter: ReportFilter
        /// The level of the same report about this row's classes; nil for a stage and for the grand total.
        let level: ReportLevel?

        var isTotal: Bool { level?.kind != .schoolClass }

        func filter(list: String, subject: String? = nil) -> ReportFilter {
            ReportFilter(
                list: list, stage: filter.stage, grade: filter.grade, schoolClass: filter.schoolClass, subject: subject)
        }
    }

    private let scope: ReportScope
    private let rows: [Row]

    init(_ scope: ReportScope, only isShown: (ReportClass) -> Bool = { _ in true }, _ visit: Visit) {
        let parallels = scope.parallels.map { (grade: $0.grade, classes: $0.classes.filter(isShown)) }.filter { !$0.classes.isEmpty }
        var rows: [Row] = []
        for (grade, classes) in parallels {
            rows += classes.map {
                Row(title: $0.name.text, classes: [$0], filter: ReportFilter(schoolClass: $0.id), level: .schoolClass($0.id))
            }
            if parallels.count > 1, classes.count > 1 {
                let title = ReportScope.title(ofGrade: grade, visit)
                let filter = ReportFilter(grade: grade)
                rows.append(Row(title: title, classes: classes, filter: filter, level: .parallel(grade)))
            }
            guard let stage = SchoolStage.ending(with: grade, among: parallels.map(\.grade)) else { continue }
            let own: [ReportClass] = parallels.filter { stage.includes(grade: $0.grade) }.flatMap(\.classes)
            rows.append(Row(title: stage.title(visit), classes: own, filter: ReportFilter(stage: stage), level: nil))
        }
        let all = parallels.flatMap(\.classes)
        if all.count > 1 { rows.append(Row(title: visit.tr("In all"), classes: all, filter: ReportFilter(), level: nil)) }
        self.scope = scope
        self.rows = rows
    }

    /// Returns the table's rows, each starting with its title, linked to the report about its classes.
    func rows(of report: any SchoolReport.Type, cells: (Row) -> [ReportCell]) -> [ReportRow] {
        rows.map { row in
            let title = ReportCell.text(row.title).opening(row.level.map { scope.address(report, at: $0) })
            return ReportRow([title] + cells(row), isTotal: row.isTotal)
        }
    }
}

extension ReportScope {
    /// Returns the notice that says where the class sheets are, for a page with only a row for each class.
    func whereSheetsAre(_ visit: Visit) -> [String] {
        isWhole || level.kind == .schoolClass
            ? [] : [visit.tr("The name of a class opens its sheet; the PDF and the XLSX have all sheets.")]
    }
}
