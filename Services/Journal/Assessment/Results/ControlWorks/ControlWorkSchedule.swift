import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «График оценочных процедур»: the days of each class's control works, with the held ones apart from the planned.
package struct ControlWorkSchedule: SchoolReport {
    package static let key = "control-works"
    package static let isKept = false

    package static func title(_ visit: Visit) -> String { visit.tr("Schedule of assessments") }
    package static func purpose(_ visit: Visit) -> String {
        visit.tr("The days of tests and exams, by class and subject")
    }

    private let scope: ReportScope
    private let visit: Visit
    private let works: [UUID: [ControlWork]]

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let works: [UUID: [ControlWork]] = try ControlWork.of(
            scope.classes.map(\.id), scope.timetable, from: scope.days.firstDay, to: scope.days.lastDay,
            today: scope.today, in: tx)
        let schedule = ControlWorkSchedule(scope: scope, visit: visit, works: works)
        let isClass: Bool = scope.level.kind == .schoolClass
        var parts: [ReportPart] = isClass ? [] : [ReportPart(tables: [schedule.byClass], notes: [schedule.note])]
        if isClass || scope.isWhole {
            parts += scope.classes.filter { works[$0.id] != nil }.map { one in
                ReportPart(
                    isClass ? "" : one.name.text, tables: [schedule.byMonth(one), schedule.byDay(one)],
                    notes: isClass ? [schedule.note] : [], isLandscape: true)
            }
        }
        return ReportBody(notices: scope.whereSheetsAre(visit), parts: parts)
    }

    private var note: String {
        visit.tr(
            "Tests come from lesson plans and from what teachers have announced. A test is held once it stands in the gradebook."
        )
    }

    private var countColumns: [TableColumn] {
        [visit.tr("In all"), visit.tr("Tests held"), visit.tr("Tests to come"), visit.tr("Tests not recorded")]
            .map { TableColumn($0, .figure) }
    }

    private func isHeld(_ work: ControlWork) -> Bool { work.isRecorded && work.day <= scope.today }

    private func counts(_ works: [ControlWork]) -> [ReportCell] {
        let held: Int = works.count(where: isHeld)
        let unrecorded: Int = works.count { $0.isUnrecorded(on: scope.today) }
        return [
            .number(works.count), .number(held), .number(works.count - held - unrecorded),
            ReportCell.number(unrecorded).alarming(unrecorded > 0),
        ]
    }

    /// The subject, with the group that writes it.
    private func subject(of work: ControlWork) -> String {
        let part: SchoolTimetable.Part? = work.key.groupID.flatMap(scope.timetable.part)
        return [work.subject, part?.title].compactMap(\.self).joined(separator: ", ")
    }

    private var byClass: ReportTable {
        ReportTable(
            visit.tr("Class by class"), columns: [TableColumn(visit.tr("Class"))] + countColumns,
            rows: ClassRows(scope, visit).rows(of: Self.self) { row in
                counts(row.classes.flatMap { works[$0.id] ?? [] })
            })
    }

    /// Subjects by months, with the days of the works in the cells.
    private func byMonth(_ one: ReportClass) -> ReportTable {
        let months: [Day] = (scope.days.firstDay...max(scope.days.firstDay, scope.days.lastDay))
            .filter { $0.day == 1 || $0 == scope.days.firstDay }
        let rows: [ReportRow] = Dictionary(grouping: works[one.id] ?? [], by: subject).sorted { $0.key < $1.key }.map {
            name, own in
            let days: [ReportCell] = months.map { month in
                let within: [ControlWork] = own.filter { ($0.day.year, $0.day.month) == (month.year, month.month) }
                return .text(within.map(\.day.short).joined(separator: ", "))
            }
            return ReportRow([.text(name)] + days + counts(own))
        }
        let titles: [TableColumn] = months.map { TableColumn(visit.format.month($0, thisYear: $0.year)) }
        return ReportTable(columns: [TableColumn(visit.tr("Subject"))] + titles + countColumns, rows: rows)
    }

    private func byDay(_ one: ReportClass) -> ReportTable {
        let columns: [TableColumn] = [
            TableColumn(visit.tr("Date")), TableColumn(visit.tr("Lesson"), .figure), TableColumn(visit.tr("Subject")),
            TableColumn(visit.tr("What it is about")), TableColumn(visit.tr("State of the test")),
        ]
        let rows: [ReportRow] = (works[one.id] ?? []).map { work in
            let unheld: String =
                work.isUnrecorded(on: scope.today)
                ? visit.tr("the test is not recorded") : visit.tr("the test is planned")
            return ReportRow([
                .day(work.day), .number(work.key.number), .text(subject(of: work)), .text(work.title),
                .text(isHeld(work) ? visit.tr("the test is held") : unheld),
            ])
        }
        return ReportTable(visit.tr("Tests day by day"), columns: columns, rows: rows, isFolded: true)
    }
}
