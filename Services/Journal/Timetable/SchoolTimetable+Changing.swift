import Foundation
import Kernel

extension SchoolTimetable {
    /// Returns the day from which forms offer to change the timetable: today, or tomorrow once one of today's lessons has begun.
    ///
    /// In the summer it is the first day of the coming school year.
    func firstUntouchedDay(at now: Date, in zone: SchoolZone) -> Day {
        let today: Day = zone.day(of: now)
        let hasBegun: Bool = grades.keys.contains { schoolClass in
            slots(of: schoolClass, on: today).contains { slot in
                zone.date(today, bell(slot.number, of: schoolClass, on: today)?.starts ?? .midnight) <= now
            }
        }
        return max(hasBegun ? today + 1 : today, calendar.firstDay(ofYearWith: today))
    }
}
