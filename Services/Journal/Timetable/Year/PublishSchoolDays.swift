import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes which days are school days for which classes. Subsidies, the kitchen and the library follow it.
///
/// Monday to Friday of a term are school days for every class, however little of its timetable has been entered.
/// A Saturday or Sunday is one for the classes whose timetable has lessons on it. Clubs, courses and changes of single
/// lessons neither make a school day nor end one.
package struct PublishSchoolDays {
    let timetable: SchoolTimetable

    /// Publishes only if something has changed. The caller must hold a lock on the school.
    func run(on today: Day, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let school = timetable.school
        let calendar = timetable.calendar
        let stored = try transaction.first("select days from school_days where school_id = \(school)", as: JSON<SchoolDaysChanged>.self)
        let known = stored?.value
        guard known != nil || !calendar.terms.isEmpty || !calendar.unusual.isEmpty else { return }
        // The federal calendar of meals covers a calendar year, and so reaches into the school year before this one.
        let classDays = try weekendDays(since: calendar.firstDay(ofYearBegunBy: today - 366), in: transaction)
        let working = Set(calendar.unusual.filter { $0.value.worksAs.map { $0 <= 5 } ?? false }.keys)
        func state(version: Int64) -> SchoolDaysChanged {
            SchoolDaysChanged(
                schoolID: school, version: version, terms: calendar.general.map { TermDays(first: $0.starts, last: $0.ends) },
                daysOff: Set(calendar.unusual.keys).subtracting(working).sorted(), workingDays: working.sorted(), classDays: classDays)
        }
        if let known, known == state(version: known.version) { return }
        let days = state(version: (known?.version ?? 0) + 1)
        try transaction.execute(
            """
            insert into school_days (school_id, days) values (\(school), \(JSON(days)))
            on conflict (school_id) do update set days = excluded.days
            """)
        try outbox.publish(days, in: transaction)
    }

    /// The days on which classes follow the timetable of a Saturday or Sunday.
    /// Classes with the same days are listed together.
    private func weekendDays(since first: Day, in transaction: borrowing Transaction) throws -> [DaysOfClasses] {
        let calendar = timetable.calendar
        let weekend = timetable.lines(inYearWith: first).filter { $0.weekday > 5 }
        guard !weekend.isEmpty else { return [] }
        let voluntary = try transaction.rows(
            "select id from study_group where id = any(\(weekend.map(\.group))) and kind not in ('wholeClass', 'subgroup', 'merged')",
            as: UUID.self)
        let lines = weekend.filter { !voluntary.contains($0.group) }
        let days = Set(calendar.general.filter { $0.starts <= $0.ends }.flatMap { $0.starts...$0.ends }).union(calendar.unusual.keys)
        var daysByClass: [UUID: [Day]] = [:]
        for day in days.filter({ first <= $0 }).sorted() {
            guard let weekday = calendar.weekday(followedOn: day), weekday > 5 else { continue }
            let week = calendar.cycleWeek(of: day)
            let held = lines.filter { $0.weekday == weekday && $0.holds(on: day) && $0.weeks.holds(inWeek: week) }
            for schoolClass in Set(held.flatMap { timetable.classes(of: $0.group) }) { daysByClass[schoolClass, default: []].append(day) }
        }
        return Dictionary(grouping: daysByClass.keys) { daysByClass[$0] ?? [] }
            .map { DaysOfClasses(classIDs: $0.value.sorted(), days: $0.key) }
            .sorted { $0.classIDs.lexicographicallyPrecedes($1.classIDs) }
    }

    /// A page of what was published last, for republishing.
    package static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [SchoolDaysChanged] {
        try transaction.rows(
            "select days from school_days where \(page.rows(by: "school_id"))",
            as: JSON<SchoolDaysChanged>.self
        ).map(\.value)
    }
}
