import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// A report's header, for the partial `reports/head`: its classes and period, with links to other reports.
struct ReportHead: Encodable, Sendable, Equatable {
    let heading: String
    /// The subtitle with scope and date: `7 «Б» · по состоянию на 20 ноября`.
    let about: String
    var periods: Pager?
    var switches: [LinkRow] = []
    var back: [ReportLink] = []
    var files: [ReportLink] = []
    var notices: [String] = []
}

extension ReportHead {
    /// - Parameter report: nil for the page of all reports.
    init(_ report: (any SchoolReport.Type)?, _ scope: ReportScope, body: ReportBody? = nil, _ visit: Visit) {
        var here = scope.address
        here.filter = scope.filter
        func link(_ address: ReportAddress) -> String {
            guard let report, report.levels.contains(address.level.kind) else { return address.hub }
            return address.page(report)
        }
        self.init(
            heading: body?.title ?? report?.title(at: scope.level, visit) ?? visit.tr("Reports"),
            about: "\(scope.title(visit)) · \(visit.tr("as of %@", visit.format.date(scope.today)))")
        periods = Self.pager(scope, isYearly: report?.isYearly ?? false, visit) { year, part in
            var other = here
            (other.year, other.part, other.filter.month, other.filter.week) = (year, part, nil, nil)
            return link(other)
        }
        notices = report == nil ? [] : scope.notices(visit) + (body?.notices ?? [])
        let isNarrowed = scope.filter != ReportFilter(teacher: scope.level == .own ? visit.viewer.personID : nil)
        if scope.isHead, scope.level != .own, !isNarrowed { switches = Self.levels(scope, visit) { link(scope.address(at: $0)) } }
        guard let report else { return }
        back = [ReportLink(visit.tr("All reports"), scope.address.hub)]
        if isNarrowed { back.append(ReportLink(report.title(at: scope.level, visit), scope.address.page(report))) }
        files = Paper.File.allCases.map { ReportLink($0.rawValue.uppercased(), here.file($0, report)) }
    }

    static func pager(_ scope: ReportScope, isYearly: Bool, _ visit: Visit, address: (Int, ResultPart) -> String) -> Pager {
        let grade = scope.parts.all.contains(.exam) ? ResultParts.gradesWithExam.first ?? 0 : 0
        let sequence = Set(scope.periods.all.map(\.year)).sorted().flatMap { year in
            (isYearly ? [.year] : ResultParts(scope.periods, year: year, grade: grade).all).map { (year: year, part: $0) }
        }
        let at = sequence.firstIndex { $0.year == scope.year && $0.part == scope.part } ?? 0
        func step(_ index: Int) -> String? { sequence.indices.contains(index) ? address(sequence[index].year, sequence[index].part) : nil }
        return Pager(
            visit.tr("Period"), scope.part.isForHeads ? scope.periodTitle(visit) : scope.days.title(visit), before: step(at - 1),
            visit.tr("Previous period"), after: step(at + 1), visit.tr("Next period"))
    }

    /// Returns the rows of links that switch the level: the school and its grades, then the chosen grade's classes.
    private static func levels(_ scope: ReportScope, _ visit: Visit, address: (ReportLevel) -> String) -> [LinkRow] {
        let shown = Set(scope.classes.map(\.id))
        let classes = scope.schoolClasses.filter { !$0.hasEnded || shown.contains($0.id) }
        let chosen: Int? =
            switch scope.level {
            case .school, .own: nil
            case .parallel(let grade): grade
            case .schoolClass: scope.classes.first?.name.grade
            }
        let grades = Set(classes.map(\.name.grade)).sorted().map { LinkRow.Link("\($0)", address(.parallel($0)), isCurrent: $0 == chosen) }
        let school = LinkRow(visit.tr("Parallel"), [.init(visit.tr("School"), address(.school), isCurrent: chosen == nil)] + grades)
        guard let chosen else { return [school] }
        let levels: [(title: String, level: ReportLevel)] =
            [(visit.tr("All of the parallel"), .parallel(chosen))]
            + classes.filter { $0.name.grade == chosen }.map { ($0.name.text, .schoolClass($0.id)) }
        return [school, LinkRow(visit.tr("Class"), levels.map { .init($0.title, address($0.level), isCurrent: $0.level == scope.level) })]
    }
}
