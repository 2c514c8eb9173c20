import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Средний балл и итоговая»: the marks of a period beside the averages behind them, and those that are out of line.
package struct AveragesReport: SchoolReport {
    /// How a mark stands to its average. The raw value names the list of such marks.
    private enum Finding: String, CaseIterable {
        case higher, lower, few

        func title(_ visit: Visit) -> String {
            switch self {
            case .higher: visit.tr("Above the average")
            case .lower: visit.tr("Below the average")
            case .few: visit.tr("With too few marks")
            }
        }
    }

    /// It is a class because each row and total of the report passes over the same lines, and copies are slow.
    private final class Line: Sendable {
        let pupil: PeriodResults.Pupil
        let taught: ReportedSubject
        let averages: PeriodAverages.Averages
        let value: String?
        let isLacking: Bool
        let findings: [Finding]

        init(
            _ pupil: PeriodResults.Pupil, _ taught: ReportedSubject, _ averages: PeriodAverages.Averages,
            _ results: PeriodResults
        ) {
            self.pupil = pupil
            self.taught = taught
            self.averages = averages
            value = pupil.values[taught.subject]
            isLacking = value == nil && results.lacks(pupil, taught.subject)
            findings = Self.findings(value, averages)
        }

        private static func findings(_ value: String?, _ averages: PeriodAverages.Averages) -> [Finding] {
            guard let mark = value.flatMap({ Int($0) }) else { return [] }
            let expected = averages.mark.flatMap { Int($0) } ?? mark
            return (mark > expected ? [.higher] : mark < expected ? [.lower] : []) + (averages.isThin ? [.few] : [])
        }
    }

    package static let key = "averages"
    package static let levels: Set<ReportLevel.Kind> = [.school, .parallel, .schoolClass, .own]

    package static func title(_ visit: Visit) -> String { visit.tr("Average and final mark") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("Marks that are higher or lower than their averages") }

    private let scope: ReportScope
    /// One line for each pupil, by ``ReportedSubject``; several rows and totals count the same line.
    private let bySubject: [ObjectIdentifier: [Line]]
    private let visit: Visit

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let (all, results) = try ReportedSubject.all(in: scope, visit, in: tx)
        let settings: SubjectSettings = try SubjectSettings.of(school: scope.school.id, in: tx)
        let taught = all.filter {
            $0.schoolClass.markedPart != nil && settings.kind(of: $0.subject, grade: $0.schoolClass.name.grade, year: scope.year).hasAverage
        }
        let ids = Set(taught.map(\.schoolClass.id))
        let subjects = Set(taught.map(\.subject))
        let averages = try PeriodAverages(
            of: scope.classes.filter { ids.contains($0.id) }, subject: subjects.count == 1 ? subjects.first : nil, scope, in: tx)
        var bySubject: [ObjectIdentifier: [Line]] = [:]
        for one in taught {
            let own: [PeriodAverages.Averages] = averages.of(one.pupils.map(\.id), in: one.subject)
            bySubject[ObjectIdentifier(one)] = zip(one.pupils, own).map { Line($0, one, $1, results) }
        }
        let report = AveragesReport(scope: scope, bySubject: bySubject, visit: visit)
        // Some subjects, like the class's hour, never have marks.
        let marked = taught.filter {
            !report.lines(of: TeacherRows.Row(taught: [$0], filter: $0.filter, teacher: scope.filter.teacher)).isEmpty
        }
        let rows = TeacherRows(report: Self.self, scope: scope, taught: marked, visit: visit)
        if let list = scope.filter.list { return try report.body(ofList: list, rows.all, in: tx) }
        let gap = PeriodResults.gap(of: report.lines(of: rows.all).count(where: \.isLacking), visit)
        return ReportBody(
            notices: gap + PeriodResults.exceptions(among: all.map(\.schoolClass), scope, visit),
            parts: marked.isEmpty ? [] : [try report.part(rows, in: tx)])
    }

    private func lines(of row: TeacherRows.Row) -> [Line] {
        row.byLearner { bySubject[ObjectIdentifier($0)] ?? [] }.filter { $0.value != nil || $0.isLacking || $0.averages.mark != nil }
    }

    private func part(_ rows: TeacherRows, in tx: borrowing Transaction) throws -> ReportPart {
        let titles = [visit.tr("Marks set")] + Finding.allCases.map { $0.title(visit) }
        func cells(_ row: TeacherRows.Row) -> [ReportCell] {
            let lines = lines(of: row)
            let findings = lines.flatMap(\.findings)
            let set: Int = lines.count { $0.value != nil }
            // Who has no mark yet is in the list too, so that it opens before any is set.
            let all = scope.address(Self.self, row.filter(list: SubjectFigures.list))
            return [ReportCell.text(visit.tr("%@ of %@", set, set + lines.count(where: \.isLacking))).opening(all)]
                + Finding.allCases.map { finding in
                    ReportCell.number(findings.count { $0 == finding }).opening(
                        scope.address(Self.self, row.filter(list: finding.rawValue)))
                }
        }
        var tables = try rows.tables(columns: titles.map { TableColumn($0, .figure) }, in: tx, cells: cells)
        let all = lines(of: rows.all)
        if rows.listsGroups {
            let odd = all.filter { $0.findings.contains(.higher) || $0.findings.contains(.lower) }
            let isFew = scope.level.kind == .schoolClass || scope.level == .own
            let list = try ReportPupils((scope.isWhole && isFew ? all : odd).map(\.pupil.id), scope, in: tx)
            tables.insert(table(visit.tr("Marks out of line"), odd, list), at: 0)
            if scope.isWhole, isFew { tables.append(table(visit.tr("Marks of the period"), all, list)) }
        }
        let note =
            scope.days.isYear
            ? visit.tr("For a year, the average is that of the marks of its periods, rounded half up.")
            : visit.tr("A mark is out of line if the school's table gives another one for the exact weighted average.")
        return ReportPart(
            figures: rows.naming() + zip(titles, cells(rows.all)).map { ReportFigure($0, $1) }, tables: tables, notes: [note],
            signatures: try rows.signatures(in: tx))
    }

    private func body(ofList name: String, _ all: TeacherRows.Row, in tx: borrowing Transaction) throws -> ReportBody {
        let finding = Finding(rawValue: name)
        guard finding != nil || name == SubjectFigures.list else { throw Problem.notFound }
        let listed = lines(of: all).filter { line in finding.map(line.findings.contains) ?? true }
        // A reason is between teacher and deputy head (FM-2). It stands only in lists, and so in no kept copy.
        let explained = scope.isHead || scope.level == .own ? listed.filter { !$0.findings.isEmpty } : []
        var reasons: [UUID: String] = [:]
        if !explained.isEmpty {
            let rows = try tx.rows(
                "select id, reason from result where id = any(\(explained.map(resultID))) and reason is not null", as: UUID.self,
                String.self)
            reasons = Dictionary(rows, uniquingKeysWith: { $1 })
        }
        let table = table("", listed, try ReportPupils(listed.map(\.pupil.id), scope, in: tx), reasons: reasons)
        return ReportBody(title: finding?.title(visit) ?? Self.title(visit), parts: [ReportPart(tables: [table])])
    }

    private func resultID(_ line: Line) -> UUID {
        SubjectResult.id(line.pupil.id, scope.year, line.taught.schoolClass.part ?? scope.part, line.taught.subject)
    }

    private func table(_ title: String, _ lines: [Line], _ list: ReportPupils, reasons: [UUID: String] = [:]) -> ReportTable {
        let columns: [TableColumn] = [
            TableColumn(visit.tr("Subject")), TableColumn(visit.tr("Mark that is set"), .mark, isTurned: true),
            TableColumn(visit.tr("Mark by the average"), .mark, isTurned: true),
            TableColumn(visit.tr("Weighted average"), .figure, isTurned: true),
            TableColumn(visit.tr("Plain average"), .figure, isTurned: true),
            TableColumn(visit.tr("Number of marks"), .figure, isTurned: true),
        ]
        return list.table(
            title, columns: columns + (reasons.isEmpty ? [] : [TableColumn(visit.tr("Reason"))]),
            rows: lines.map { line in
                let one = line.taught
                let findings = line.findings
                let query: TeacherAddress.Query = ["subject": one.subject, "period": one.schoolClass.days.key]
                let register = one.isOpen ? TeacherAddress.register(one.schoolClass.id, group: one.group, query: query) : nil
                let cells: [ReportCell] = [
                    ReportCell.text(one.subject).opening(one.resultsAddress),
                    ReportCell.mark(line.value).alarming(findings.contains { $0 != .few }),
                    ReportCell.mark(line.averages.mark).alarming(false),
                    ReportCell.hundredths(line.averages.weighted.hundredths).opening(register), .hundredths(line.averages.plain),
                    ReportCell.number(line.averages.weighted.count).alarming(findings.contains(.few)),
                ]
                let reason: [ReportCell] = reasons.isEmpty ? [] : [.text(findings.isEmpty ? nil : reasons[resultID(line)])]
                return (line.pupil.id, line.pupil.classID, cells + reason)
            }, visit)
    }
}
