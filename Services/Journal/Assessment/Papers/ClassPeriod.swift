import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A class and the period or year that its printed papers cover.
struct ClassPeriod: JournalPeriod {
    let plan: ClassPlan
    let periods: StudyPeriods
    let period: StudyPeriods.Period
    let parts: ResultParts
    let today: Day

    var record: ClassRecord { plan.record }
    var journalID: UUID { record.id }
    var timetable: SchoolTimetable { plan.timetable }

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

    func kind(of subject: String, _ settings: SubjectSettings) -> SubjectKind {
        settings.kind(of: subject, grade: record.name.grade, year: period.year)
    }

    /// Returns the extracurricular subjects in which the class has a recorded lesson in the period, in alphabetical order.
    func extracurricularSubjects(in tx: borrowing Transaction) throws -> [String] {
        let settings: SubjectSettings = try SubjectSettings.of(school: record.schoolID, in: tx)
        let taught: [String] = try tx.rows(
            "select distinct subject from lesson where day between \(period.starts) and \(period.ends) and \(WrittenLesson.isOf(record.id))",
            as: String.self)
        return taught.filter { kind(of: $0, settings).isExtracurricular }.sorted()
    }

    /// Returns this class and period as a report's scope, which knows who of a past roll was in another grade then.
    func scope(_ visit: Visit, in tx: borrowing Transaction) throws -> ReportScope {
        try ReportScope(
            ReportAddress(school: record.schoolID, level: .schoolClass(record.id), year: period.year, part: period.part),
            isAllowed: true, visit, in: tx)
    }
}
