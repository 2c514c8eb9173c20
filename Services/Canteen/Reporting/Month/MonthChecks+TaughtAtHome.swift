import Directory
import Events
import Foundation
import Kernel
import Postgres

extension MonthChecks {
    /// Returns the school days on which a child has a category of compensation without being taught at home, or the reverse (SM-9).
    static func homeMismatches(
        of booked: BookedMonth, _ roster: MonthRoster, entitled: [Period], today: Day, in transaction: borrowing Transaction
    ) throws -> [Finding] {
        let calendar: SchoolDays = try Directory.schoolDays(of: booked.school, in: transaction)
        let periods: [HomePeriod] = calendar.homePeriods.filter { $0.kind == .taughtAtHome }
        var found: [Finding] = []
        for pupil in Set(entitled.map(\.pupil) + periods.compactMap(\.pupilID)) {
            for day in booked.month.days where day <= today && roster.isInClass(pupil, on: day) {
                let isAtHome: Bool = periods.contains { $0.pupilID == pupil && $0.first <= day && day <= $0.last }
                let isEntitled: Bool = entitled.contains { $0.pupil == pupil && $0.first <= day && day <= $0.last }
                // Without Journal's calendar nothing is known about who is taught at home.
                guard isAtHome != isEntitled, calendar.byCalendar(day, for: roster.seat(of: pupil, on: day)?.classID) == true else {
                    continue
                }
                found.append(Finding(kind: isAtHome ? .notCompensated : .notAtHome, subject: .pupil(pupil), day: day))
            }
        }
        return found
    }
}
