public import Events
public import Foundation
public import Kernel
public import Postgres

/// Which days are school days for the classes of one school, and where their pupils learn, by Journal's calendar.
public struct SchoolDays: Sendable, Equatable {
    private var terms: [TermDays] = []
    private var daysOff: Set<Day> = []
    private var workingDays: Set<Day> = []
    /// The classes that have lessons on a day on which the others have none.
    private var classesByDay: [Day: Set<UUID>] = [:]
    /// The classes whose lessons of a day are all cancelled.
    private var cancelledByDay: [Day: Set<UUID>] = [:]
    private var shifts: [ShiftOfClasses] = []
    private var routines: [UUID: [ClassRoutine]] = [:]
    /// All periods at home, those of single pupils included. A page must show only the ones that concern its reader.
    public private(set) var homePeriods: [HomePeriod] = []
    /// The subjects that pupils take apart from their classes.
    public private(set) var curricula: Curricula = Curricula()
    /// When Journal published this calendar; nil if it did not say.
    public private(set) var publishedAt: Date?
    /// The first day on which the school is closed. No day from then on is a school day.
    fileprivate var closedOn: Day?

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
        for some in event.cancelledDays ?? [] {
            for day in some.days { cancelledByDay[day, default: []].formUnion(some.classIDs) }
        }
        shifts = event.shifts ?? []
        routines = Dictionary(grouping: event.routines ?? [], by: \.classID)
        homePeriods = event.homePeriods ?? []
        curricula = Curricula(event.ownSubjects ?? [])
        publishedAt = event.at
    }

    /// Returns what a day is for a class, or for one pupil who is in that class on the day.
    public func learningDay(_ day: Day, of schoolClass: UUID, pupil: UUID? = nil) -> LearningDay {
        let period: HomePeriod? = homePeriod(on: day, of: schoolClass, pupil: pupil)
        let lessons: LearningDay.Lessons =
            if period?.kind == .holidays || !isSchoolDay(day, for: schoolClass) {
                .noSchoolDay
            } else if period?.kind == .taughtAtHome {
                .atHome
            } else if period?.kind == .suspended || cancelledByDay[day]?.contains(schoolClass) == true {
                .cancelled
            } else {
                period?.kind == .remote ? .remote : .atSchool
            }
        var learning: LearningDay = LearningDay(lessons: lessons, homePeriod: period)
        learning.routine = routine(of: schoolClass, on: day)
        if let pupil, period?.kind == .taughtAtHome {
            learning.hasOwnLessons = curricula.subjects(of: pupil).contains { $0.way == .individually && $0.holds(on: day) }
        }
        return learning
    }

    /// Returns the week of a class that has no timetable on a day; nil if it has one.
    public func routine(of schoolClass: UUID, on day: Day) -> ClassRoutine? {
        routines[schoolClass]?.last { $0.holds(on: day) }
    }

    /// Returns the classes that have no timetable on a day, whether they learn on it or not.
    public func classesWithoutTimetable(on day: Day) -> Set<UUID> { Set(routines.keys.filter { routine(of: $0, on: day) != nil }) }

    /// Returns the shift in which a class learns on a day, counted from 1.
    public func shift(of schoolClass: UUID, on day: Day) -> Int {
        shifts.last { $0.holds(for: schoolClass, on: day) }?.shift ?? 1
    }

    /// The shifts in which any class learns on any day, in their order. The first shift is always among them.
    public var allShifts: [Int] { Set(shifts.map(\.shift) + [1]).sorted() }

    /// Whether a period concerns a class, or one pupil of it, on a day. Another period may outrank it on that day.
    public func applies(_ period: HomePeriod, on day: Day, to schoolClass: UUID, pupil: UUID? = nil) -> Bool {
        guard period.first <= day, day <= period.last else { return false }
        if let only = period.pupilID { return only == pupil }
        return period.classIDs.contains(schoolClass) && period.shift.map { $0 == shift(of: schoolClass, on: day) } ?? true
    }

    /// Of the periods that overlap on a day, the one that leaves the least of the class's school day counts.
    private func homePeriod(on day: Day, of schoolClass: UUID, pupil: UUID?) -> HomePeriod? {
        homePeriods.lazy.filter { applies($0, on: day, to: schoolClass, pupil: pupil) }.min { $0.kind.rank < $1.kind.rank }
    }

    /// Whether a day is a school day for a class, even if its lessons are cancelled; Monday to Friday where the calendar does not cover the day.
    ///
    /// - Parameter schoolClass: Nil asks whether it is one for any class of the school.
    public func isSchoolDay(_ day: Day, for schoolClass: UUID? = nil) -> Bool {
        byCalendar(day, for: schoolClass) ?? schoolClass.flatMap { routine(of: $0, on: day) }?.weekdays.contains(day.weekday)
            ?? (day.weekday <= 5)
    }

    /// Whether meals are served on a day: on a school day, unless it is a public holiday, or a day of July or August that the calendar
    /// does not cover. A day that the school has entered as a working day has meals all the same.
    ///
    /// - Parameter schoolClass: Nil asks whether they are served for any class of the school.
    public func isMealDay(_ day: Day, for schoolClass: UUID? = nil) -> Bool {
        // A term includes its public holidays, unless the school has entered them.
        guard !day.isPublicHoliday || workingDays.contains(day) else { return false }
        return byCalendar(day, for: schoolClass) ?? (day.month != 7 && day.month != 8 && isSchoolDay(day, for: schoolClass))
    }

    /// Whether a pupil eats at school on a day: meals are served for his class, and nothing keeps him at home.
    public func eats(on day: Day, in schoolClass: UUID?, pupil: UUID?) -> Bool {
        isMealDay(day, for: schoolClass) && schoolClass.map { !learningDay(day, of: $0, pupil: pupil).areMealsOff } ?? true
    }

    /// Returns whether a day is a school day for a class; nil for a day that the calendar does not cover.
    ///
    /// It covers its terms, the holidays between them, the summer after them, and every day that it names.
    public func byCalendar(_ day: Day, for schoolClass: UUID? = nil) -> Bool? {
        if let closedOn, closedOn <= day { return false }
        if let schoolClass, homePeriods.contains(where: { $0.kind == .holidays && applies($0, on: day, to: schoolClass) }) { return false }
        if let classes = classesByDay[day], schoolClass.map(classes.contains) ?? true { return true }
        if workingDays.contains(day) { return true }
        if daysOff.contains(day) { return false }
        if terms.contains(where: { $0.first <= day && day <= $0.last }) {
            return schoolClass.flatMap { routine(of: $0, on: day) }?.weekdays.contains(day.weekday) ?? (day.weekday <= 5)
        }
        return isInHolidays(day) ? false : nil
    }

    private func isInHolidays(_ day: Day) -> Bool {
        guard let ended = terms.lazy.map(\.last).filter({ $0 < day }).max() else { return false }
        if terms.contains(where: { day < $0.first && ended.days(until: $0.first) <= Self.longestHolidays }) { return true }
        // The school year is over, and the next one has no terms yet.
        return ended.year == day.year && ended.month >= 5 && day.month <= 8
    }
}

extension HomePeriodKind {
    /// The precedence among periods that overlap: the lowest rank counts.
    fileprivate var rank: Int {
        switch self {
        case .holidays: 0
        case .taughtAtHome: 1
        case .suspended: 2
        case .remote: 3
        case .mayStayHome: 4
        }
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
            """
            select (select days from directory_school_days where id = \(school) and not ended),
                (select closed_on from directory_school where id = \(school))
            """, as: JSON<SchoolDaysChanged>?.self, Day?.self)
        var days = told?.0.map { SchoolDays($0.value) } ?? SchoolDays()
        days.closedOn = told?.1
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
            where (excluded.epoch, excluded.version) \(comparison(for: states)) (t.epoch, t.version)
            returning id
            """, as: UUID.self)
    }
}
