import Directory
import Foundation
import Kernel

/// Which lessons somebody misses: whole days, or a part of a single one.
package struct AbsenceTerm: Sendable, Hashable {
    package let from: Day
    /// The last day, included.
    package let until: Day
    /// The first lesson missed, in an absence of a single day; nil means from the morning.
    let firstLesson: Int?
    /// The last lesson missed, in an absence of a single day; nil means to the end of the day.
    let lastLesson: Int?

    package init(from: Day, until: Day, firstLesson: Int? = nil, lastLesson: Int? = nil) {
        self.from = from
        self.until = until
        self.firstLesson = firstLesson
        self.lastLesson = lastLesson
    }

    package var isWholeDays: Bool { firstLesson == nil && lastLesson == nil }

    package func takesIn(_ day: Day) -> Bool { from <= day && day <= until }

    func takesIn(_ number: Int, on day: Day) -> Bool {
        takesIn(day) && ExcusedHours(first: firstLesson, last: lastLesson).covers(number)
    }

    /// Whether a lesson is missed: by its bell where `hours` are given, and otherwise by its number. A meeting always goes by its number.
    func takesIn(_ number: Int, on day: Day, at bell: SchoolTimetable.Bell?, during hours: MissedHours?) -> Bool {
        guard let bell else { return takesIn(number, on: day) }
        let excused = ExcusedHours(first: firstLesson, last: lastLesson, hours: hours)
        return takesIn(day) && excused.covers(number, starts: bell.starts, ends: bell.ends)
    }

    /// Returns the hours of a part of a day by the bells of a class.
    func hours(in schoolClass: UUID, _ timetable: SchoolTimetable) -> MissedHours? {
        MissedHours(
            firstLesson: firstLesson, from: firstLesson.flatMap { timetable.bell($0, of: schoolClass, on: from)?.starts },
            lastLesson: lastLesson, until: lastLesson.flatMap { timetable.bell($0, of: schoolClass, on: until)?.ends })
    }

    /// Whether this term covers every lesson of another.
    func takesIn(_ other: AbsenceTerm) -> Bool {
        takesIn(other.from) && takesIn(other.until) && (firstLesson ?? .min) <= (other.firstLesson ?? .min)
            && (other.lastLesson ?? .max) <= (lastLesson ?? .max)
    }

    /// The lessons of a class that are missed on a day.
    func missed(_ timetable: SchoolTimetable, _ schoolClass: UUID, on day: Day) -> [SchoolTimetable.Slot] {
        timetable.slots(of: schoolClass, on: day).filter { takesIn($0.number, on: day) }
    }

    /// Returns the first day of the absence on which the class has a lesson to miss; nil if there is none.
    func firstSchoolDay(_ timetable: SchoolTimetable, _ schoolClass: UUID) -> Day? {
        (from...until).first { !missed(timetable, schoolClass, on: $0).isEmpty }
    }
}
