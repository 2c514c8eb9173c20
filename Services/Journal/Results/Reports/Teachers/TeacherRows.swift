import Foundation
import Postgres
import Spreadsheet
import Web

/// The rows of the tables that teachers' reports have: by group, by teacher and by subject, each with a total.
struct TeacherRows {
    struct Row {
        let taught: [ReportedSubject]
        /// What narrows a list to it.
        let filter: ReportFilter

        /// Each pupil once in each subject, also where he has it both with his class and with his group.
        var learners: [(pupil: PeriodResults.Pupil, taught: ReportedSubject)] {
            byLearner { one in one.pupils.map { (pupil: $0, taught: one) } }
        }

        /// Something about each of the ``learners``.
        ///
        /// - Parameter facts: one for each pupil of a subject, in their order.
        func byLearner<Fact>(_ facts: (ReportedSubject) -> [Fact]) -> [Fact] {
            var known: [String: Set<UUID>] = [:]
            var found: [Fact] = []
            for one in taught {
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

    /// The list of all groups, which a school's page has only behind its totals.
    static let list = "groups"

    let report: any SchoolReport.Type
    let scope: ReportScope
    let taught: [ReportedSubject]
    let visit: Visit

    var all: Row { Row(taught: taught, filter: ReportFilter()) }

    /// A school has too many groups for a page.
    var listsGroups: Bool { scope.level != .school || scope.isWhole || scope.filter != ReportFilter() }

    /// - Parameter cells: those behind a row's title.
    func tables(columns: [TableColumn], in tx: borrowing Transaction, cells: (Row) -> [ReportCell]) throws -> [ReportTable] {
        func table(_ title: String, _ first: String, _ rows: [(title: ReportCell, row: Row)], isFolded: Bool) -> ReportTable {
            let total = rows.count > 1 ? [ReportRow([.text(visit.tr("In all"))] + cells(all), isTotal: true)] : []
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
            (title: ReportCell.text(one.title).opening(one.resultsAddress), row: Row(taught: [one], filter: one.filter))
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

    /// Names that teacher to a reader other than himself.
    func naming() -> [ReportFigure] {
        guard let teacher, scope.level != .own else { return [] }
        return [ReportFigure(visit.tr("Teacher"), .staff([teacher]))]
    }

    /// The report of one teacher is signed by him.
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
                ReportCell.staff([teacher]).opening(scope.address(report, filter)), Row(taught: byTeacher[teacher] ?? [], filter: filter)
            )
        }
    }

    private func bySubject() -> [(title: ReportCell, row: Row)] {
        Dictionary(grouping: taught, by: \.subject).sorted { $0.key < $1.key }.map { subject, own in
            let filter = ReportFilter(subject: subject)
            return (ReportCell.text(subject).opening(scope.address(report, filter)), Row(taught: own, filter: filter))
        }
    }
}
