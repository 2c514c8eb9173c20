import Directory
import Events
import Foundation
import Kernel
import Postgres

extension SchoolTimetable {
    /// The timetable as the gradebooks of groups have it. A joint lesson stands in the journal of its first class, and is held
    /// there while any of its classes learns.
    package var ofGradebooks: SchoolTimetable {
        var books: SchoolTimetable = self
        books.isOfGradebooks = true
        return books
    }

    /// Returns what the periods at home leave of a class's lessons of a day: nothing in holidays, and cancelled ones in a suspension.
    func applyingHomePeriods(to slots: [Slot], of schoolClass: UUID, on day: Day) -> [Slot] {
        guard let closure = closedDays.closure(of: schoolClass, on: day) else { return slots }
        return slots.compactMap { slot -> Slot? in
            if slot.isHeld, closedDays.wasHeld(slot.key(in: schoolClass, on: day).lessonID) { return slot }
            if isOfGradebooks, let part = slot.part, closedDays.closure(ofAll: part.classIDs, on: day) == nil { return slot }
            guard closure == .suspended else { return nil }
            var cancelled: Slot = slot
            cancelled.isSuspended = slot.isHeld
            cancelled.isHeld = false
            return cancelled
        }
    }

    /// Whether periods at home close a day for every class of a group.
    func isClosed(for group: UUID, on day: Day) -> Bool { closedDays.closure(ofAll: classes(of: group), on: day) != nil }

    /// Whether a period at home has taken away a lesson that its teacher had only prepared.
    ///
    /// - Parameter group: the class or group that has the lesson.
    func isDropped(_ lesson: UUID, of group: UUID, on day: Day) -> Bool {
        closedDays.dropped(on: day).contains(lesson) && isClosed(for: group, on: day)
    }

    /// Returns a condition on `lesson` that leaves out what periods at home have taken from a class; nil if no day of it is closed.
    ///
    /// Those are the lessons that were only prepared, and the joint ones that went on without the class.
    func isNotSetAside(for schoolClass: UUID) -> SQL? {
        let ids: Set<UUID> = Set(schoolDays.homePeriods.filter { $0.classIDs.contains(schoolClass) }.map(\.id))
        let own: [EnteredPeriod] = enteredPeriods.filter { ids.contains($0.id) && ClosedDays.Closure($0.kind) != nil }
        let closed: [Day] = own.flatMap { Array($0.days) }.filter { closedDays.closure(of: schoolClass, on: $0) != nil }
        guard !closed.isEmpty else { return nil }
        let joint: [UUID] = partIDs(of: schoolClass).filter { classes(of: $0).count > 1 }
        let held: [UUID] = own.flatMap(\.heldLessons)
        let dropped: [UUID] = own.flatMap(\.droppedLessons)
        return """
            (day <> all(\(closed)::date[]) or id = any(\(held)::uuid[])
                or id <> all(\(dropped)::uuid[]) and coalesce(group_id <> all(\(joint)::uuid[]), true))
            """
    }

    /// Returns the holidays of a day's school year as a class has them, or for nil as all classes do.
    func holidays(of schoolClass: UUID?, inYearWith day: Day) -> [SchoolCalendar.Holidays] {
        calendar.adding(holidays: ownHolidays(of: schoolClass)).holidays(inYearWith: day)
    }

    /// Returns the days on which a class has holidays by a period at home, as unbroken ranges.
    func ownHolidays(of schoolClass: UUID?) -> [ClosedRange<Day>] {
        guard let schoolClass else { return [] }
        var found: [ClosedRange<Day>] = []
        for period in schoolDays.homePeriods where period.kind == .holidays && period.first <= period.last {
            guard period.classIDs.contains(schoolClass) else { continue }
            guard period.shift != nil else {
                found.append(period.first...period.last)
                continue
            }
            for day in period.first...period.last where schoolDays.applies(period, on: day, to: schoolClass) {
                if let run = found.last, run.upperBound + 1 == day {
                    found[found.count - 1] = run.lowerBound...day
                } else {
                    found.append(day...day)
                }
            }
        }
        return found
    }
}

extension LearningDay {
    /// Whether a suspension or remote lessons keep a pupil from his school's clubs. In holidays and on a frost day he may come.
    var keepsFromClubs: Bool { homePeriod?.kind == .suspended || homePeriod?.kind == .remote }
}

extension SchoolCalendar {
    /// Returns the calendar with further holidays, which may lie inside its terms.
    func adding(holidays: [ClosedRange<Day>]) -> SchoolCalendar {
        var longer: SchoolCalendar = self
        longer.breaks += holidays
        return longer
    }

    /// Returns the last day of the holidays that a day lies in, whether they are ``breaks``, lie between terms or are both in a row.
    func endOfAnyHolidays(on day: Day) -> Day? {
        func end(on day: Day) -> Day? { breaks.filter { $0.contains(day) }.map(\.upperBound).max() ?? endOfHolidays(on: day) }
        var last: Day? = end(on: day)
        while let known = last, !breaks.isEmpty, let later = end(on: known + 1) { last = later }
        return last
    }

    /// Adds the ``breaks`` of a school year to its other holidays. Holidays that touch each other become one range.
    func withBreaks(_ others: [Holidays], from begin: Day, through end: Day) -> [Holidays] {
        let own: [Holidays] = breaks.filter { begin <= $0.upperBound && $0.lowerBound <= end }
            .map { Holidays(first: $0.lowerBound, last: $0.upperBound, name: nil) }
        guard !own.isEmpty else { return others }
        var ranges: [Holidays] = []
        for one in (own + others.filter { $0.name == nil }).sorted(by: { $0.first < $1.first }) {
            if let before = ranges.last, one.first <= before.last + 1 {
                ranges[ranges.count - 1] = Holidays(first: before.first, last: max(before.last, one.last), name: nil)
            } else {
                ranges.append(one)
            }
        }
        return ranges + others.filter { $0.name != nil }
    }
}
