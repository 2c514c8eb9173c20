import Foundation
import Kernel
import Web

extension ReportScope {
    /// The report's own days.
    var counted: CountedDays { CountedDays(days, among: periods, today: today) }

    /// The report's own days for every class, also for one with half-years: a school's quarters then add up to its year.
    var commonDays: [UUID: CountedDays] {
        let counted = counted
        return Dictionary(classes.map { ($0.id, counted) }, uniquingKeysWith: { $1 })
    }

    /// Who came and left. A change of year that was applied after the first period belongs to the summer, like any other.
    ///
    /// - Parameter days: by class.
    func movement(_ days: [UUID: CountedDays]) -> PupilMovement {
        let begins = parts.year.firstDay
        return PupilMovement(stays, days.mapValues { $0.beginning(on: begins) })
    }

    /// A row for each class, for each parallel of several classes, and for all. The name of a row opens the report narrowed to it.
    ///
    /// - Parameter cells: the figures of some classes, whose lists the filter narrows to them.
    func rowsByClass(_ report: any SchoolReport.Type, _ visit: Visit, cells: ([UUID], ReportFilter) -> [ReportCell]) -> [ReportRow] {
        func row(_ name: String, _ classes: [ReportClass], _ filter: ReportFilter) -> ReportRow {
            let title = ReportCell.text(name).opening(filter == ReportFilter() ? nil : address(report, filter))
            return ReportRow([title] + cells(classes.map(\.id), filter), isTotal: filter.schoolClass == nil)
        }
        let parallels = parallels
        var rows: [ReportRow] = []
        for (grade, own) in parallels {
            rows += own.map { row($0.name.text, [$0], ReportFilter(schoolClass: $0.id)) }
            if own.count > 1, parallels.count > 1 { rows.append(row(Self.title(ofGrade: grade, visit), own, ReportFilter(grade: grade))) }
        }
        return rows + [row(title(visit), classes, ReportFilter())]
    }
}
