import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a teacher has left to write at one school in the present period.
struct OwnDue: Encodable, Sendable, Equatable {
    let heading: String
    let deadline: String?
    let gaps: [ReportLink]

    /// Returns what the user has left to write, for each of his schools where something is due.
    static func all(_ visit: Visit, in tx: borrowing Transaction) throws -> [OwnDue] {
        let teacher = visit.viewer.personID
        let today = visit.today
        let schools = try Directory.workplaces(of: visit.viewer, .enterLessons, in: tx).sorted()
        var found: [OwnDue] = []
        for school in schools where try OutsideMarks.school(school, visit, in: tx) == nil {
            let timetable = try SchoolTimetable.of(school: school, in: tx)
            let period = StudyPeriods(timetable.calendar, grade: nil, today: today).period(on: today)
            guard let keeping = try JournalKeeping.of([teacher], in: period, timetable, today: today, in: tx),
                let due = keeping.teachers[teacher]?.due, !due.isEmpty
            else { continue }
            let name = schools.count > 1 ? try Directory.school(school, in: tx)?.name : nil
            let gaps = due.links(visit) { list in
                ReportAddress(school: school, level: .own, year: period.year, part: period.part, filter: ReportFilter(list: list.key))
                    .page(KeepingReport.self)
            }
            found.append(
                OwnDue(
                    heading: visit.tr("%@: left to do", [name, period.title(visit)].compactMap(\.self).joined(separator: ", ")),
                    deadline: ResultWindow.deadline(period, keeping.rules, visit), gaps: gaps))
        }
        return found
    }
}
