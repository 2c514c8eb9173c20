import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The figures of the scope's classes in each begun period of its year, counting the pupils at that period's end.
struct YearFigures: Sendable {
    let scope: ReportScope
    /// The scope's periods, and after them the year.
    let parts: [ResultPart]
    /// How many pupils have each lowest mark, by the index in `parts` and then by class.
    private let counts: [Int: [UUID: [String: Int]]]

    init(_ scope: ReportScope, in tx: borrowing Transaction) throws {
        let parts = scope.parts.all.filter { !$0.isForHeads && scope.parts.days(of: $0).firstDay <= scope.today }
        var asked: [(place: Int, classID: UUID, pupil: UUID, part: String)] = []
        let settings: SubjectSettings = try SubjectSettings.of(school: scope.school.id, in: tx)
        var uncounted: [UUID: Set<String>] = [:]
        for (place, part) in parts.enumerated() {
            for one in scope.classes(in: part) {
                guard let own = one.markedPart?.key else { continue }
                uncounted[one.id] = uncounted[one.id] ?? settings.withoutResults(grade: one.name.grade, year: scope.year)
                asked += one.pupils.map { (place: place, classID: one.id, pupil: $0, part: own) }
            }
        }
        let skipped: [(classID: UUID, subject: String)] = uncounted.flatMap { id, subjects in subjects.map { (id, $0) } }
        var counts: [Int: [UUID: [String: Int]]] = [:]
        for (place, schoolClass, lowest, count) in try tx.rows(
            """
            select place, class_id, (\(Figures.ladder)::text[])[step], count(*)
            from unnest(\(asked.map(\.place)), \(asked.map(\.classID)), \(asked.map(\.pupil)), \(asked.map(\.part)))
                as asked (place, class_id, pupil, part)
            cross join lateral (
                select min(array_position(\(Figures.ladder)::text[], value)) as step from result
                where person_id = asked.pupil and year = \(scope.year) and part = asked.part and not ended
                    and subject <> \(Behaviour.subject) and (asked.class_id, subject) not in (
                        select * from unnest(\(skipped.map(\.classID))::uuid[], \(skipped.map(\.subject))::text[]))) lowest
            where step is not null group by place, class_id, step
            """, as: Int.self, UUID.self, String.self, Int.self)
        {
            counts[place, default: [:]][schoolClass, default: [:]][lowest] = count
        }
        self.scope = scope
        self.parts = parts
        self.counts = counts
    }

    func figures(of classes: [ReportClass], in part: ResultPart) -> Figures {
        let byClass = parts.firstIndex(of: part).flatMap { counts[$0] } ?? [:]
        return Figures(counts: classes.reduce(into: [:]) { $0.merge(byClass[$1.id] ?? [:], uniquingKeysWith: +) })
    }

    /// Returns a part's name, marked «not over» while it lasts.
    func title(_ part: ResultPart, _ visit: Visit) -> String {
        let days = scope.parts.days(of: part)
        let name = days.isYear ? visit.tr("Year") : visit.format.term(days.name)
        return scope.goesOn(part) ? visit.tr("%@ (not over)", name) : name
    }

    /// Quality by period: for each parallel of a school, for each class of a parallel, or of one class.
    func chart(_ visit: Visit) -> ReportChart? {
        let shown = parts.filter { $0 != .year || parts.count == 1 }
        func group(_ label: String, _ classes: [ReportClass], _ level: ReportLevel) -> ReportChart.Group {
            ReportChart.Group(
                label, values: shown.map { figures(of: classes, in: $0).quality },
                address: scope.address(ClassTeacherReport.self, at: level))
        }
        let series = shown.map { title($0, visit) }
        guard scope.level == .school else {
            let groups = scope.classes.map { group($0.name.compact, [$0], .schoolClass($0.id)) }
            return ReportChart(visit.tr("Quality by period"), series: series, groups: groups)
        }
        // A class that ended during the year counts in its parallel while it was there.
        let classes = Dictionary(grouping: scope.classes(in: .year), by: \.name.grade).filter { $0.key > 1 }.sorted { $0.key < $1.key }
        return ReportChart(
            visit.tr("Quality by parallel and period"), series: series,
            groups: classes.map { group("\($0.key)", $0.value, .parallel($0.key)) })
    }
}
