import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// The lists behind the figures of the class teacher's report and of the sheets.
struct ClassLists {
    private typealias Row = (pupil: UUID, schoolClass: UUID, cells: [ReportCell])

    let scope: ReportScope
    let visit: Visit

    func body(_ name: String, in tx: borrowing Transaction) throws -> ReportBody {
        if let isListed = SubjectFigures.values(inList: name) {
            let rows = try pupils(in: tx).flatMap { pupil in
                pupil.values.filter { isListed($0.value) && (scope.filter.subject ?? $0.key) == $0.key }.sorted { $0.key < $1.key }
                    .map { Row(pupil.id, pupil.classID, [.text($0.key), .mark($0.value)]) }
            }
            let columns = [TableColumn(visit.tr("Subject")), TableColumn(visit.tr("Mark"), .mark)]
            return try body(SubjectFigures.title(ofList: name, visit), columns, rows, in: tx)
        }
        guard let figure = ClassFigure.all.first(where: { $0.list == name }) else { throw Problem.notFound }
        let title = figure.title(visit)
        switch figure {
        case .movement(let kind):
            return try movement(kind, title, in: tx)
        case .missed(let kind):
            let absences = try ClassAbsences(scope, scope.countedDays, in: tx)
            let rows = absences.pupils.flatMap { schoolClass, pupils in
                pupils.compactMap { pupil -> Row? in
                    let count = absences.count(of: pupil, in: schoolClass)
                    return kind.count(count) == 0 ? nil : Row(pupil, schoolClass, [.number(kind.count(count)), .number(count.days)])
                }
            }
            return try body(title, [TableColumn(title, .figure), TableColumn(visit.tr("Whole days missed"), .figure)], rows, in: tx)
        case .standing, .notAssessed:
            let listed = try pupils(in: tx).filter(figure.counts)
            let table = Self.standings("", listed, try ReportPupils(listed.map(\.id), scope, in: tx), visit)
            return ReportBody(title: title, parts: [ReportPart(tables: [table])])
        case .passed, .quality, .degree:
            let counted = try pupils(in: tx).filter(figure.counts)
            let rows = counted.map { Row($0.id, $0.classID, [.mark($0.lowest), .text($0.standing?.title(visit))]) }
            var body = try body(title, [TableColumn(visit.tr("Lowest mark"), .mark), TableColumn(visit.tr("Category"))], rows, in: tx)
            let figures = Figures(counted.compactMap(\.lowest))
            body.parts[0].figures =
                Figures.ladder.reversed().filter { figures[$0] > 0 }.map {
                    ReportFigure(visit.tr("Count as «%@»", $0), .number(figures[$0]))
                }
            body.parts[0].notes = [SubjectFigures.formulas(visit)]
            return body
        }
    }

    /// Returns a table of pupils with their means and the subjects that decide their category.
    static func standings(_ title: String, _ pupils: [PeriodResults.Pupil], _ list: ReportPupils, isFolded: Bool = false, _ visit: Visit)
        -> ReportTable
    {
        let rows = pupils.map { pupil in
            let telling = pupil.values.filter { pupil.standing?.tellingValues.contains($0.value) == true }.sorted { $0.key < $1.key }
            let words = telling.map { "\($0.key) — \($0.value)" }.joined(separator: ", ")
            return Row(pupil.id, pupil.classID, [.text(words), .hundredths(Figures(pupil.values.values).mean)])
        }
        let columns = [TableColumn(visit.tr("Subjects")), TableColumn(visit.tr("Average"), .figure)]
        guard rows.allSatisfy({ $0.cells[0] == .empty }) else {
            return list.table(title, columns: columns, rows: rows, isFolded: isFolded, visit)
        }
        return list.table(
            title, columns: [columns[1]], rows: rows.map { Row($0.pupil, $0.schoolClass, [$0.cells[1]]) }, isFolded: isFolded, visit)
    }

    private func pupils(in tx: borrowing Transaction) throws -> [PeriodResults.Pupil] {
        try PeriodResults(scope.classes, today: scope.today, in: tx).pupils(of: scope.classes)
    }

    private func movement(_ kind: ClassFigure.Movement, _ title: String, in tx: borrowing Transaction) throws -> ReportBody {
        let movement = scope.movement(scope.countedDays)
        switch kind {
        case .start:
            return try body(title, [], scope.classes.flatMap { one in movement.atStart(of: one.id).map { Row($0, one.id, []) } }, in: tx)
        case .end:
            return try body(title, [], scope.classes.flatMap { one in one.pupils.map { Row($0, one.id, []) } }, in: tx)
        case .arrived, .left:
            let moves = movement.moves(of: scope.classes.map(\.id)).filter { $0.isArrival == (kind == .arrived) }.sorted { $0.day < $1.day }
            let words = try MoveWords(moves, scope, visit, in: tx)
            let rows = moves.map { Row($0.personID, $0.classID, words.cells(of: $0)) }
            return try body(title, MoveWords.columns(isArrival: kind == .arrived, visit), rows, in: tx)
        }
    }

    private func body(_ title: String, _ columns: [TableColumn], _ rows: [Row], in tx: borrowing Transaction) throws -> ReportBody {
        let list = try ReportPupils(rows.map(\.pupil), scope, in: tx)
        return ReportBody(title: title, parts: [ReportPart(tables: [list.table(columns: columns, rows: rows, visit)])])
    }
}
