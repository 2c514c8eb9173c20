import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A club, a course or another group with a journal of its own, and the period or year that is printed of it.
struct GroupPeriod: JournalPeriod {
    let group: ClubTimetable.Group
    let timetable: SchoolTimetable
    let periods: StudyPeriods
    let period: StudyPeriods.Period
    let parts: ResultParts
    let today: Day

    var journalID: UUID { group.id }

    /// Creates the whole year of a group; nil if the school has terms, but none in that year.
    ///
    /// A course that is somebody's subject has the periods of his grade.
    ///
    /// - Parameter day: narrows the year to the period of this day.
    init?(_ group: ClubTimetable.Group, _ timetable: SchoolTimetable, year: Int, on day: Day? = nil, today: Day) {
        guard let september = Day(year: year, month: 9, day: 1) else { return nil }
        let own: OwnSubject? = timetable.curricula.all.first { $0.groupID == group.id && StudyPeriods.year(of: $0.first) == year }
        let grade: Int? = own.flatMap { timetable.grades[$0.classID] }
        // Without terms, the only period is the year of the day that is given.
        periods = StudyPeriods(timetable.calendar, grade: grade, today: september)
        guard let whole = periods.period("\(year)") else { return nil }
        self.group = group
        self.timetable = timetable
        self.today = today
        period = day.map(periods.period(on:)) ?? whole
        parts = ResultParts(periods, year: year, grade: grade ?? 0)
    }

    /// Reads the group that the request's path names and the period that its query names; without one, the present year.
    ///
    /// A path that names the school finds closed groups too.
    static func asked(_ visit: Visit, in tx: borrowing Transaction) throws -> GroupPeriod {
        let id: UUID = try visit.uuid("group")
        let named: UUID? = try? visit.uuid("school")
        let school: UUID = try named ?? ClubLessons.group(id, in: tx).schoolID
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx).seen {
            try Directory.schools(of: visit.viewer, .closePeriods, in: tx).contains { $0.id == school }
        }
        guard let group = timetable.clubs.group(id) else { throw Problem.notFound }
        let today: Day = visit.today
        let key: String = visit.query(PeriodSwitch.input) ?? ""
        let own: OwnSubject? = group.purpose == .individual ? timetable.curricula.all.first { $0.groupID == id } : nil
        let periods: StudyPeriods = StudyPeriods(timetable.calendar, grade: own.flatMap { timetable.grades[$0.classID] }, today: today)
        let now: StudyPeriods.Period = periods.period(on: today)
        let present: Int = timetable.calendar.terms.isEmpty && today < now.starts ? now.year - 1 : now.year
        let year: Int = Int(key.prefix(4)).flatMap { (2_000...2_100).contains($0) ? $0 : nil } ?? present
        if timetable.calendar.hides(year: year) { throw Learners.ofEarlierYear }
        let day: Day? = periods.period(key).flatMap { $0.isYear ? nil : $0.lastDay }
        guard let found = GroupPeriod(group, timetable, year: year, on: day, today: today) else { throw Problem.notFound }
        return found
    }

    /// The same group in the whole of its year.
    var wholeYear: GroupPeriod { GroupPeriod(group, timetable, year: period.year, today: today) ?? self }

    /// Whether the group is a subject of somebody's curriculum in this year.
    var isOwnSubject: Bool {
        timetable.curricula.all.contains { $0.groupID == group.id && $0.first <= parts.year.ends && parts.year.starts <= $0.last }
    }
}
