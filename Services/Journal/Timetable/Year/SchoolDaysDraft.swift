import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What a school's tables say about the days of its classes in all years. Journal's pages and the published event both come from it.
///
/// Monday to Friday of a term are school days for every class, however little of its timetable has been entered.
/// A Saturday or Sunday is one for the classes whose timetable has lessons on it. Clubs, courses and changes of single
/// lessons neither make a school day nor end one. A class without a timetable learns on the weekdays that the school has entered.
struct SchoolDaysDraft: Sendable {
    let school: UUID
    let calendar: SchoolCalendar
    /// The school's present classes, and the ended ones that had a timetable.
    let classes: [ClassRecord]
    /// The grade of each of those classes, by its ID.
    let grades: [UUID: Int]
    /// The periods at home that the school has entered and not withdrawn.
    var entered: [EnteredPeriod]
    /// The subjects that pupils take apart from their classes.
    let ownSubjects: [OwnSubject]
    /// The weekdays and usual starts that the school has entered, in the order of their first days.
    let enteredRoutines: [EnteredRoutine]
    /// The weeks of the classes on their days without a timetable.
    private(set) var routines: [ClassRoutine] = []
    /// The holidays that follow from the terms of single grades.
    private(set) var termHolidays: [HomePeriod] = []
    private(set) var shifts: [ShiftOfClasses] = []
    /// The last day with a timetable of each class that has ended.
    private var lastDays: [UUID: Day] = [:]
    private var weekendDays: [UUID: [Day]] = [:]
    private var cancelledDays: [UUID: [Day]] = [:]

    /// Reads the days of a school. Only `TimetableSnapshot` should call it.
    ///
    /// - Parameters:
    ///   - timetable: the lessons of the whole school, before any period at home applies to them.
    ///   - lines: all lines of that timetable.
    init(_ timetable: SchoolTimetable, lines: [TimetableLine], in transaction: borrowing Transaction) throws {
        school = timetable.school
        calendar = timetable.calendar
        let present: [ClassRecord] = try Directory.classes(ofSchool: timetable.school, in: transaction)
        let ended: Set<UUID> = Set(Set(lines.map(\.group)).flatMap(timetable.classes(of:))).subtracting(present.map(\.id))
        classes = try present + Directory.classes(ended.sorted(), in: transaction)
        grades = Dictionary(classes.map { ($0.id, $0.name.grade) }) { $1 }
        entered = try EnteredPeriod.standing(at: timetable.school, in: transaction)
        ownSubjects = try Curricula.read(school: timetable.school, in: transaction)
        enteredRoutines = try EnteredRoutine.read(school: timetable.school, in: transaction)
        for line in lines where ended.contains(line.group) {
            if let last = line.until { lastDays[line.group] = max(last, lastDays[line.group] ?? last) }
        }
        let compulsory: [TimetableLine] = try Self.compulsory(among: lines, timetable, in: transaction)
        routines = Self.routines(of: present.map(\.id), entered: enteredRoutines, besides: compulsory, timetable)
        weekendDays = Self.weekendDays(timetable, lines: compulsory, routines: routines)
        shifts = timetable.ringing.publishedShifts(by: timetable.calendar)
        termHolidays = calendar.ownHolidays(at: school, grades: grades, weekendDays: weekendDays)
        cancelledDays = timetable.daysWithAllLessonsCancelled
    }

    /// An estimate of the memory that it takes, with the ``SchoolDays`` that a timetable makes of it.
    var bytes: Int {
        let records: Int = classes.count + entered.count + ownSubjects.count + termHolidays.count + enteredRoutines.count + routines.count
        let days: Int = weekendDays.heapBytes(with: \.heapBytes) + cancelledDays.heapBytes(with: \.heapBytes)
        return 512 * records + 2 * days + calendar.unusual.heapBytes
    }

    /// All periods at home that concern somebody.
    var homePeriods: [HomePeriod] { entered.map(published).filter { $0.pupilID != nil || !$0.classIDs.isEmpty } + termHolidays }

    /// The entered holidays that all classes have.
    var commonHolidays: [ClosedRange<Day>] {
        let present: Set<UUID> = Set(classes.filter { !$0.hasEnded }.map(\.id))
        return entered.filter { period in
            guard period.kind == .holidays, period.whom.shift == nil else { return false }
            return period.whom.hasAllClasses || !present.isEmpty && present.isSubset(of: published(period).classIDs)
        }.map(\.days)
    }

    /// The days of all years.
    var schoolDays: SchoolDays { SchoolDays(event(version: 0, since: nil, at: nil)) }

    /// Returns a period with the classes that its grades, or the whole school, stand for.
    func published(_ period: EnteredPeriod) -> HomePeriod {
        let whom: EnteredPeriod.Whom = period.whom
        let found: [ClassRecord] = classes.filter { one in
            guard whom.hasAllClasses || whom.grades.contains(one.name.grade) else { return false }
            return !one.hasEnded || lastDays[one.id].map { period.first <= $0 } ?? false
        }
        // Whole seconds survive the event's encoding, so the stored event stays equal to this one.
        let changed: Date = Date(timeIntervalSince1970: period.changed.moment.timeIntervalSince1970.rounded(.down))
        return HomePeriod(
            id: period.id, kind: period.kind, first: period.first, last: period.last,
            classIDs: Set(whom.classes + found.map(\.id)).sorted(), shift: whom.shift, pupilID: whom.pupil, reason: period.reason,
            order: period.order, changedAt: changed)
    }

    /// Returns the event that says these days.
    ///
    /// - Parameter first: the day before which periods at home and the days of single classes are left out; nil for no limit.
    func event(version: Int64, since first: Day?, at now: Date?) -> SchoolDaysChanged {
        let holidays: Set<Day> = Set(commonHolidays.joined())
        let working: Set<Day> = Set(calendar.unusual.filter { $0.value.worksAs.map { $0 <= 5 } ?? false }.keys).subtracting(holidays)
        let daysOff: [Day] = holidays.union(calendar.unusual.keys).subtracting(working).sorted()
        let periods: [HomePeriod] = homePeriods.filter { (first ?? $0.last) <= $0.last }
        let own: [OwnSubject] = ownSubjects.filter { (first ?? $0.last) <= $0.last }
        let weeks: [ClassRoutine] = routines.filter { routine in routine.last.map { (first ?? $0) <= $0 } ?? true }
        func made(classDays: [DaysOfClasses], cancelled: [DaysOfClasses]) -> SchoolDaysChanged {
            SchoolDaysChanged(
                schoolID: school, version: version, terms: calendar.general.map { TermDays(first: $0.starts, last: $0.ends) },
                daysOff: daysOff, workingDays: working.sorted(), classDays: classDays, homePeriods: periods.isEmpty ? nil : periods,
                cancelledDays: cancelled.isEmpty ? nil : cancelled, shifts: shifts.isEmpty ? nil : shifts,
                ownSubjects: own.isEmpty ? nil : own, routines: weeks.isEmpty ? nil : weeks, at: now)
        }
        let days: SchoolDays = SchoolDays(made(classDays: Self.grouped(weekendDays, since: first), cancelled: []))
        func onSchoolDays(_ daysByClass: [UUID: [Day]]) -> [DaysOfClasses] {
            var kept: [UUID: [Day]] = [:]
            for (schoolClass, own) in daysByClass { kept[schoolClass] = own.filter { days.isSchoolDay($0, for: schoolClass) } }
            return Self.grouped(kept, since: first)
        }
        return made(classDays: onSchoolDays(weekendDays), cancelled: onSchoolDays(cancelledDays))
    }

    /// Lists the classes that have the same days together.
    private static func grouped(_ daysByClass: [UUID: [Day]], since first: Day?) -> [DaysOfClasses] {
        let days: [UUID: [Day]] = daysByClass.mapValues { $0.filter { (first ?? $0) <= $0 } }.filter { !$0.value.isEmpty }
        return Dictionary(grouping: days.keys) { days[$0] ?? [] }
            .map { DaysOfClasses(classIDs: $0.value.sorted(), days: $0.key) }
            .sorted { $0.classIDs.lexicographicallyPrecedes($1.classIDs) }
    }

    /// Returns the lines of classes and their subgroups, without those of voluntary groups.
    private static func compulsory(
        among lines: [TimetableLine], _ timetable: SchoolTimetable, in transaction: borrowing Transaction
    ) throws -> [TimetableLine] {
        guard !timetable.parts.isEmpty else { return lines }
        let voluntary: [UUID] = try transaction.rows(
            "select id from study_group where id = any(\(timetable.parts.keys.sorted())) and kind not in ('subgroup', 'merged')",
            as: UUID.self)
        return voluntary.isEmpty ? lines : lines.filter { !voluntary.contains($0.group) }
    }

    /// Returns the weeks of the present classes, and of ended ones with entries, whose past Saturdays stay school days.
    private static func routines(
        of present: [UUID], entered: [EnteredRoutine], besides lines: [TimetableLine], _ timetable: SchoolTimetable
    ) -> [ClassRoutine] {
        let entries: [UUID: [EnteredRoutine]] = Dictionary(grouping: entered, by: \.classID)
        var own: [UUID: [TimetableLine]] = [:]
        for line in lines {
            for schoolClass in timetable.classes(of: line.group) { own[schoolClass, default: []].append(line) }
        }
        return Set(present).union(entries.keys).sorted().flatMap {
            EnteredRoutine.routines(of: $0, entries: entries[$0] ?? [], besides: own[$0] ?? [])
        }
    }

    /// The days on which each class follows the timetable or the routine of a Saturday or Sunday.
    private static func weekendDays(_ timetable: SchoolTimetable, lines: [TimetableLine], routines: [ClassRoutine]) -> [UUID: [Day]] {
        let calendar: SchoolCalendar = timetable.calendar
        let weekend: [TimetableLine] = lines.filter { $0.weekday > 5 }
        let longWeeks: [ClassRoutine] = routines.filter { $0.weekdays.contains { $0 > 5 } }
        guard !weekend.isEmpty || !longWeeks.isEmpty else { return [:] }
        let inTerms: [Day] = calendar.general.filter { $0.starts <= $0.ends }.flatMap { $0.starts...$0.ends }
        var daysByClass: [UUID: [Day]] = [:]
        for day in Set(inTerms).union(calendar.unusual.keys).sorted() {
            guard let weekday = calendar.weekday(followedOn: day), weekday > 5 else { continue }
            let week: Int = calendar.cycleWeek(of: day)
            let held: [TimetableLine] = weekend.filter { $0.weekday == weekday && $0.holds(on: day) && $0.weeks.holds(inWeek: week) }
            let unlisted: [UUID] = longWeeks.filter { $0.weekdays.contains(weekday) && $0.holds(on: day) }.map(\.classID)
            let learning: Set<UUID> = Set(held.flatMap { timetable.classes(of: $0.group) } + unlisted)
            for schoolClass in learning { daysByClass[schoolClass, default: []].append(day) }
        }
        return daysByClass
    }
}
