import Foundation
import Kernel

extension GroupPurpose {
    /// Returns how many hours a meeting of some minutes counts as; at least one.
    ///
    /// An extended day is counted in clock hours, to the nearest. Other groups have hours of 45 minutes, of which the last may be
    /// ten minutes short, so that two lessons of 40 minutes are two hours.
    func hours(ofMinutes minutes: Int) -> Int { max(1, self == .extendedDay ? (minutes + 30) / 60 : (minutes + 10) / 45) }
}

extension SchoolTimetable {
    /// Returns how many hours a lesson counts as: one, unless it is a longer meeting within a group's weekly hours.
    func teachingHours(at place: LessonChange.Place, of group: UUID) -> Int {
        clubs.group(group)?.purpose.hours(ofMinutes: bell(at: place, of: group)?.minutes ?? 0) ?? 1
    }

    /// Returns the clock hours of a group's meeting as `15:00–15:45`; nil for a class's lesson or a meeting outside the weekly hours.
    func clockHours(at place: LessonChange.Place, of group: UUID) -> String? {
        hours(ofMeeting: place.number, of: group, on: place.day).map { "\($0.starts.text)–\($0.ends.text)" }
    }
}
