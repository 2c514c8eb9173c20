import Foundation
import Kernel

/// The journal of a class or of a group, and the period or year of it that is printed.
protocol JournalPeriod: Sendable {
    /// The class or the group under which the lessons are recorded.
    var journalID: UUID { get }
    var timetable: SchoolTimetable { get }
    var periods: StudyPeriods { get }
    var period: StudyPeriods.Period { get }
    var parts: ResultParts { get }
    var today: Day { get }
}

extension JournalPeriod {
    /// The group whose journal it is; nil for a class.
    var club: ClubTimetable.Group? { timetable.clubs.group(journalID) }

    /// The periods covered: all periods of a whole year, or else the single period.
    var terms: [StudyPeriods.Period] { period.isYear && !parts.periods.isEmpty ? parts.periods : [period] }

    /// The results that are set when a term ends: its own, and after the last one those of the year.
    func results(after term: StudyPeriods.Period) -> [ResultPart] {
        term == parts.periods.last ?? term ? Array(parts.all.drop { $0 != term.part }) : [term.part]
    }

    /// Returns the range of days in which a pupil's arrival or departure is noted beside his name.
    ///
    /// It includes holidays within the year, but not the summer, when all go on to the next class.
    func moves(in term: StudyPeriods.Period) -> (first: Day, last: Day) {
        let last: Day = term.lastDay == parts.year.lastDay ? term.lastDay : term.ends + 1
        return (CountedDays(term, among: periods, today: today).start, min(last, today))
    }
}
