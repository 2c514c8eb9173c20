import Foundation
import Kernel
import Web

extension ReportScope {
    /// The counted days of the report's period.
    var counted: CountedDays { CountedDays(days, among: periods, today: today) }

    /// Maps every class, even one with half-years, to the report's days, so a school's quarters add up to its year.
    var commonDays: [UUID: CountedDays] {
        let counted = counted
        return Dictionary(classes.map { ($0.id, counted) }, uniquingKeysWith: { $1 })
    }

    /// Returns the arrivals and departures of the scope's classes.
    ///
    /// A change of year that was applied after the first period belongs to the summer, like any other.
    ///
    /// - Parameter days: the days to count, by class.
    func movement(_ days: [UUID: CountedDays]) -> PupilMovement {
        let begins = parts.year.firstDay
        return PupilMovement(stays, days.mapValues { $0.beginning(on: begins) })
    }

    /// Returns a row per class, subtotals by grade and by stage, and a total; names link to narrowed reports.
    ///
    /// - Parameter cells: makes a row's figures from its classes and the filter that narrows lists to them.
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
            guard let stage = SchoolStage.ending(with: grade, among: parallels.map(\.grade)) else { continue }
            let all: [ReportClass] = classes.filter { stage.includes(grade: $0.name.grade) }
            rows.append(row(stage.title(visit), all, ReportFilter(stage: stage)))
        }
        return rows + [row(title(visit), classes, ReportFilter())]
    }
}
