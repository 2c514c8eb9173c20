import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Движение учащихся»: pupils at the start, arrived, left and at the end, by class and grade, with name lists (MV-7).
package struct MovementReport: SchoolReport {
    /// A figure of the report; the raw value names its list in an address.
    private enum Figure: String, CaseIterable {
        case start, arrived, left, end

        func title(_ visit: Visit) -> String {
            switch self {
            case .start: visit.tr("Pupils at the beginning")
            case .arrived: visit.tr("Arrived")
            case .left: visit.tr("Left the class")
            case .end: visit.tr("Pupils at the end")
            }
        }

        func shortTitle(_ visit: Visit) -> String {
            self == .start ? visit.tr("At its beginning") : self == .end ? visit.tr("At its end") : title(visit)
        }

        func value(_ count: MovementCount) -> Int {
            switch self {
            case .start: count.atStart
            case .arrived: count.arrived
            case .left: count.left
            case .end: count.atEnd
            }
        }
    }

    package static let key = "movement"
    package static let needsGradebook: Bool = false

    package static func title(_ visit: Visit) -> String { visit.tr("Movement of pupils") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("Who arrived and who left, from where and to where") }

    package static func page(at address: ReportAddress) -> String? {
        guard [.school, .parallel].contains(address.level.kind) else { return nil }
        return Routes.address("/journal/schools/{school}/movement", address.school, query: address.query(nil))
    }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let report = MovementReport(scope: scope, visit: visit, movement: scope.movement(scope.commonDays))
        guard let list = scope.filter.list else { return try report.overview(in: tx) }
        guard let figure = Figure(rawValue: list) else { throw Problem.notFound }
        let table = try report.list(figure, in: tx)
        return ReportBody(title: figure.title(visit), parts: [ReportPart(tables: [table])])
    }

    private let scope: ReportScope
    private let visit: Visit
    private let movement: PupilMovement

    private var classIDs: [UUID] { scope.classes.map(\.id) }

    private func overview(in tx: borrowing Transaction) throws -> ReportBody {
        let outer = movement.moves(of: classIDs)
        let inner = classIDs.flatMap { movement.moves(of: [$0]) }.filter { $0.isArrival && !outer.contains($0) }
        let summer = SummerMovement(scope)
        let words = try MoveTables(outer + inner + (summer?.moves ?? []), scope, visit, in: tx)
        let hasSeveral = scope.classes.count > 1
        var tables = [words.table(visit.tr("Who arrived and who left"), outer), words.table(betweenClasses: inner)]
        for index in tables.indices { tables[index].isFolded = hasSeveral }
        let counted = classIDs.first.flatMap { movement.days[$0] } ?? scope.counted
        var notes = [
            visit.tr(
                "At the beginning are the pupils of %@, at the end those of %@. A move in the holidays belongs to the period after them.",
                visit.format.date(counted.start), visit.format.date(counted.end)),
            visit.tr("Pupils of a class's first list have not arrived: they were there before."),
        ]
        if hasSeveral {
            notes.append(visit.tr("A move between classes counts for both of them, but not for the parallel or school that he stays in."))
        }
        let part = ReportPart(
            figures: zip(Figure.allCases, cells(classIDs, ReportFilter())).map { ReportFigure($0.title(visit), $1) },
            tables: (hasSeveral ? [byClass] : []) + tables, notes: notes)
        var parts: [ReportPart] = [part]
        if let summer { parts.append(try summer.part(words, scope, visit, in: tx)) }
        return ReportBody(parts: scope.classes.isEmpty ? [] : parts)
    }

    private var byClass: ReportTable {
        ReportTable(
            columns: [TableColumn(visit.tr("Class"))] + Figure.allCases.map { TableColumn($0.shortTitle(visit), .figure) },
            rows: scope.rowsByClass(Self.self, visit, cells: cells))
    }

    private func cells(_ classes: [UUID], _ filter: ReportFilter) -> [ReportCell] {
        let count = movement.count(of: classes)
        return Figure.allCases.map { figure in
            var list = filter
            list.list = figure.rawValue
            return ReportCell.number(figure.value(count)).opening(scope.address(Self.self, list))
        }
    }

    private func list(_ figure: Figure, in tx: borrowing Transaction) throws -> ReportTable {
        if figure == .arrived || figure == .left {
            let moves = movement.moves(of: classIDs).filter { $0.isArrival == (figure == .arrived) }
            return try MoveTables(moves, scope, visit, in: tx).table("", moves)
        }
        let pupils = scope.classes.map { Set(figure == .start ? movement.atStart(of: $0.id) : movement.atEnd(of: $0.id)) }
        let sorted = try ReportNames.sorted(Array(pupils.joined()), in: tx)
        let rows = zip(scope.classes, pupils).flatMap { one, own in
            sorted.filter(own.contains).map { ReportRow([.pupil($0), .text(one.name.text)]) }
        }
        return ReportTable(columns: [TableColumn(visit.tr("Pupil")), TableColumn(visit.tr("Class"))], rows: rows, isNumbered: true)
    }
}
