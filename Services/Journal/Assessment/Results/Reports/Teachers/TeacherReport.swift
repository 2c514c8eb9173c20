import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Отчёт учителя-предметника»: each group's counts of marks, rates of `Figures`, and progress with its lessons.
package struct TeacherReport: SchoolReport, Sendable {
    package static let key = "teacher"
    package static let levels: Set<ReportLevel.Kind> = [.school, .parallel, .schoolClass, .own]
    static let missingList = "missing"

    package static func title(_ visit: Visit) -> String { visit.tr("Report of the subject teacher") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("Marks and quality by group; lessons planned, held and behind") }

    let scope: ReportScope
    let taught: [ReportedSubject]
    let subjects: SubjectFigures
    private let results: PeriodResults
    /// The progress of lesson plans, by group or class and then by subject.
    private let plans: [UUID: [String: PlanProgress]]

    init(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws {
        let (taught, results) = try ReportedSubject.all(in: scope, visit, in: tx)
        var plans: [UUID: [String: PlanProgress]] = [:]
        // Quarters and half-years are asked apart.
        for (days, some) in Dictionary(grouping: taught, by: { $0.schoolClass.days.starts...$0.schoolClass.days.ends }) {
            let classes = Set(some.map(\.schoolClass.id)).union(some.map(\.learners).filter { scope.timetable.clubs.group($0) != nil })
            let asked = Set(some.map { "\($0.learners) \($0.subject)" })
            for plan in try PlanProgress.of(classes.sorted(), scope.timetable, days: days, today: scope.today, in: tx) {
                let learners = plan.groupID ?? plan.classID
                if asked.contains("\(learners) \(plan.subject)") { plans[learners, default: [:]][plan.subject] = plan }
            }
        }
        let givesOnes = try AssessmentRules.of(school: scope.school.id, in: tx).givesOnes
        subjects = SubjectFigures(hasOnes: givesOnes || taught.contains { one in one.pupils.contains { $0.values[one.subject] == "1" } })
        self.scope = scope
        self.taught = taught
        self.results = results
        self.plans = plans
    }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        try TeacherReport(scope, visit, in: tx).body(visit, in: tx)
    }

    func figures(of row: TeacherRows.Row) -> Figures { Figures(row.learners.compactMap { $0.pupil.values[$0.taught.subject] }) }

    func missing(in row: TeacherRows.Row) -> [(pupil: PeriodResults.Pupil, taught: ReportedSubject)] {
        row.learners.filter { results.lacks($0.pupil, $0.taught.subject) }
    }

    func body(_ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let rows = TeacherRows(report: Self.self, scope: scope, taught: taught, visit: visit)
        if let list = scope.filter.list, list != TeacherRows.list { return try body(ofList: list, rows.all, visit, in: tx) }
        let lessons = [
            visit.tr("Marks not set"), visit.tr("Lessons held"), visit.tr("Lessons by the timetable"), visit.tr("Lessons by the plan"),
            visit.tr("Behind the plan"),
        ]
        let tables = try rows.tables(columns: subjects.columns(visit) + lessons.map { TableColumn($0, .figure, isTurned: true) }, in: tx) {
            cells(of: $0)
        }
        let gap = PeriodResults.gap(of: missing(in: rows.all).count, visit)
        let notes = [
            SubjectFigures.formulas(visit),
            visit.tr(
                "Lessons by the timetable are those until today, lessons by the plan those of the whole period. Behind are the plan's lines that were due and have no written lesson. A group without a plan has neither."
            ),
        ]
        return ReportBody(
            notices: gap + PeriodResults.exceptions(among: taught.map(\.schoolClass), scope, visit),
            parts: [
                ReportPart(figures: rows.naming(), tables: tables, notes: notes, signatures: try rows.signatures(in: tx), isLandscape: true)
            ])
    }

    private func cells(of row: TeacherRows.Row) -> [ReportCell] {
        let gradebooks = row.gradebooks
        let teacher: UUID? = row.teacher
        let followed = gradebooks.filter { $0.counts(inRowOf: teacher) }.compactMap { plans[$0.learners]?[$0.subject] }
        var register: String? = scope.address(Self.self, row.filter(list: TeacherRows.list))
        var plan = register
        if row.filter.group != nil, let one = row.taught.first {
            let query: TeacherAddress.Query = ["subject": one.subject, "period": one.schoolClass.days.key]
            register = one.isOpen ? TeacherAddress.register(one.schoolClass.id, group: one.group, query: query) : nil
            plan = one.isOpen ? followed.first?.address : nil
        }
        let planned: Int? = followed.isEmpty ? nil : followed.map(\.planned).reduce(0, +)
        let behind: Int? = followed.isEmpty ? nil : followed.map(\.behind).reduce(0, +)
        let held: Int = gradebooks.map { $0.lessons(of: teacher).held }.reduce(0, +)
        let scheduled: Int = gradebooks.map { $0.lessons(of: teacher).scheduled }.reduce(0, +)
        let lessons: [ReportCell] = [
            ReportCell.number(missing(in: row).count).opening(scope.address(Self.self, row.filter(list: Self.missingList))),
            ReportCell.number(held).opening(register), ReportCell.number(scheduled).opening(register),
            ReportCell.number(planned).opening(plan), ReportCell.number(behind).opening(plan).alarming(behind ?? 0 > 0),
        ]
        return subjects.cells(figures(of: row)) { scope.address(Self.self, row.filter(list: $0)) } + lessons
    }

    private func body(ofList name: String, _ all: TeacherRows.Row, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let isListed = SubjectFigures.values(inList: name)
        guard isListed != nil || name == Self.missingList else { throw Problem.notFound }
        let learners =
            isListed.map { isListed in all.learners.filter { $0.pupil.values[$0.taught.subject].map(isListed) == true } }
            ?? missing(in: all)
        let table = try ReportPupils(learners.map(\.pupil.id), scope, in: tx).table(
            columns: [TableColumn(visit.tr("Subject")), TableColumn(visit.tr("Mark"), .mark), TableColumn(visit.tr("Teacher"))],
            rows: learners.map { pupil, one in
                (
                    pupil.id, pupil.classID,
                    [ReportCell.text(one.subject).opening(one.resultsAddress), .mark(pupil.values[one.subject]), .staff(one.teachers)]
                )
            }, visit)
        let title = isListed == nil ? visit.tr("Marks not set") : SubjectFigures.title(ofList: name, visit)
        return ReportBody(title: title, parts: [ReportPart(tables: [table])])
    }
}
