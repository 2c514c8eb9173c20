import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Внеурочная занятость»: a class's pupils by courses with their weekly hours (AF-4). A school's page also lists its groups' journals.
package enum ExtracurricularReport: SchoolReport {
    package static let key: String = "extracurricular"
    package static let needsGradebook: Bool = false
    package static let isKept: Bool = false
    /// How many courses fit on a page in portrait orientation.
    private static let uprightCourses: Int = 12

    package static func title(_ visit: Visit) -> String { visit.tr("Extracurricular load") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("Who takes which courses, and for how many hours a week") }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        // Groups are often formed in the holidays, which belong to the period before them.
        let isPresent: Bool = scope.days.firstDay <= scope.today && scope.today <= min(scope.days.ends, scope.parts.year.lastDay)
        let day: Day = isPresent ? scope.today : scope.days.countingDay(today: scope.today)
        let pupils: [UUID] = scope.classes.flatMap(\.pupils)
        let groups: OwnGroups = try OwnGroups.of(pupils, in: tx)
        let settings: SubjectSettings = try SubjectSettings.of(school: scope.school.id, in: tx)
        let most: Int = try AssessmentRules.of(school: scope.school.id, in: tx).extracurricularHours
        let loads: [UUID: ExtracurricularLoad] = Dictionary(
            scope.classes.map { ($0.id, ExtracurricularLoad($0, on: day, groups, settings, mostHours: most)) }, uniquingKeysWith: { $1 })
        let isClass: Bool = scope.level.kind == .schoolClass
        let notes: [String] = [
            visit.tr("Hours of 45 minutes a week, as of %@. «+» is a course whose hours are not entered.", visit.format.date(day)),
            visit.tr("Clubs, the extended day and subjects of a pupil's curriculum are not counted."),
        ]
        var parts: [ReportPart] = []
        if !isClass {
            let tables: [ReportTable] =
                [byClass(loads, most: most, scope, visit)] + (scope.level == .school ? [try journals(scope, visit, in: tx)] : [])
            parts.append(ReportPart(tables: tables.filter { !$0.rows.isEmpty }, notes: loads.isEmpty ? [] : [notes[1]]))
        }
        if isClass || scope.isWhole {
            let list: ReportPupils = try ReportPupils(pupils, scope, in: tx)
            let signers: ReportSigners = try ReportSigners(scope, visit, in: tx)
            for one in scope.classes {
                guard let load = loads[one.id], isClass || !load.pupils.isEmpty else { continue }
                let figures: [ReportFigure] = zip(warnings(most, visit), counts(of: [load])).map { ReportFigure($0, $1) }
                parts.append(
                    ReportPart(
                        isClass ? "" : one.name.text, figures: figures, tables: [sheet(load, of: one.id, list, visit)], notes: notes,
                        signatures: signers.of(schoolClass: one.id), isLandscape: load.courses.count > uprightCourses))
            }
        }
        return ReportBody(notices: loads.isEmpty ? [] : scope.whereSheetsAre(visit), parts: parts)
    }

    private static func warnings(_ mostHours: Int, _ visit: Visit) -> [String] {
        [visit.tr("Without a course"), visit.tr("More than %@ hours", mostHours)]
    }

    private static func counts(of loads: [ExtracurricularLoad]) -> [ReportCell] {
        [loads.flatMap(\.idle).count, loads.flatMap(\.overloaded).count].map { ReportCell.number($0).alarming($0 > 0) }
    }

    private static func cell(_ hours: Int) -> ReportCell { hours.isMultiple(of: 100) ? .number(hours / 100) : .hundredths(hours) }

    private static func sheet(_ load: ExtracurricularLoad, of schoolClass: UUID, _ list: ReportPupils, _ visit: Visit) -> ReportTable {
        let warned: [(words: String, pupils: [UUID])] = Array(zip(warnings(load.mostHours, visit), [load.idle, load.overloaded]))
        let rows: [ReportRow] = list.sorted(load.pupils) { ($0, schoolClass) }.map { pupil in
            let hours: [ReportCell] = load.courses.map { course in course.hours[pupil].map { $0 == 0 ? .text("+") : cell($0) } ?? .empty }
            let warning: String? = warned.first { $0.pupils.contains(pupil) }?.words
            let sums: [ReportCell] = [cell(load.total(of: pupil)).alarming(warning != nil), .text(warning)]
            return ReportRow([ReportCell.pupil(pupil)] + hours + sums)
        }
        let titles: [String] = load.courses.map(\.title) + [visit.tr("Weekly hours in all")]
        return ReportTable(
            columns: [TableColumn(visit.tr("Pupil"))] + titles.map { TableColumn($0, .mark, isTurned: true) } + [
                TableColumn(visit.tr("Note"))
            ],
            rows: rows, isNumbered: true)
    }

    private static func byClass(_ loads: [UUID: ExtracurricularLoad], most: Int, _ scope: ReportScope, _ visit: Visit) -> ReportTable {
        ReportTable(
            columns: [TableColumn(visit.tr("Class"))]
                + ([visit.tr("Pupils in all")] + warnings(most, visit)).map { TableColumn($0, .figure) },
            rows: ClassRows(scope, visit).rows(of: Self.self) { row in
                let own: [ExtracurricularLoad] = row.classes.compactMap { loads[$0.id] }
                return [.number(own.flatMap(\.pupils).count)] + counts(of: own)
            })
    }

    /// Returns the groups that have met in the period, closed ones included, with the links to their printed journals of the year.
    private static func journals(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportTable {
        let groups: [ClubTimetable.Group] = scope.timetable.clubs.groups
        let counted: [(UUID, Int)] = try tx.rows(
            """
            select class_id, count(*) from lesson
            where class_id = any(\(groups.map(\.id))) and day between \(scope.days.starts) and \(min(scope.days.ends, scope.today))
            group by class_id
            """, as: UUID.self, Int.self)
        let held: [UUID: Int] = Dictionary(counted, uniquingKeysWith: { $1 })
        let query: TeacherAddress.Query = ["period": scope.parts.year.key]
        let school: UUID = scope.school.id
        let rows: [ReportRow] = groups.filter { held[$0.id] != nil }.map { group in
            let files: [ReportCell] = [
                .text("PDF").opening(
                    Routes.address("/journal/schools/{school}/groups/{group}/journal.pdf", school, group.id, query: query)),
                .text("XLSX").opening(
                    Routes.address("/journal/schools/{school}/groups/{group}/journal.xlsx", school, group.id, query: query)),
            ]
            return ReportRow([.text(group.heading), .number(held[group.id])] + (scope.isWhole ? [] : files))
        }
        let files: [TableColumn] = ["PDF", "XLSX"].map { TableColumn($0, .mark, group: visit.tr("Journal of the year")) }
        return ReportTable(
            visit.tr("Journals of groups"),
            columns: [TableColumn(visit.tr("Group")), TableColumn(visit.tr("Meetings held"), .figure)] + (scope.isWhole ? [] : files),
            rows: rows, isFolded: !scope.classes.isEmpty)
    }
}
