import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What a school's tables say about the days of its classes in all years. Journal's pages and the published event both come from it.
///
/// Monday to Friday of a term are school days for every class, however little of its timetable has been entered.
/// A Saturday or Sunday is one for the classes whose timetable has lessons on it. Clubs, courses and changes of single
/// lessons neither make a school day nor end one.
struct SchoolDaysDraft: Sendable {
    /// A class that the school has or had.
    struct KnownClass: Sendable {
        let id: UUID
        let grade: Int
        let hasEnded: Bool
    }

    let school: UUID
    let calendar: SchoolCalendar
    /// The grade of each class that the school has or had, by its ID.
    let grades: [UUID: Int]
    private(set) var homePeriods: [HomePeriod] = []
    private(set) var shifts: [ShiftOfClasses] = []
    private var weekendDays: [UUID: [Day]] = [:]

    /// Reads the days of a school. Only `TimetableSnapshot` should call it.
    ///
    /// - Parameters:
    ///   - timetable: the lessons of the whole school, before any period at home applies to them.
    ///   - lines: all lines of that timetable.
    init(_ timetable: SchoolTimetable, lines: [TimetableLine], in transaction: borrowing Transaction) throws {
        school = timetable.school
        calendar = timetable.calendar
        let classes: [KnownClass] = try transaction.records(
            "select id, grade, ended from directory_class where school_id = \(timetable.school) order by id"
        ) { try KnownClass(id: $0["id"], grade: $0["grade"], hasEnded: $0["ended"]) }
        grades = Dictionary(classes.map { ($0.id, $0.grade) }) { $1 }
        shifts = timetable.ringing.publishedShifts(by: timetable.calendar)
        weekendDays = try Self.weekendDays(timetable, lines: lines, in: transaction)
        homePeriods += calendar.ownHolidays(at: school, grades: grades, weekendDays: weekendDays)
    }

    /// The days of all years.
    var schoolDays: SchoolDays { SchoolDays(event(version: 0, since: nil, at: nil)) }

    /// Returns the event that says these days.
    ///
    /// - Parameter first: the day before which the days of single classes are left out; nil for no limit.
    func event(version: Int64, since first: Day?, at now: Date?) -> SchoolDaysChanged {
        let working: Set<Day> = Set(calendar.unusual.filter { $0.value.worksAs.map { $0 <= 5 } ?? false }.keys)
        let periods: [HomePeriod] = homePeriods.filter { (first ?? $0.last) <= $0.last }
        return SchoolDaysChanged(
            schoolID: school, version: version, terms: calendar.general.map { TermDays(first: $0.starts, last: $0.ends) },
            daysOff: Set(calendar.unusual.keys).subtracting(working).sorted(), workingDays: working.sorted(),
            classDays: Self.grouped(weekendDays, since: first), homePeriods: periods.isEmpty ? nil : periods,
            shifts: shifts.isEmpty ? nil : shifts, at: now)
    }

    /// Lists the classes that have the same days together.
    private static func grouped(_ daysByClass: [UUID: [Day]], since first: Day?) -> [DaysOfClasses] {
        let days: [UUID: [Day]] = daysByClass.mapValues { $0.filter { (first ?? $0) <= $0 } }.filter { !$0.value.isEmpty }
        return Dictionary(grouping: days.keys) { days[$0] ?? [] }
            .map { DaysOfClasses(classIDs: $0.value.sorted(), days: $0.key) }
            .sorted { $0.classIDs.lexicographicallyPrecedes($1.classIDs) }
    }

    /// The days on which each class follows the timetable of a Saturday or Sunday.
    private static func weekendDays(
        _ timetable: SchoolTimetable, lines: [TimetableLine], in transaction: borrowing Transaction
    ) throws -> [UUID: [Day]] {
        let calendar: SchoolCalendar = timetable.calendar
        let weekend: [TimetableLine] = lines.filter { $0.weekday > 5 }
        guard !weekend.isEmpty else { return [:] }
        let voluntary: [UUID] = try transaction.rows(
            "select id from study_group where id = any(\(weekend.map(\.group))) and kind not in ('wholeClass', 'subgroup', 'merged')",
            as: UUID.self)
        let compulsory: [TimetableLine] = weekend.filter { !voluntary.contains($0.group) }
        let inTerms: [Day] = calendar.general.filter { $0.starts <= $0.ends }.flatMap { $0.starts...$0.ends }
        var daysByClass: [UUID: [Day]] = [:]
        for day in Set(inTerms).union(calendar.unusual.keys).sorted() {
            guard let weekday = calendar.weekday(followedOn: day), weekday > 5 else { continue }
            let week: Int = calendar.cycleWeek(of: day)
            let held: [TimetableLine] = compulsory.filter { $0.weekday == weekday && $0.holds(on: day) && $0.weeks.holds(inWeek: week) }
            for schoolClass in Set(held.flatMap { timetable.classes(of: $0.group) }) { daysByClass[schoolClass, default: []].append(day) }
        }
        return daysByClass
    }
}
