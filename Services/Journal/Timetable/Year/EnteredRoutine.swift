import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The weekdays and usual start that a school has entered for a class, from a day until the class's next entry (BS-3).
struct EnteredRoutine: Sendable, Equatable {
    let classID: UUID
    let first: Day
    /// Sorted, with 1 for Monday.
    let weekdays: [Int]
    let start: TimeOfDay?

    /// The weekdays of a class for which nothing is entered.
    static let usualWeekdays: [Int] = [1, 2, 3, 4, 5]

    /// Reads a school's entries in the order of their first days. Only `SchoolDaysDraft` should call it.
    static func read(school: UUID, in tx: borrowing Transaction) throws -> [EnteredRoutine] {
        try tx.records(
            "select class_id, from_on, weekdays, starts_at from class_routine where school_id = \(school) order by from_on, class_id"
        ) { row in
            try EnteredRoutine(classID: row["class_id"], first: row["from_on"], weekdays: row["weekdays"], start: row["starts_at"])
        }
    }

    /// Stores one week for several classes. It replaces their entries up to today that begin no earlier, and leaves planned ones.
    static func store(
        weekdays: [Int], start: TimeOfDay?, of classes: [UUID], from first: Day, today: Day, school: UUID, in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            delete from class_routine
            where school_id = \(school) and class_id = any(\(classes)) and from_on > \(first) and from_on <= \(today)
            """)
        try tx.execute(
            """
            insert into class_routine (school_id, class_id, from_on, weekdays, starts_at)
            select \(school), id, \(first), \(weekdays), \(start) from unnest(\(classes)::uuid[]) as id
            on conflict (school_id, class_id, from_on) do update set weekdays = excluded.weekdays, starts_at = excluded.starts_at
            """)
    }

    /// Returns a class's weeks on the days on which none of its lines holds, in the order of time.
    ///
    /// - Parameter entries: the class's own, in the order of their first days.
    static func routines(of schoolClass: UUID, entries: [EnteredRoutine], besides lines: [TimetableLine]) -> [ClassRoutine] {
        // Between two neighbouring bounds neither the timetable's presence nor the entry changes.
        let bounds: [Day] = Set(entries.map(\.first) + lines.compactMap(\.from) + lines.compactMap { $0.until.map { $0 + 1 } }).sorted()
        let firsts: [Day?] = [nil] + bounds
        let lasts: [Day?] = bounds.map { $0 - 1 } + [nil]
        var found: [ClassRoutine] = []
        for (first, last) in zip(firsts, lasts) {
            let day: Day? = first ?? last
            guard !lines.contains(where: { line in day.map(line.holds(on:)) ?? true }) else { continue }
            let entry: EnteredRoutine? = first.flatMap { first in entries.last { $0.first <= first } }
            let weekdays: [Int] = entry?.weekdays ?? usualWeekdays
            var begin: Day? = first
            if let before = found.last, before.last.map({ $0 + 1 }) == first, before.weekdays == weekdays, before.start == entry?.start {
                begin = found.removeLast().first
            }
            found.append(ClassRoutine(classID: schoolClass, weekdays: weekdays, start: entry?.start, first: begin, last: last))
        }
        return found
    }
}

extension SchoolTimetable {
    /// Whether a class learns on a day although no timetable lists its lessons (BS-3).
    package func hasUnlistedLessons(_ schoolClass: UUID, on day: Day) -> Bool {
        schoolDays.routine(of: schoolClass, on: day) != nil && schoolDays.learningDay(day, of: schoolClass).hasLessons
    }

    /// Returns the bells of a class on a day, by lesson number, whether or not it has those lessons.
    func bells(of schoolClass: UUID, on day: Day) -> [Int: Bell] {
        ringing.bells(of: schoolClass, on: day, following: calendar.weekday(followedOn: day) ?? day.weekday)
    }
}
