import Foundation
import Postgres
import Spreadsheet
import Web

/// The rows of the tables that teachers' reports have: by group, by teacher and by subject, each with a total.
struct TeacherRows {
    struct Row {
        let taught: [ReportedSubject]
        /// The filter that narrows a list to this row.
        let filter: ReportFilter
        /// The teacher whom the row is about; the pupils of a subject that he has handed over are not his ``learners``.
        let teacher: UUID?

        /// Each pupil once in each subject, also where he has it both with his class and with his group.
        var learners: [(pupil: PeriodResults.Pupil, taught: ReportedSubject)] {
            byLearner { one in one.pupils.map { (pupil: $0, taught: one) } }
        }

        /// Returns one value for each of the ``learners``, skipping a pupil's repeats in a subject.
        ///
        /// - Parameter facts: returns one value for each pupil of a subject, in the pupils' order.
        func byLearner<Fact>(_ facts: (ReportedSubject) -> [Fact]) -> [Fact] {
            var known: [String: Set<UUID>] = [:]
            var found: [Fact] = []
            for one in taught where one.counts(inRowOf: teacher) {
                var seen = known.removeValue(forKey: one.subject) ?? []
                for (pupil, fact) in zip(one.pupils, facts(one)) where seen.insert(pupil.id).inserted { found.append(fact) }
                known[one.subject] = seen
            }
            return found
        }

        /// Each gradebook once, also where several classes share it.
        var gradebooks: [ReportedSubject] {
            var known: [String: Set<UUID>] = [:]
            return taught.filter { known[$0.subject, default: []].insert($0.learners).inserted }
        }

        func filter(list: String?) -> ReportFilter {
            var narrower = filter
            narrower.list = list
            return narrower
        }
    }

    /// The name of the list of all groups, which a school's page offers only as a link from its totals.
    static let list = "groups"

    let report: any SchoolReport.Type
    let scope: ReportScope
    let taught: [ReportedSubject]
    let visit: Visit

    var all: Row { Row(taught: taught, filter: ReportFilter(), teacher: scope.filter.teacher) }

    /// Whether the table of groups is shown; the unfiltered page of a whole school has too many.
    var listsGroups: Bool { scope.level != .school || scope.isWhole || scope.filter != ReportFilter() }

    /// - Parameter cells: those behind a row's title.
    func tables(columns: [TableColumn], in tx: borrowing Transaction, cells: (Row) -> [ReportCell]) throws -> [ReportTable] {
        var inAll: [ReportCell]?
        func table(_ title: String, _ first: String, _ rows: [(title: ReportCell, row: Row)], isFolded: Bool) -> ReportTable {
            if rows.count > 1, inAll == nil { inAll = cells(all) }
            let total = rows.count > 1 ? [ReportRow([.text(visit.tr("In all"))] + (inAll ?? []), isTotal: true)] : []
            return ReportTable(
                title, columns: [TableColumn(first)] + columns, rows: rows.map { ReportRow([$0.title] + cells($0.row)) } + total,
                isFolded: isFolded)
        }
        var tables: [ReportTable] = []
        let isWide = scope.level.kind == .school || scope.level.kind == .parallel
        if isWide, scope.filter == ReportFilter() {
            tables.append(table(visit.tr("Teacher by teacher"), visit.tr("Teacher"), try byTeacher(in: tx), isFolded: false))
            tables.append(table(visit.tr("Subject by subject"), visit.tr("Subject"), bySubject(), isFolded: true))
        }
        guard listsGroups else { return tables }
        let rows = taught.map { one in
            (
                title: ReportCell.text(one.title).opening(one.resultsAddress),
                row: Row(taught: [one], filter: one.filter, teacher: scope.filter.teacher)
            )
        }
        var groups = table(tables.isEmpty ? "" : visit.tr("Group by group"), visit.tr("Class and subject"), rows, isFolded: !tables.isEmpty)
        if scope.level != .own {
            groups.columns.append(TableColumn(visit.tr("Teacher")))
            for (index, one) in taught.enumerated() { groups.rows[index] = ReportRow(groups.rows[index].cells + [.staff(one.teachers)]) }
        }
        return tables + [groups]
    }

    /// The one teacher whom the report is about.
    private var teacher: UUID? { scope.filter.teacher.flatMap { id in taught.contains { $0.teachers.contains(id) } ? id : nil } }

    /// Returns the figure that names the report's one teacher; empty without one, or in a teacher's own report.
    func naming() -> [ReportFigure] {
        guard let teacher, scope.level != .own else { return [] }
        return [ReportFigure(visit.tr("Teacher"), .staff([teacher]))]
    }

    /// Returns the signatures of a report about one teacher, who signs it himself; empty for other reports.
    func signatures(in tx: borrowing Transaction) throws -> [ReportSignature] {
        guard let teacher else { return [] }
        return try ReportSigners(scope, visit, in: tx).of(teachers: [teacher])
    }

    private func byTeacher(in tx: borrowing Transaction) throws -> [(title: ReportCell, row: Row)] {
        var byTeacher: [UUID: [ReportedSubject]] = [:]
        for one in taught { for teacher in one.teachers { byTeacher[teacher, default: []].append(one) } }
        return try ReportNames.sorted(staff: Array(byTeacher.keys), in: tx).map { teacher in
            let filter = ReportFilter(teacher: teacher)
            return (
                ReportCell.staff([teacher]).opening(scope.address(report, filter)),
                Row(taught: byTeacher[teacher] ?? [], filter: filter, teacher: teacher)
            )
        }
    }

    private func bySubject() -> [(title: ReportCell, row: Row)] {
        Dictionary(grouping: taught, by: \.subject).sorted { $0.key < $1.key }.map { subject, own in
            let filter = ReportFilter(subject: subject)
            return (ReportCell.text(subject).opening(scope.address(report, filter)), Row(taught: own, filter: filter, teacher: nil))
        }
    }
}
