import Directory
import Events
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// «Сводная ведомость»: every result of a class's year, with the council's decision (AR-5).
package enum SummaryReport: SchoolReport {
    package static let key = "summary"
    package static let isYearly = true

    package static func title(_ visit: Visit) -> String { visit.tr("Summary sheet") }
    package static func purpose(_ visit: Visit) -> String { visit.tr("All periods, the year, examinations and final marks") }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        guard scope.filter.list == nil else { throw Problem.notFound }
        let isClass = scope.level.kind == .schoolClass
        var parts = isClass ? [] : [ReportPart(tables: [byClass(try YearFigures(scope, in: tx), visit)])]
        if isClass || scope.isWhole { parts += try sheets(scope, isTitled: !isClass, visit, in: tx) }
        return ReportBody(notices: PeriodResults.exceptions(among: scope.classes, scope, visit) + scope.whereSheetsAre(visit), parts: parts)
    }

    /// Returns the summary as a chapter of a class's book; the caller has checked that the user may see the class.
    static func paperParts(ofClass id: UUID, year: Int, _ visit: Visit, in tx: borrowing Transaction) throws -> [Paper.Part] {
        guard let record = try Directory.schoolClass(id, in: tx) else { throw Problem.notFound }
        let address = ReportAddress(school: record.schoolID, level: .schoolClass(id), year: year, part: .year)
        let scope = try ReportScope(address, isWhole: true, isAllowed: true, visit, in: tx)
        var parts = try sheets(scope, isTitled: false, visit, in: tx)
        for index in parts.indices { parts[index].title = title(visit) }
        return try ReportNames(of: parts, in: tx).paperParts(parts, notices: scope.notices(visit), entry: title(visit))
    }

    private static func sheets(_ scope: ReportScope, isTitled: Bool, _ visit: Visit, in tx: borrowing Transaction) throws -> [ReportPart] {
        let leavers = Dictionary(scope.classes.map { ($0.id, Self.leavers(of: $0, scope)) }, uniquingKeysWith: { $1 })
        func listed(_ one: ReportClass) -> [UUID] { one.pupils + (leavers[one.id] ?? [:]).keys.sorted() }
        let everybody = scope.classes.flatMap(listed)
        let marked = scope.classes.filter { $0.markedPart != nil }.flatMap(listed)
        var results: [UUID: [String: [String: String]]] = [:]
        for (pupil, part, subjects, values) in try tx.rows(
            """
            select person_id, part, array_agg(subject), array_agg(value) from result
            where person_id = any(\(marked)) and year = \(scope.year) and not ended group by person_id, part
            """, as: UUID.self, String.self, [String].self, [String].self)
        {
            results[pupil, default: [:]][part] = Dictionary(zip(subjects, values), uniquingKeysWith: { $1 })
        }
        let list = try ReportPupils(everybody, scope, in: tx)
        let signers = try ReportSigners(scope, visit, in: tx)
        let orders = try PupilOrders(of: everybody, school: scope.school.id, in: tx)
        let children = Dictionary(try Directory.children(everybody, in: tx).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        return scope.classes.filter { !isTitled || !$0.pupils.isEmpty }.map { one in
            var departures = [UUID: String]()
            var decisions = [UUID: String]()
            for (pupil, day) in leavers[one.id] ?? [:] {
                let isGirl = children[pupil]?.gender == .female
                departures[pupil] = isGirl ? visit.tr("she left on %@", day.short) : visit.tr("he left on %@", day.short)
                decisions[pupil] = orders.behind(pupil, isArrival: false, one.id, on: day)?.paper?.asOrder(visit)
            }
            for pupil in one.pupils {
                decisions[pupil] = orders.concluding(scope.year, of: pupil)?.decision(about: children[pupil], grade: one.name.grade, visit)
            }
            let table = sheet(of: one, results, departures: departures, decisions: decisions, list, scope, visit)
            return ReportPart(isTitled ? one.name.text : "", tables: [table], signatures: signers.of(schoolClass: one.id))
        }
    }

    /// Returns the first day away of each pupil who left a class during the year; he keeps his row (AR-4).
    private static func leavers(of one: ReportClass, _ scope: ReportScope) -> [UUID: Day] {
        var leavers: [UUID: Day] = [:]
        for stay in scope.stays.stays(in: one.id) where !one.pupils.contains(stay.personID) {
            guard let until = stay.until, one.days.firstDay <= until, until < one.countingDay else { continue }
            leavers[stay.personID] = max(until + 1, leavers[stay.personID] ?? until)
        }
        return leavers
    }

    /// Returns a class's summary table.
    ///
    /// - Parameter results: the values by pupil, then by the part's key, then by subject.
    private static func sheet(
        of one: ReportClass, _ results: [UUID: [String: [String: String]]], departures: [UUID: String], decisions: [UUID: String],
        _ list: ReportPupils, _ scope: ReportScope, _ visit: Visit
    ) -> ReportTable {
        let all = one.markedPart == nil ? [.year] : one.parts.all
        let pupils = list.sorted(one.pupils + Array(departures.keys)) { ($0, one.id) }.map { pupil -> (id: UUID, parts: [ResultPart]) in
            guard departures[pupil] != nil else { return (pupil, all) }
            // What he got after he had left is not this class's to show.
            return (pupil, all.filter { scope.stays.stay(of: pupil, on: one.parts.days(of: $0).lastDay)?.classID == one.id })
        }
        var known: Set<String> = []
        for (pupil, parts) in pupils { for part in parts { known.formUnion((results[pupil]?[part.key] ?? [:]).keys) } }
        let subjects = known.subtracting([Behaviour.subject]).sorted() + (known.contains(Behaviour.subject) ? [Behaviour.subject] : [])
        var rows: [ReportRow] = []
        for (pupil, parts) in pupils {
            let decision = ReportCell.text(decisions[pupil])
            for part in parts {
                let days = one.parts.days(of: part)
                let card =
                    scope.mayOpen(pupil) ? Routes.address("/journal/children/{child}/results", pupil, query: ["period": days.key]) : nil
                let name = ReportCell.text(days.isYear ? one.parts.title(part, visit) : visit.format.term(days.name)).opening(card)
                let marks: [ReportCell] = subjects.map { .mark(results[pupil]?[part.key]?[$0]) }
                let isLast = part == all.last
                let decided: [ReportCell] = isLast && departures[pupil] == nil ? [decision] : []
                rows.append(ReportRow([.pupil(pupil), name] + marks + decided, isTotal: isLast))
            }
            guard let words = departures[pupil] else { continue }
            let nothing = Array(repeating: ReportCell.empty, count: subjects.count)
            rows.append(ReportRow([.pupil(pupil), .text(words)] + nothing + [decision], isTotal: true))
        }
        return ReportTable(
            columns: [TableColumn(visit.tr("Pupil")), TableColumn(visit.tr("Period"), .figure)]
                + subjects.map { TableColumn($0, .mark, isTurned: true) } + [TableColumn(visit.tr("Decision of the council"))],
            rows: rows, isNumbered: true)
    }

    private static func byClass(_ year: YearFigures, _ visit: Visit) -> ReportTable {
        let scope = year.scope
        let formulas: [(figure: ClassFigure, value: KeyPath<Figures, Int?>)] = [(.passed, \.passed), (.quality, \.quality)]
        let columns = formulas.flatMap { formula in
            year.parts.map { TableColumn(year.title($0, visit), .figure, group: formula.figure.title(visit) + ", %") }
        }
        return ReportTable(
            visit.tr("Class by class"), columns: [TableColumn(visit.tr("Class"))] + columns,
            rows: ClassRows(scope, visit).rows(of: Self.self) { row in
                formulas.flatMap { formula in
                    year.parts.map { part in
                        var list = scope.address
                        (list.part, list.filter) = (part, row.filter(list: formula.figure.list))
                        return ReportCell.percent(year.figures(of: row.classes, in: part)[keyPath: formula.value])
                            .opening(list.page(ClassTeacherReport.self))
                    }
                }
            })
    }
}
