import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Отчёт классного руководителя»: arrivals and departures, pupils by category, the rates of `Figures`, absences.
package enum ClassTeacherReport: SchoolReport {
    package static let key = "class-teacher"

    package static func title(_ visit: Visit) -> String { visit.tr("Report of the class teacher") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("The three figures, the best and the failing by name") }

    package static func title(at level: ReportLevel, _ visit: Visit) -> String {
        level.kind == .schoolClass ? title(visit) : visit.tr("Passed and quality")
    }

    package static func page(at address: ReportAddress) -> String? {
        guard case .schoolClass(let id) = address.level, address.filter == ReportFilter() else { return nil }
        return Routes.address("/journal/classes/{class}/report", id, query: ["year": address.year, "part": address.part?.key])
    }

    package static func picture(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportChart? {
        try YearFigures(scope, in: tx).chart(visit)
    }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        if let list = scope.filter.list { return try ClassLists(scope: scope, visit: visit).body(list, in: tx) }
        return try body(ClassResults(scope, in: tx), visit, in: tx)
    }

    static func body(_ read: ClassResults, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let scope = read.scope
        guard !scope.classes.isEmpty else { return ReportBody(parts: []) }
        let hasClassParts = scope.level.kind == .schoolClass || (scope.isWhole && scope.level.kind == .parallel)
        let all = read.results.pupils(of: scope.classes)
        let moves = hasClassParts ? scope.classes.flatMap { read.movement.moves(of: [$0.id]) } : []
        let listed = all.filter { hasClassParts || $0.standing == .failing }.map(\.id) + moves.map(\.personID)
        let list = try ReportPupils(listed, scope, in: tx)
        let words = try MoveWords(moves, scope, visit, in: tx)
        if scope.level.kind == .schoolClass {
            let sheet = ReportLink(SheetReport.title(visit), scope.address.page(SheetReport.self))
            return ReportBody(
                notices: read.notices(visit), links: [sheet] + read.links(visit),
                parts: scope.classes.map { part(of: $0, read, list, words, visit) })
        }
        var parts = [
            ReportPart(
                figures: figures(ClassFigure.formulas + ClassFigure.ofMovement, of: scope.classes, read, visit),
                tables: [
                    byClass(read, visit), bySubject(of: scope.classes, read, visit),
                    ClassLists.standings(
                        PupilStanding.failing.title(visit), all.filter { $0.standing == .failing }, list, isFolded: true, visit),
                ], notes: notes(visit), isLandscape: true)
        ]
        if hasClassParts {
            let signers = try ReportSigners(scope, visit, in: tx)
            parts += scope.classes.map { one in
                var part = part(of: one, read, list, words, visit)
                (part.title, part.signatures, part.notes) = (one.name.text, signers.of(schoolClass: one.id), [])
                return part
            }
        }
        return ReportBody(notices: read.notices(visit), links: read.links(visit), parts: parts)
    }

    private static func part(of one: ReportClass, _ read: ClassResults, _ list: ReportPupils, _ words: MoveWords, _ visit: Visit)
        -> ReportPart
    {
        let pupils = read.results.pupils(of: [one])
        let named = [PupilStanding.failing, .oneThree, .oneFour, .allFives, .fours].map { standing in
            let isFolded = standing == .allFives || standing == .fours || pupils.count { $0.standing == standing } > 6
            return ClassLists.standings(standing.title(visit), pupils.filter { $0.standing == standing }, list, isFolded: isFolded, visit)
        }
        let incomplete: ReportTable = list.table(
            visit.tr("Marks are lacking"), columns: [TableColumn(visit.tr("Subjects"))],
            rows: pupils.filter { !$0.lacking.isEmpty }.map {
                (pupil: $0.id, schoolClass: one.id, cells: [ReportCell.text($0.lacking.joined(separator: ", "))])
            }, isFolded: true, visit)
        let shown = one.markedPart == nil ? ClassFigure.ofMovement + ClassFigure.ofMissed : ClassFigure.all
        let moves = read.movement.moves(of: [one.id]).sorted { $0.day < $1.day }
        let moved = [true, false].map { isArrival in
            list.table(
                isArrival ? visit.tr("Who arrived") : visit.tr("Who left the class"),
                columns: MoveWords.columns(isArrival: isArrival, visit),
                rows: moves.filter { $0.isArrival == isArrival }.map {
                    (pupil: $0.personID, schoolClass: one.id, cells: words.cells(of: $0))
                },
                isFolded: true, visit)
        }
        return ReportPart(
            figures: figures(shown, of: [one], read, visit),
            tables: named + [incomplete, bySubject(of: [one], read, visit)] + moved,
            notes: notes(visit))
    }

    private static func figures(_ shown: [ClassFigure], of classes: [ReportClass], _ read: ClassResults, _ visit: Visit) -> [ReportFigure] {
        let figures = ClassFigures(of: classes, read)
        return shown.map { ReportFigure($0.title(visit), figures[$0].opening(read.scope.address(Self.self, ReportFilter(list: $0.list)))) }
    }

    private static func byClass(_ read: ClassResults, _ visit: Visit) -> ReportTable {
        let counts = ClassFigure.ofMovement + ClassFigure.ofStandings + ClassFigure.ofMissed
        return ReportTable(
            visit.tr("Class by class"),
            columns: [TableColumn(visit.tr("Class"))] + SubjectFigures.formulaColumns(visit)
                + counts.map { TableColumn($0.title(visit), .figure, isTurned: true) },
            rows: ClassRows(read.scope, visit).rows(of: Self.self) { row in
                let figures = ClassFigures(of: row.classes, read)
                return ClassFigure.all.map { figures[$0].opening(read.scope.address(Self.self, row.filter(list: $0.list))) }
            })
    }

    private static func bySubject(of classes: [ReportClass], _ read: ClassResults, _ visit: Visit) -> ReportTable {
        ReportTable(
            visit.tr("Subject by subject"), columns: [TableColumn(visit.tr("Subject"))] + read.subjects.columns(visit),
            rows: read.results.subjectFigures(of: classes).sorted { $0.key < $1.key }.map { subject, figures in
                ReportRow(
                    [.text(subject)]
                        + read.subjects.cells(figures) { read.scope.address(Self.self, ReportFilter(list: $0, subject: subject)) })
            }, isFolded: true)
    }

    private static func notes(_ visit: Visit) -> [String] {
        [
            SubjectFigures.formulas(visit),
            visit.tr(
                "In the figures of a class each pupil counts with his lowest mark, and stands in one category. Who moved within the school counts where he is at the period's end, but his absences stay in the class of their lessons."
            ),
        ]
    }
}
