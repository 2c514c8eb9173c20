import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Ведомость класса»: pupils by subjects for one period. Of a parallel or a school, the page has a row for each class.
package enum SheetReport: SchoolReport {
    package static let key = "sheet"
    /// How many columns fit on a page in portrait orientation.
    private static let uprightColumns = 14

    package static func title(_ visit: Visit) -> String { visit.tr("Sheet of the class") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("Every pupil's marks of the period, his average and absences") }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        if let list = scope.filter.list { return try ClassLists(scope: scope, visit: visit).body(list, in: tx) }
        return try body(ClassResults(scope, in: tx), visit, in: tx)
    }

    static func body(_ read: ClassResults, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let scope = read.scope
        let isClass = scope.level.kind == .schoolClass
        var parts = isClass ? [] : [ReportPart(tables: [byClass(read, visit)], isLandscape: true)]
        if isClass || scope.isWhole {
            let list = try ReportPupils(scope.classes.flatMap(\.pupils), scope, in: tx)
            let signers = try ReportSigners(scope, visit, in: tx)
            parts += scope.classes.filter { isClass || ($0.part != nil && !$0.pupils.isEmpty) }.map { one in
                let table = sheet(of: one, read, list, visit)
                return ReportPart(
                    isClass ? "" : "\(one.name.text), \(one.days.title(visit))", tables: [table],
                    signatures: signers.of(schoolClass: one.id),
                    isLandscape: table.columns.count > uprightColumns)
            }
        }
        return ReportBody(notices: read.notices(visit) + scope.whereSheetsAre(visit), links: read.links(visit), parts: parts)
    }

    private static func sheet(of one: ReportClass, _ read: ClassResults, _ list: ReportPupils, _ visit: Visit) -> ReportTable {
        let scope = read.scope
        let period = one.days.key
        let pupils = list.sorted(read.results.pupils(of: [one]))
        let figures = read.results.subjectFigures(of: [one])
        // A subject whose marks are all still to be set has its empty column.
        let subjects = Set(figures.keys).union(read.results.missing[one.id].map { Array($0.counts.keys) } ?? []).sorted()
        let hasBehaviour = pupils.contains { $0.behaviour != nil }
        let rows = pupils.map { pupil in
            let isOpen = scope.mayOpen(pupil.id)
            let absences = read.absences.count(of: pupil.id, in: one.id)
            let name = list.name(pupil.id, of: one.id)
            let missed = isOpen ? Routes.address("/journal/children/{child}/results/missed", pupil.id, query: ["period": period]) : nil
            let marks = subjects.map { subject in
                ReportCell.mark(pupil.values[subject]).opening(
                    isOpen
                        ? Routes.address("/journal/children/{child}/marks", pupil.id, query: ["subject": subject, "period": period]) : nil)
            }
            let sums: [ReportCell] = [
                ReportCell.hundredths(Figures(pupil.values.values).mean).opening(name.address),
                ReportCell.number(absences.days).opening(missed), ReportCell.number(absences.lessons).opening(missed),
            ]
            return ReportRow([name] + marks + sums + (hasBehaviour ? [ReportCell.mark(pupil.behaviour)] : []))
        }
        let totals: [(title: String, value: KeyPath<Figures, Int?>)] = [
            (visit.tr("Average"), \.mean), (visit.tr("Passed") + ", %", \.passed), (visit.tr("Quality") + ", %", \.quality),
        ]
        let footer = totals.filter { _ in !figures.isEmpty }.map { total in
            let cells = subjects.map { subject in
                ReportCell.hundredths(figures[subject]?[keyPath: total.value])
                    .opening(scope.address(Self.self, ReportFilter(list: SubjectFigures.list, subject: subject)))
            }
            return ReportRow([.text(total.title)] + cells, isTotal: true)
        }
        let behaviour = hasBehaviour ? [TableColumn(Behaviour.subject, .mark, isTurned: true)] : []
        return ReportTable(
            columns: [TableColumn(visit.tr("Pupil"))] + subjects.map { TableColumn($0, .mark, isTurned: true) } + sumColumns(visit)
                + behaviour,
            rows: rows + departed(from: one, read, skipping: subjects.count + 1, visit) + footer, isNumbered: true)
    }

    /// Returns the row with the absences of the pupils who have no row, so that the columns add up to the class's figures.
    private static func departed(from one: ReportClass, _ read: ClassResults, skipping columns: Int, _ visit: Visit) -> [ReportRow] {
        let gone: Set<UUID> = Set(read.absences.pupils[one.id] ?? []).subtracting(one.pupils)
        let count: AbsenceCount = gone.reduce(AbsenceCount()) { $0 + read.absences.count(of: $1, in: one.id) }
        guard count.lessons > 0 else { return [] }
        let list: String = read.scope.address(Self.self, ReportFilter(list: ClassFigure.missed(.missed).list, schoolClass: one.id))
        let sums: [ReportCell] = [count.days, count.lessons].map { ReportCell.number($0).opening(list) }
        let title: ReportCell = .text(visit.tr("Pupils who have left the class"))
        return [ReportRow([title] + Array(repeating: .empty, count: columns) + sums, isTotal: true)]
    }

    private static func byClass(_ read: ClassResults, _ visit: Visit) -> ReportTable {
        let scope = read.scope
        let subjects = read.results.subjectFigures(of: scope.classes).keys.sorted()
        return ReportTable(
            visit.tr("Mean marks by class"),
            columns: [TableColumn(visit.tr("Class"))] + subjects.map { TableColumn($0, .figure, isTurned: true) } + sumColumns(visit),
            rows: ClassRows(scope, visit).rows(of: Self.self) { row in
                let figures = read.results.subjectFigures(of: row.classes)
                let absences = read.absences.count(ofClasses: row.classes.map(\.id))
                let all = Figures(counts: figures.values.reduce(into: [:]) { $0.merge($1.counts, uniquingKeysWith: +) })
                let missed = scope.address(Self.self, row.filter(list: ClassFigure.missed(.missed).list))
                let means = subjects.map { subject in
                    ReportCell.hundredths(figures[subject]?.mean)
                        .opening(scope.address(Self.self, row.filter(list: SubjectFigures.list, subject: subject)))
                }
                return means + [
                    ReportCell.hundredths(all.mean).opening(scope.address(Self.self, row.filter(list: SubjectFigures.list))),
                    ReportCell.number(absences.days).opening(missed), ReportCell.number(absences.lessons).opening(missed),
                ]
            })
    }

    private static func sumColumns(_ visit: Visit) -> [TableColumn] {
        [visit.tr("Average"), visit.tr("Whole days missed"), visit.tr("Lessons missed")].map { TableColumn($0, .figure, isTurned: true) }
    }
}
