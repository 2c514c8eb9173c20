import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A class and the period or year that its printed papers cover.
struct ClassPeriod: Sendable {
    let plan: ClassPlan
    let periods: StudyPeriods
    let period: StudyPeriods.Period
    let parts: ResultParts
    let today: Day

    var record: ClassRecord { plan.record }

    /// The periods covered: all periods of a whole year, or else the single period.
    var terms: [StudyPeriods.Period] { period.isYear && !parts.periods.isEmpty ? parts.periods : [period] }

    /// - Parameter key: names the period; nil or an unknown key means today's.
    init(_ plan: ClassPlan, key: String?, today: Day) {
        self.plan = plan
        self.today = today
        periods = plan.periods
        period = periods.period(key) ?? periods.period(on: today)
        parts = ResultParts(periods, year: period.year, grade: plan.record.name.grade)
    }

    /// Reads the class that the request's path names and the period that its query names.
    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        guard let record = try Directory.schoolClass(try visit.uuid("class"), in: tx) else { throw Problem.notFound }
        let timetable = try SchoolTimetable.of(school: record.schoolID, only: record.id, in: tx).seen {
            try Directory.decide(visit.viewer, .closePeriods, about: .schoolClass(record.id), on: visit.today, in: tx) == .allowed
        }
        let key: String = visit.query(PeriodSwitch.input) ?? ""
        if let year = Int(key.prefix(4)), timetable.calendar.hides(year: year) { throw Learners.ofEarlierYear }
        self.init(ClassPlan(record, timetable, today: visit.today), key: visit.query(PeriodSwitch.input), today: visit.today)
    }

    /// Returns this class and period as a report's scope, which knows who of a past roll was in another grade then.
    func scope(_ visit: Visit, in tx: borrowing Transaction) throws -> ReportScope {
        try ReportScope(
            ReportAddress(school: record.schoolID, level: .schoolClass(record.id), year: period.year, part: period.part),
            isAllowed: true, visit, in: tx)
    }

    /// The results that are set when a term ends: its own, and after the last one those of the year.
    func results(after term: StudyPeriods.Period) -> [ResultPart] {
        term == parts.periods.last ?? term ? Array(parts.all.drop { $0 != term.part }) : [term.part]
    }

    /// Returns the range of days in which a pupil's arrival or departure is noted beside his name.
    ///
    /// It includes holidays within the year, but not the summer, when all go on to the next class.
    func moves(in term: StudyPeriods.Period) -> (first: Day, last: Day) {
        let last = term.lastDay == parts.year.lastDay ? term.lastDay : term.ends + 1
        return (CountedDays(term, among: periods, today: today).start, min(last, today))
    }
}
