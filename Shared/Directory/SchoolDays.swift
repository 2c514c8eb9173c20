public import Events
public import Foundation
public import Kernel
public import Postgres

/// Which days are school days for the classes of one school, by Journal's calendar.
public struct SchoolDays: Sendable, Equatable {
    private var terms: [TermDays] = []
    private var daysOff: Set<Day> = []
    private var workingDays: Set<Day> = []
    /// The classes that have lessons on a day on which the others have none.
    private var classesByDay: [Day: Set<UUID>] = [:]

    /// In days. A longer gap between two terms is not a holiday: the terms inside it have not been entered.
    private static let longestHolidays = 125

    /// The days of a school that has no calendar.
    public init() {}

    public init(_ event: SchoolDaysChanged) {
        terms = event.terms
        daysOff = Set(event.daysOff)
        workingDays = Set(event.workingDays)
        for some in event.classDays {
            for day in some.days { classesByDay[day, default: []].formUnion(some.classIDs) }
        }
    }

    /// Whether a class has lessons on a day; Monday to Friday where the calendar does not cover the day.
    ///
    /// - Parameter schoolClass: Nil asks whether any class of the school has.
    public func isSchoolDay(_ day: Day, for schoolClass: UUID? = nil) -> Bool {
        byCalendar(day, for: schoolClass) ?? (day.weekday <= 5)
    }

    /// Returns whether a class has lessons on a day; nil for a day that the calendar does not cover.
    ///
    /// It covers its terms, the holidays between them, the summer after them, and every day that it names.
    public func byCalendar(_ day: Day, for schoolClass: UUID? = nil) -> Bool? {
        if let classes = classesByDay[day], schoolClass.map(classes.contains) ?? true { return true }
        if workingDays.contains(day) { return true }
        if daysOff.contains(day) { return false }
        if terms.contains(where: { $0.first <= day && day <= $0.last }) { return day.weekday <= 5 }
        return isInHolidays(day) ? false : nil
    }

    private func isInHolidays(_ day: Day) -> Bool {
        guard let ended = terms.lazy.map(\.last).filter({ $0 < day }).max() else { return false }
        if terms.contains(where: { day < $0.first && ended.days(until: $0.first) <= Self.longestHolidays }) { return true }
        // The school year is over, and the next one has no terms yet.
        return ended.year == day.year && ended.month >= 5 && day.month <= 8
    }
}

extension Directory {
    /// Returns a subquery of a school's `SchoolDaysChanged` as JSON, for a page that has no statement to spare.
    public static func calendar(ofSchool id: SQL) -> SQL {
        "(select told.days from directory_school_days told where told.id = \(id) and not told.ended)"
    }

    /// The school days of a school; an empty calendar until Journal has published one.
    public static func schoolDays(of school: UUID, in tx: borrowing Transaction) throws -> SchoolDays {
        let recalled = tx.memory(Recalled.self)
        if let known = recalled.schoolDays[school] { return known }
        let told = try tx.first(
            "select days from directory_school_days where id = \(school) and not ended", as: JSON<SchoolDaysChanged>.self)
        let days = told.map { SchoolDays($0.value) } ?? SchoolDays()
        recalled.schoolDays[school] = days
        return days
    }

    /// Stores Journal's calendars, unless newer ones are stored.
    ///
    /// - Returns: the schools whose calendars were written.
    @discardableResult
    public static func apply(_ told: [Told<SchoolDaysChanged>], in tx: borrowing Transaction) throws -> [UUID] {
        let states = newest(told)
        guard !states.isEmpty else { return [] }
        let events = states.map(\.event)
        return try tx.rows(
            """
            insert into directory_school_days as t (id, days, ended, epoch, version, told_at)
            select * from unnest(
                \(events.map(\.schoolID)), \(events.map { JSON($0) }), \(events.map(\.ended)), \(states.map(\.epoch)),
                \(events.map(\.version)), \(states.map(\.at)))
            on conflict (id) do update set
                days = excluded.days, ended = excluded.ended, epoch = excluded.epoch, version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) > (t.epoch, t.version)
            returning id
            """, as: UUID.self)
    }
}
