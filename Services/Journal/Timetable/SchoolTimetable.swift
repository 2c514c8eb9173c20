import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The lessons of a school's classes on any day: the lines that held then, the bells and the calendar put together.
package struct SchoolTimetable: Sendable, Equatable {
    let school: UUID
    package private(set) var calendar: SchoolCalendar
    /// What each day is for a class or a pupil: whether it is a school day, and where the lessons are.
    package private(set) var schoolDays: SchoolDays = SchoolDays()
    /// The periods at home that the school has entered and not withdrawn.
    private(set) var enteredPeriods: [EnteredPeriod] = []
    private(set) var closedDays: ClosedDays = ClosedDays()
    /// Whether a joint lesson counts as held for a class at home while another of its classes learns.
    var isOfGradebooks: Bool = false
    /// The numbers of the lessons for which a bell rings in any shift, sorted; when, ``bell(_:of:on:)`` says.
    let numbers: [Int]
    let ringing: SchoolBells
    /// The grade of each class, by its ID.
    let grades: [UUID: Int]
    /// Everybody whom its lines and changes name; `TeacherNames` reads their names.
    var teacherIDs: [UUID]
    /// The school's groups with journals of their own. Each can be asked about in place of a class.
    package var clubs: ClubTimetable = .empty
    /// The numbers of meetings outside the weekly hours, by group and day.
    var addedMeetings: [UUID: [Day: Set<Int>]] = [:]
    /// The lines and changes of the whole school.
    let years: TimetableYears
    /// The class or group to whose lessons it is narrowed; nil for the whole school.
    private var only: UUID?
    /// The groups that are not a whole class.
    private(set) var parts: [UUID: Part]

    /// - Parameter only: one class, nil for all of the school.
    package static func of(school: UUID, only: UUID? = nil, in transaction: borrowing Transaction) throws -> SchoolTimetable {
        try TimetableSnapshot.of(school: school, in: transaction).timetable(only: only)
    }

    /// - Parameters:
    ///   - parts: at least the groups of the lines and changes that are not a whole class.
    ///   - year: the school year before which lines and changes are kept packed; nil for none.
    init(
        school: UUID, _ calendar: SchoolCalendar, _ ringing: SchoolBells, lines: [TimetableLine], changes: [LessonChange],
        parts: [UUID: Part], grades: [UUID: Int] = [:], packingBefore year: Int? = nil
    ) {
        let groups = Set(lines.map(\.group) + changes.map(\.group))
        self.school = school
        self.calendar = calendar
        self.ringing = ringing
        self.grades = grades
        numbers = Set(ringing.plans.values.flatMap(\.keys) + ringing.classHours.flatMap(\.bells.keys)).sorted()
        teacherIDs = Set(lines.flatMap(\.teachers) + changes.flatMap(\.now.teachers)).sorted()
        self.parts = parts.filter { groups.contains($0.key) }
        years = TimetableYears(lines: lines, changes: changes, parts: self.parts, packingBefore: year)
    }

    /// Returns the timetable of one class with everybody who learns in its groups, or of one group.
    ///
    /// - Parameters:
    ///   - groups: the groups of its lines and changes.
    ///   - teachers: everybody whom those name, sorted.
    func narrowed(to id: UUID, groups: [UUID], teachers: [UUID]) -> SchoolTimetable {
        var narrowed: SchoolTimetable = self
        narrowed.only = id
        narrowed.parts = groups.reduce(into: [:]) { $0[$1] = parts[$1] }
        narrowed.teacherIDs = teachers
        return narrowed
    }

    /// Whether the lines and changes of a group belong to this timetable.
    private func includes(_ group: UUID) -> Bool {
        guard let only, only != group else { return true }
        return parts[group]?.classIDs.contains(only) ?? false
    }

    /// The places of a class's lines among those of a year, in the order of the week.
    private func places(of schoolClass: UUID, in year: TimetableYear) -> [Int] {
        let places: [Int] = year.linesByClass[schoolClass] ?? []
        return only == nil || only == schoolClass ? places : places.filter { includes(year.lines[$0].group) }
    }

    private func lines(of schoolClass: UUID, in year: TimetableYear) -> [TimetableLine] {
        places(of: schoolClass, in: year).map { year.lines[$0] }
    }

    /// The lines of all classes; what several classes have together comes once for each.
    private func lines(in year: TimetableYear) -> [TimetableLine] {
        guard let only else { return year.linesByClass.values.joined().map { year.lines[$0] } }
        return Set([only] + parts.values.flatMap(\.classIDs)).flatMap { lines(of: $0, in: year) }
    }

    /// The changes that are about a day.
    private func changes(on day: Day, in year: TimetableYear) -> [LessonChange] {
        (year.changesByDay[day] ?? []).compactMap { includes(year.changes[$0].group) ? year.changes[$0] : nil }
    }

    private func changes(on day: Day) -> [LessonChange] { changes(on: day, in: years.year(with: day)) }

    /// The changes of each day between two days, in the order of time; nil is no limit.
    private func changesByDay(from first: Day?, to last: Day?) -> [(day: Day, changes: [LessonChange])] {
        years.withChanges(from: first, to: last).flatMap { year -> [(day: Day, changes: [LessonChange])] in
            let days: [Day] = year.changesByDay.keys.filter { (first ?? $0) <= $0 && $0 <= (last ?? $0) }
            return days.sorted().map { ($0, changes(on: $0, in: year)) }
        }
    }

    /// Returns the timetable with the school days and periods at home of a draft.
    func following(_ draft: SchoolDaysDraft) -> SchoolTimetable {
        var followed: SchoolTimetable = self
        followed.calendar.breaks = draft.commonHolidays
        followed.schoolDays = draft.schoolDays
        followed.enteredPeriods = draft.entered
        let present: [UUID] = draft.classes.filter { !$0.hasEnded }.map(\.id)
        followed.closedDays = ClosedDays(followed.schoolDays, entered: draft.entered, classes: present)
        return followed
    }

    /// Returns the timetable with the school days and periods at home of another one of its school.
    func following(_ other: SchoolTimetable) -> SchoolTimetable {
        var followed: SchoolTimetable = self
        followed.calendar.breaks = other.calendar.breaks
        followed.schoolDays = other.schoolDays
        followed.enteredPeriods = other.enteredPeriods
        followed.closedDays = other.closedDays
        return followed
    }

    /// As one of the staff may read it (YR-3). Before the last change of year a class had other pupils, whose lessons and periods only
    /// the heads still open.
    ///
    /// - Parameter isHead: asked only in a school that has changed its year.
    func seen(byHead isHead: () throws -> Bool) rethrows -> SchoolTimetable {
        guard let turn = calendar.lastTurn, try !isHead() else { return self }
        var seen = self
        seen.calendar.horizon = turn
        return seen
    }

    /// What a class has on a day, holidays, moved days and this day's changes considered: all its groups' lessons. What one pupil has of
    /// them, `OwnGroups` says.
    package func slots(of schoolClass: UUID, on day: Day) -> [Slot] {
        let plan = plan(of: schoolClass, on: day)
        return plan.allSatisfy(\.isHeld) ? plan : plan.filter(\.isHeld)
    }

    /// The same with the lessons that are cancelled or held at another hour.
    package func plan(of schoolClass: UUID, on day: Day) -> [Slot] {
        applyingHomePeriods(to: planWithoutHomePeriods(of: schoolClass, on: day), of: schoolClass, on: day)
    }

    /// What ``plan(of:on:)`` would say if nobody stayed at home.
    func planWithoutHomePeriods(of schoolClass: UUID, on day: Day) -> [Slot] {
        guard calendar.notBeforeHorizon(day) == day else { return [] }
        let usual = usual(of: schoolClass, on: day)
        let changes: [LessonChange] = changes(on: day)
        guard !changes.isEmpty else { return usual }
        let byLesson = Dictionary(changes.map { ($0.lesson, $0) }, uniquingKeysWith: { first, _ in first })
        var slots = usual.flatMap { slot -> [Slot] in
            guard let change = byLesson[slot.key(in: schoolClass, on: day).lessonID] else { return [slot] }
            guard change.held != change.home else { return [slot.changed(by: change)] }
            var left = slot
            (left.change, left.isHeld) = (change, false)
            return change.held.day == day ? [left, slot.changed(by: change)] : [left]
        }
        // What comes from another day, and what was added.
        for change in changes where change.held.day == day && change.home?.day != day {
            guard classes(of: change.group).contains(schoolClass) else { continue }
            // A new timetable may have taken away what was moved.
            if let home = change.home {
                let known = self.usual(of: schoolClass, on: home.day)
                guard known.contains(where: { $0.key(in: schoolClass, on: home.day).lessonID == change.lesson }) else { continue }
            }
            slots.append(Slot(number: 0, subject: "", rooms: [], teachers: [], part: parts[change.group]).changed(by: change))
        }
        return sorted(slots, of: schoolClass, on: day)
    }

    /// Days on which a class has the same lessons in the same order.
    struct AlikeDays: Sendable {
        let slots: [Slot]
        /// In the order of time.
        var days: [Day]
    }

    /// What ``slots(of:on:)`` says of each of some days that has lessons. A year has few different days, and each is
    /// put together once.
    func alikeDays(of schoolClass: UUID, within days: ClosedRange<Day>) -> [AlikeDays] {
        var found: [AlikeDays] = []
        // The places in `found`, by the lines and the bells that hold.
        var places: [TimetableYear.UsualDay: Int] = [:]
        let isClub: Bool = clubs.group(schoolClass) != nil
        for day in days where calendar.notBeforeHorizon(day) == day {
            let year: TimetableYear = years.year(with: day)
            let isChanged: Bool = changes(on: day, in: year).contains { classes(of: $0.group).contains(schoolClass) }
            if isClub || isChanged || closedDays.closure(of: schoolClass, on: day) != nil || ringing.variant(on: day) != nil {
                found.append(AlikeDays(slots: slots(of: schoolClass, on: day), days: [day]))
            } else if let weekday = calendar.weekday(followedOn: day) {
                let holding: TimetableYear.UsualDay = usualDay(of: schoolClass, on: day, following: weekday, in: year)
                if let place = places[holding] {
                    found[place].days.append(day)
                } else {
                    places[holding] = found.count
                    found.append(AlikeDays(slots: slots(of: schoolClass, on: day), days: [day]))
                }
            }
        }
        return found.filter { !$0.slots.isEmpty }
    }

    /// The lines and bells that hold on a day which has the lessons of `weekday`.
    private func usualDay(of schoolClass: UUID, on day: Day, following weekday: Int, in year: TimetableYear) -> TimetableYear.UsualDay {
        let week: Int = calendar.cycleWeek(of: day)
        let holding: [Int] = places(of: schoolClass, in: year).filter {
            year.lines[$0].weekday == weekday && year.lines[$0].holds(on: day) && year.lines[$0].weeks.holds(inWeek: week)
        }
        return TimetableYear.UsualDay(
            year: year.number, schoolClass: schoolClass, lines: holding,
            bells: ringing.source(of: schoolClass, on: day, following: weekday))
    }

    /// What the timetable alone says.
    private func usual(of schoolClass: UUID, on day: Day) -> [Slot] {
        if let club = clubs.group(schoolClass) { return usualSlots(of: club, on: day) }
        guard let weekday = calendar.weekday(followedOn: day) else { return [] }
        let year: TimetableYear = years.year(with: day)
        let usual: TimetableYear.UsualDay = usualDay(of: schoolClass, on: day, following: weekday, in: year)
        guard !usual.lines.isEmpty else { return [] }
        func make() -> [Slot] {
            let unsorted: [Slot] = usual.lines.map { year.lines[$0] }.map {
                Slot(number: $0.number, subject: $0.subject, rooms: $0.rooms, teachers: $0.teachers, part: parts[$0.group])
            }
            return sorted(unsorted, of: schoolClass, on: day)
        }
        // The bells of a short day may order the lessons otherwise.
        return ringing.variant(on: day) == nil ? year.slots(of: usual, make: make) : make()
    }

    /// In the order in which they begin (LS-11); by their numbers where a bell is missing.
    func sorted(_ slots: [Slot], of schoolClass: UUID, on day: Day) -> [Slot] {
        guard slots.count > 1 else { return slots }
        let bells = ringing.bells(of: schoolClass, on: day, following: calendar.weekday(followedOn: day) ?? day.weekday)
        let begins = slots.indices.compactMap { bells[slots[$0].number]?.starts.minutes }
        let isTimed = begins.count == slots.count
        func order(_ index: Int) -> (Int, Int, String, Int) {
            (isTimed ? begins[index] : 0, slots[index].number, slots[index].part?.title ?? "", slots[index].isHeld ? 1 : 0)
        }
        guard slots.indices.dropFirst().contains(where: { order($0) < order($0 - 1) }) else { return slots }
        return slots.indices.sorted { order($0) < order($1) }.map { slots[$0] }
    }

    /// When a lesson of a class begins and ends.
    package func bell(_ number: Int, of schoolClass: UUID, on day: Day) -> Bell? {
        guard number < ClubLessons.number else { return hours(ofMeeting: number, of: schoolClass, on: day) }
        return ringing.bells(of: schoolClass, on: day, following: calendar.weekday(followedOn: day) ?? day.weekday)[number]
    }

    /// What the school calls the bells that ring on this day alone.
    func shortDay(_ day: Day) -> String? { ringing.variant(on: day)?.name }

    /// Whether anybody has said when a class has lessons.
    func hasLessons(_ schoolClass: UUID) -> Bool {
        !places(of: schoolClass, in: years.current).isEmpty || !places(of: schoolClass, in: years.lines(since: nil)).isEmpty
    }

    /// Whether a class, or for nil any class, has a timetable that holds on a day, whichever weekdays it fills.
    func hasWeek(_ schoolClass: UUID?, on day: Day) -> Bool {
        let year: TimetableYear = years.year(with: day)
        return (schoolClass.map { lines(of: $0, in: year) } ?? lines(in: year)).contains { $0.holds(on: day) }
    }

    /// The lessons about which something is otherwise on a day.
    func changed(on day: Day) -> Set<UUID> { Set(changes(on: day).map(\.lesson)) }

    /// The days on which single changes have cancelled or moved away all of a class's lessons, by class and in the order of time.
    var daysWithAllLessonsCancelled: [UUID: [Day]] {
        var found: [UUID: [Day]] = [:]
        for (day, changes) in changesByDay(from: nil, to: nil) {
            let gone: [LessonChange] = changes.filter { $0.isCancelled || $0.held.day != day }
            for schoolClass in Set(gone.flatMap { classes(of: $0.group) }) {
                let slots: [Slot] = planWithoutHomePeriods(of: schoolClass, on: day)
                if !slots.isEmpty, !slots.contains(where: \.isHeld) { found[schoolClass, default: []].append(day) }
            }
        }
        return found
    }

    /// The changes whose lessons are held, or would have been, within some days.
    func changes(heldWithin days: ClosedRange<Day>) -> [LessonChange] {
        changesByDay(from: days.lowerBound, to: days.upperBound).flatMap { day, changes in changes.filter { $0.held.day == day } }
    }

    /// Who has lessons of his own only on single days, or those of others.
    func substitutes(from: Day, to: Day) -> Set<UUID> { Set((from...to).flatMap { changes(on: $0) }.flatMap(\.now.teachers)) }

    /// To whom and in what the timetable or a single day's change gives a teacher lessons within some days, with repeats.
    func lessons(of teacher: UUID, from: Day, to: Day) -> [(group: UUID, subject: String)] {
        let known: [TimetableLine] = lines(in: years.lines(since: from))
        let usual = known.filter { $0.teachers.contains(teacher) && ($0.from ?? to) <= to && from <= ($0.until ?? from) }
        let taken = changesByDay(from: from, to: to).flatMap(\.changes).filter { $0.now.teachers.contains(teacher) }
        return usual.map { ($0.group, $0.subject) } + taken.map { ($0.group, $0.now.subject) }
    }

    /// The classes from which the pupils of a group come.
    func classes(of group: UUID) -> [UUID] { parts[group]?.classIDs ?? [group] }

    package func part(_ id: UUID) -> Part? { parts[id] }

    /// The groups with pupils of a class that ever had a lesson of their own.
    func partIDs(of schoolClass: UUID) -> [UUID] { parts.values.filter { $0.classIDs.contains(schoolClass) }.map(\.id) }

    /// The lessons as they are announced; one without a bell has no time and is left out.
    func lessons(of schoolClass: UUID, on day: Day, _ names: TeacherNames) -> [LessonSlot] {
        plan(of: schoolClass, on: day).compactMap { announced($0, of: schoolClass, on: day, names) }
    }

    func announced(_ slot: Slot, of schoolClass: UUID, on day: Day, _ names: TeacherNames) -> LessonSlot? {
        // A lesson that is held at another hour stands there alone.
        let isListed: Bool = slot.isHeld || slot.isSuspended || slot.change?.isCancelled == true
        guard isListed, let bell = bell(slot.number, of: schoolClass, on: day) else { return nil }
        let named: [UUID] = names.teachers(of: slot, on: day, at: school)
        return LessonSlot(
            lessonID: slot.key(in: schoolClass, on: day).lessonID, number: slot.number, startsAt: bell.starts, endsAt: bell.ends,
            subject: slot.subject, room: slot.room, teacher: names.of(slot, on: day, at: school),
            teacherIDs: named.isEmpty ? nil : named, isCancelled: !slot.isHeld, isClub: false,
            groupID: slot.part.flatMap { $0.isWhole ? nil : $0.id },
            insteadOf: slot.change?.was.flatMap { $0.subject == slot.subject ? nil : $0.subject },
            isAdded: slot.change?.kind == .added ? true : nil)
    }

    /// The lines that hold at any time of the school year of a day.
    func lines(inYearWith day: Day) -> [TimetableLine] {
        let begin = calendar.firstDay(ofYearWith: day)
        return lines(in: years.lines(since: begin)).filter { $0.until.map { $0 >= begin } ?? true }
    }

    // MARK: - Looking around

    /// How far a lesson is looked for, in days: longer than any holidays.
    static let farthest = 120

    /// The lesson asked for on a day; when none is named, the one nearest to the day: that day's, the last before, the next.
    /// A lesson of an earlier term, which may be closed, comes after all those.
    func lesson(
        of schoolClass: UUID, near day: Day, number: Int?, where fits: (Slot) -> Bool
    ) -> (key: LessonKey, slot: Slot)? {
        let back = (0...Self.farthest).map { -$0 }
        let withinTerm = calendar.term(on: day).map { $0.starts.days(until: day) + 1 } ?? back.count
        let offsets = number == nil ? Array(back.prefix(withinTerm)) + Array(1...Self.farthest) + Array(back.dropFirst(withinTerm)) : [0]
        for offset in offsets {
            let fitting = slots(of: schoolClass, on: day + offset).filter { fits($0) && (number == nil || $0.number == number) }
            // Going back one meets a day's last lesson first.
            guard let slot = offset < 0 ? fitting.last : fitting.first else { continue }
            return (slot.key(in: schoolClass, on: day + offset), slot)
        }
        return nil
    }

    /// The next day on which a class has lessons.
    func schoolDay(of schoolClass: UUID, after day: Day) -> Day? {
        (1...Self.farthest).lazy.map { day + $0 }.first { !slots(of: schoolClass, on: $0).isEmpty }
    }

    /// The next lesson after one (`by` = 1) or the one before it (−1).
    func step(from key: LessonKey, by direction: Int, where fits: (Slot) -> Bool) -> LessonKey? {
        for distance in 0...Self.farthest {
            let day = key.day + direction * distance
            let all: [Slot] = slots(of: key.classID, on: day)
            func isNext(_ slot: Slot) -> Bool {
                (distance > 0 || (slot.number - key.number) * direction > 0) && fits(slot)
            }
            guard let slot = direction > 0 ? all.first(where: isNext) : all.last(where: isNext) else { continue }
            return slot.key(in: key.classID, on: day)
        }
        return nil
    }

    /// Returns the lesson in which homework without a named day is due: the first one of a later day.
    func dueLesson(after key: LessonKey, where fits: (Slot) -> Bool) -> LessonKey? {
        step(from: LessonKey(classID: key.classID, day: key.day + 1, number: -1), by: 1, where: fits)
    }

    // MARK: - What is learned

    /// What a class learned as a whole at any time of the school year of a day, in the alphabet; of a group, what that learned.
    package func subjects(of schoolClass: UUID, part: UUID? = nil, inYearWith day: Day) -> [String] {
        if let club = clubs.group(schoolClass) { return [club.subject] }
        let year = calendar.studyYear(with: day)
        let known: [TimetableLine] = lines(of: schoolClass, in: years.lines(since: year.lowerBound))
        let own = known.filter { $0.group == part ?? schoolClass && $0.holds(within: year) }
        return Set(own.map(\.subject)).sorted()
    }

    /// The groups of a class that have lessons of their own in the school year of a day.
    package func parts(of schoolClass: UUID, inYearWith day: Day) -> [Part] {
        let year = calendar.studyYear(with: day)
        let groups = Set(lines(of: schoolClass, in: years.lines(since: year.lowerBound)).filter { $0.holds(within: year) }.map(\.group))
        return groups.compactMap { parts[$0] }.sorted { ($0.title, $0.id) < ($1.title, $1.id) }
    }

    /// The groups into which a class is divided for a subject.
    func parts(of schoolClass: UUID, learning subject: String, on day: Day) -> [Part] {
        // Comparing Russian names is slow, and most lines are of the whole class.
        let year: TimetableYear = years.year(with: day)
        let divided = places(of: schoolClass, in: year).filter {
            year.lines[$0].group != schoolClass && year.lines[$0].holds(on: day) && year.lines[$0].subject == subject
        }
        return Set(divided.map { year.lines[$0].group }).compactMap { parts[$0] }
    }

    /// Who teaches a subject to a class now; whoever did last, where nobody does.
    func teachers(of subject: String, to schoolClass: UUID) -> [UUID] {
        func taught(in year: TimetableYear) -> [TimetableLine] {
            lines(of: schoolClass, in: year).filter { $0.subject == subject && !$0.teachers.isEmpty }
        }
        var known: [TimetableLine] = taught(in: years.current)
        if !known.contains(where: { $0.until == nil }) { known = taught(in: years.lines(since: nil)) }
        return known.max { ($0.until == nil ? 1 : 0, $0.from?.iso ?? "") < ($1.until == nil ? 1 : 0, $1.from?.iso ?? "") }?.teachers ?? []
    }
}
