import Events
import Foundation
import Kernel

extension SchoolBells {
    /// Returns the shifts as `SchoolDaysChanged` carries them: the last rule that holds counts, and weekdays are the calendar's.
    ///
    /// A day that follows the timetable of another weekday gets rules of its own where that changes a class's shift.
    func publishedShifts(by calendar: SchoolCalendar) -> [ShiftOfClasses] {
        var rules: [ShiftOfClasses] = Self.rules(shifts, first: nil, last: nil)
        for (day, changes) in Dictionary(grouping: shiftChanges, by: \.first).sorted(by: { $0.key < $1.key }) {
            rules += Self.rules(Dictionary(changes.map { ($0.classID, $0.shift) }) { $1 }, first: day, last: nil)
        }
        rules += classHours.map {
            ShiftOfClasses(
                classIDs: $0.classIDs, shift: $0.shift, weekdays: $0.weekdays.isEmpty ? nil : $0.weekdays, first: $0.first, last: $0.last)
        }
        let byWeekday: Set<UUID> = Set(classHours.filter { !$0.weekdays.isEmpty }.flatMap(\.classIDs))
        for (day, unusual) in calendar.unusual.sorted(by: { $0.key < $1.key }) {
            guard let weekday = unusual.worksAs, weekday != day.weekday else { continue }
            var moved: [UUID: Int] = [:]
            for schoolClass in byWeekday {
                let followed: Int = source(of: schoolClass, on: day, following: weekday).shift
                if followed != source(of: schoolClass, on: day, following: day.weekday).shift { moved[schoolClass] = followed }
            }
            rules += Self.rules(moved, first: day, last: day)
        }
        return rules
    }

    private static func rules(_ shifts: [UUID: Int], first: Day?, last: Day?) -> [ShiftOfClasses] {
        Set(shifts.values).sorted().map { shift in
            ShiftOfClasses(classIDs: shifts.filter { $0.value == shift }.keys.sorted(), shift: shift, first: first, last: last)
        }
    }

    func hasBells(ofShift shift: Int) -> Bool { plans.keys.contains { $0.shift == shift } }

    /// Returns the shift that some classes have on some weekdays between two dates; nil if they have several.
    ///
    /// - Parameter weekdays: empty for every day.
    func onlyShift(of classes: [UUID], on weekdays: [Int], from first: Day, until last: Day?) -> Int? {
        let days: [Day] = [first] + daysOfChange(for: classes).filter { first < $0 && $0 <= (last ?? $0) }
        var found: Set<Int> = []
        for weekday in weekdays.isEmpty ? Array(1...6) : weekdays {
            for day in days { found.formUnion(classes.map { source(of: $0, on: day, following: weekday).shift }) }
        }
        return found.count == 1 ? found.first : nil
    }

    /// Returns the classes whose ticks still say what holds on the day `shown`, although another shift is planned for `day`.
    func classesPlannedOtherwise(among classes: [UUID], late: Set<UUID>, shown: Day, on day: Day) -> [UUID] {
        classes.filter { one in
            let isLate: Bool = late.contains(one)
            return isLate == (standingShift(of: one, on: shown) == 2) && isLate != (standingShift(of: one, on: day) == 2)
        }
    }

    /// Whether a record of `ClassHours` keeps a class out of its standing shift on a day from `first` on.
    func isShiftOverridden(of schoolClass: UUID, from first: Day) -> Bool {
        ([first] + daysOfChange(for: [schoolClass]).filter { first < $0 }).contains { day in
            (1...6).contains { source(of: schoolClass, on: day, following: $0).shift != standingShift(of: schoolClass, on: day) }
        }
    }

    /// Returns the days on which the shift or the own bells of any of some classes begin to be others, in their order.
    func daysOfChange(for classes: [UUID]) -> [Day] {
        guard !shiftChanges.isEmpty || !classHours.isEmpty else { return [] }
        let own: [ClassHours] = classHours.filter { $0.classIDs.contains(where: classes.contains) }
        let changed: [Day] = shiftChanges.filter { classes.contains($0.classID) }.map(\.first)
        return Set(changed + own.map(\.first) + own.compactMap { $0.last.map { $0 + 1 } }).sorted()
    }
}
