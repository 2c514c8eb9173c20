import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// Orders pupils of the scope by class and surname, and makes the first cells of their rows.
struct ReportPupils {
    private let scope: ReportScope
    private let classes: [UUID: (place: Int, one: ReportClass)]
    private let places: [UUID: Int]

    /// - Parameter pupils: all who will be listed.
    init(_ pupils: [UUID], _ scope: ReportScope, in tx: borrowing Transaction) throws {
        self.scope = scope
        classes = Dictionary(scope.classes.enumerated().map { ($1.id, (place: $0, one: $1)) }, uniquingKeysWith: { $1 })
        places = Dictionary(try ReportNames.sorted(Array(Set(pupils)), in: tx).enumerated().map { ($1, $0) }, uniquingKeysWith: { $1 })
    }

    /// Returns the rows sorted by class and surname; rows of one pupil keep their order.
    func sorted<Row>(_ rows: [Row], by key: (Row) -> (pupil: UUID, schoolClass: UUID)) -> [Row] {
        rows.enumerated().map { index, row in
            let (pupil, schoolClass) = key(row)
            return (order: (classes[schoolClass]?.place ?? 0, places[pupil] ?? 0, index), row: row)
        }.sorted { $0.order < $1.order }.map(\.row)
    }

    func sorted(_ pupils: [PeriodResults.Pupil]) -> [PeriodResults.Pupil] { sorted(pupils) { ($0.id, $0.classID) } }

    /// Returns a pupil's name cell, linked to his report card if the user may open it.
    func name(_ pupil: UUID, of schoolClass: UUID) -> ReportCell {
        guard scope.mayOpen(pupil) else { return .pupil(pupil) }
        let period = classes[schoolClass]?.one.days.key
        return ReportCell.pupil(pupil).opening(Routes.address("/journal/children/{child}/results", pupil, query: ["period": period]))
    }

    /// A table of pupils, with their classes where the scope has several.
    func table(
        _ title: String = "", columns: [TableColumn], rows: [(pupil: UUID, schoolClass: UUID, cells: [ReportCell])],
        isFolded: Bool = false,
        _ visit: Visit
    ) -> ReportTable {
        let hasClasses = classes.count > 1 && scope.level.kind != .schoolClass
        return ReportTable(
            title, columns: [TableColumn(visit.tr("Pupil"))] + (hasClasses ? [TableColumn(visit.tr("Class"), .figure)] : []) + columns,
            rows: sorted(rows) { ($0.pupil, $0.schoolClass) }.map { row in
                let ofClass: [ReportCell] = hasClasses ? [.text(classes[row.schoolClass]?.one.name.text)] : []
                return ReportRow([name(row.pupil, of: row.schoolClass)] + ofClass + row.cells)
            }, isNumbered: true, isFolded: isFolded)
    }
}
