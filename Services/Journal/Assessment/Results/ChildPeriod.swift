import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A child, the periods of the child's school years, and the one of them that is shown.
struct ChildPeriod: Sendable {
    let child: ChildRecord
    let calendar: SchoolCalendar
    let periods: StudyPeriods
    let period: StudyPeriods.Period
    /// The child's class in the year of that period; nil where it is not known.
    let className: ClassName?

    /// - Parameter key: names the period; nil or an unknown key means today's, or a leaver's last.
    init(of id: UUID, key: String?, today: Day, in tx: borrowing Transaction) throws {
        guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
        self.child = child
        calendar = try SchoolCalendar.of(school: child.schoolID, in: tx)
        let years = try PupilYears(of: child, calendar, today: today, in: tx)
        periods = years.periods
        let lastDay: Day? = child.hasLeft ? try Directory.stays(ofPupils: [id], in: tx).last?.until : nil
        period = periods.period(key) ?? periods.period(on: min(today, lastDay ?? today))
        className = years.className(in: period.year)
    }
}
