import Foundation
import Kernel
import Web

extension SchoolTimetable {
    /// Returns why a class, or for nil the whole school, has no lessons on a day; nil for an ordinary free day.
    func whyFree(_ schoolClass: UUID?, on day: Day, _ visit: Visit) -> String? {
        if let special = self.calendar.unusual[day], special.worksAs == nil {
            return special.name.isEmpty ? visit.tr("A day off") : visit.tr("A day off: %@", special.name)
        }
        let calendar: SchoolCalendar = self.calendar.adding(holidays: ownHolidays(of: schoolClass))
        if calendar.weekday(followedOn: day) != nil, !calendar.breaks.contains(where: { $0.contains(day) }) {
            if schoolClass == nil, closedDays.closure(ofAll: [], on: day) == .suspended { return visit.tr("Lessons are suspended") }
            return hasWeek(schoolClass, on: day) ? nil : visit.tr("There is no timetable yet")
        }
        return calendar.holidayWords(on: day, visit) ?? visit.tr("There is no timetable yet")
    }
}

extension SchoolCalendar {
    /// For how many days after a term there are holidays for certain, though the next term has not been entered.
    private static let usualHolidays = 13

    /// Returns «Каникулы по 8 января», or their first day where the last is not known; nil outside holidays.
    func holidayWords(on day: Day, _ visit: Visit) -> String? {
        if let last = endOfAnyHolidays(on: day) { return visit.tr("Holidays through %@", visit.format.date(last)) }
        guard let ended = general.filter({ $0.starts <= day }).map(\.ends).max(), ended < day,
            day <= ended + Self.usualHolidays
        else { return nil }
        return visit.tr("Holidays from %@", visit.format.date(ended + 1))
    }
}
