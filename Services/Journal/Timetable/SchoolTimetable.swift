import Directory
import Events
import Foundation
import Kernel
import Postgres
import Synchronization

/// The lessons of a school's classes on any day: the lines that held then, the bells and the calendar put together.
package struct SchoolTimetable: Sendable, Equatable {
    /// A part of a class that learns by itself, or several classes that learn together.
    package struct Part: Sendable, Hashable {
        package let id: UUID
        package let title: String
        /// The first is the class in whose journal its lessons stand.
        package let classIDs: [UUID]
        /// Whether all pupils of its classes are in it.
        let isWhole: Bool
    }

    package struct Slot: Sendable, Equatable {
        package let number: Int
        package let subject: String
        let rooms: [String]
        let teachers: [UUID]
        /// Who learns; nil for the whole class.
        package var part: Part?
        /// What is otherwise on this day than in the timetable.
        package var change: LessonChange?
        /// Whether it is held here and now: neither cancelled nor moved to another hour.
        var isHeld = true
        /// Whether it would be held here, if a period at home did not cancel it.
        var isSuspended: Bool = false

        /// `214`, `214, 215`.
        var room: String? { rooms.isEmpty ? nil : rooms.joined(separator: ", ") }

        /// Where it stands in the books.
        package func key(in schoolClass: UUID, on day: Day) -> LessonKey {
            var key = LessonKey(classID: part?.classIDs.first ?? schoolClass, day: day, number: number, groupID: part?.id)
            if let own = change?.heldID, own != key.lessonID { key.ownID = own }
            return key
        }
    }

    package struct Bell: Sendable, Hashable {
        package let starts: TimeOfDay
        package let ends: TimeOfDay
    }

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
    /// By class, in the order of the week; what several classes have together stands at each of them.
    private let lines: [UUID: [TimetableLine]]
    /// The groups that are not a whole class.
    private let parts: [UUID: Part]
    /// By the days that they are about.
    private let changes: [Day: [LessonChange]]
    private let usualDays: UsualDays = UsualDays()

    /// The days that have been put together: a year has few different ones, and pages ask for hundreds.
    private final class UsualDays: Sendable, Equatable {
        struct Key: Hashable {
            let schoolClass: UUID
            /// The places of the lines that hold, among those of the class.
            let lines: [Int]
            /// Other bells may put the same lines in another order.
            let bells: SchoolBells.Source
        }

        let slots: Mutex<[Key: [Slot]]> = Mutex([:])

        /// It holds nothing that the timetable does not say.
        static func == (_: UsualDays, _: UsualDays) -> Bool { true }
    }

    /// - Parameter only: one class, nil for all of the school.
    package static func of(school: UUID, only: UUID? = nil, in transaction: borrowing Transaction) throws -> SchoolTimetable {
        try TimetableSnapshot.of(school: school, in: transaction).timetable(only: only)
    }

    /// - Parameter parts: at least the groups of the lines and changes that are not a whole class.
    init(
        school: UUID, _ calendar: SchoolCalendar, _ ringing: SchoolBells, lines: [TimetableLine], changes: [LessonChange],
        parts: [UUID: Part], grades: [UUID: Int] = [:]
    ) {
        var byClass: [UUID: [TimetableLine]] = [:]
        for line in lines {
            for schoolClass in parts[line.group]?.classIDs ?? [line.group] { byClass[schoolClass, default: []].append(line) }
        }
        var byDay: [Day: [LessonChange]] = [:]
        for change in changes {
            for day in Set([change.home?.day, change.held.day].compactMap(\.self)) { byDay[day, default: []].append(change) }
        }
        let groups = Set(lines.map(\.group) + changes.map(\.group))
        self.school = school
        self.calendar = calendar
        self.ringing = ringing
        self.grades = grades
        numbers = Set(ringing.plans.values.flatMap(\.keys) + ringing.classHours.flatMap(\.bells.keys)).sorted()
        teacherIDs = Set(lines.flatMap(\.teachers) + changes.flatMap(\.now.teachers)).sorted()
        self.lines = byClass
        self.parts = parts.filter { groups.contains($0.key) }
        self.changes = byDay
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
        guard let changes = changes[day], !changes.isEmpty else { return usual }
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
        let own: [TimetableLine] = lines[schoolClass] ?? []
        var found: [AlikeDays] = []
        // The places in `found`, by the lines and the bells that hold.
        var places: [UsualDays.Key: Int] = [:]
        let isClub: Bool = clubs.group(schoolClass) != nil
        for day in days where calendar.notBeforeHorizon(day) == day {
            let isChanged: Bool = changes[day]?.contains { classes(of: $0.group).contains(schoolClass) } ?? false
            if isClub || isChanged || closedDays.closure(of: schoolClass, on: day) != nil || ringing.variant(on: day) != nil {
                found.append(AlikeDays(slots: slots(of: schoolClass, on: day), days: [day]))
            } else if let weekday = calendar.weekday(followedOn: day) {
                let holding: UsualDays.Key = UsualDays.Key(
                    schoolClass: schoolClass, lines: holding(among: own, on: day, following: weekday),
                    bells: ringing.source(of: schoolClass, on: day, following: weekday))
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

    /// The places of the lines that hold on a day which has the lessons of `weekday`.
    private func holding(among own: [TimetableLine], on day: Day, following weekday: Int) -> [Int] {
        let week: Int = calendar.cycleWeek(of: day)
        return own.indices.filter {
            own[$0].weekday == weekday && own[$0].holds(on: day) && own[$0].weeks.holds(inWeek: week)
        }
    }

    /// What the timetable alone says.
    private func usual(of schoolClass: UUID, on day: Day) -> [Slot] {
        if let club = clubs.group(schoolClass) { return usualSlots(of: club, on: day) }
        guard let weekday = calendar.weekday(followedOn: day) else { return [] }
        let own: [TimetableLine] = lines[schoolClass] ?? []
        let holding: [Int] = holding(among: own, on: day, following: weekday)
        guard !holding.isEmpty else { return [] }
        // The bells of a short day may order the lessons otherwise.
        let key: UsualDays.Key? =
            ringing.variant(on: day) == nil
            ? .init(schoolClass: schoolClass, lines: holding, bells: ringing.source(of: schoolClass, on: day, following: weekday)) : nil
        if let key, let known = usualDays.slots.withLock({ $0[key] }) { return known }
        let unsorted: [Slot] = holding.map { own[$0] }.map {
            Slot(number: $0.number, subject: $0.subject, rooms: $0.rooms, teachers: $0.teachers, part: parts[$0.group])
        }
        let slots: [Slot] = sorted(unsorted, of: schoolClass, on: day)
        if let key { usualDays.slots.withLock { $0[key] = slots } }
        return slots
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
    func hasLessons(_ schoolClass: UUID) -> Bool { lines[schoolClass]?.isEmpty == false }

    /// Whether a class, or for nil any class, has a timetable that holds on a day, whichever weekdays it fills.
    func hasWeek(_ schoolClass: UUID?, on day: Day) -> Bool {
        (schoolClass.map { [lines[$0] ?? []] } ?? Array(lines.values)).joined().contains { $0.holds(on: day) }
    }

    /// The lessons about which something is otherwise on a day.
    func changed(on day: Day) -> Set<UUID> { Set((changes[day] ?? []).map(\.lesson)) }

    /// The days on which single changes have cancelled or moved away all of a class's lessons, by class and in the order of time.
    var daysWithAllLessonsCancelled: [UUID: [Day]] {
        var found: [UUID: [Day]] = [:]
        for day in changes.keys.sorted() {
            let gone: [LessonChange] = (changes[day] ?? []).filter { $0.isCancelled || $0.held.day != day }
            for schoolClass in Set(gone.flatMap { classes(of: $0.group) }) {
                let slots: [Slot] = planWithoutHomePeriods(of: schoolClass, on: day)
                if !slots.isEmpty, !slots.contains(where: \.isHeld) { found[schoolClass, default: []].append(day) }
            }
        }
        return found
    }

    /// The changes whose lessons are held, or would have been, within some days.
    func changes(heldWithin days: ClosedRange<Day>) -> [LessonChange] {
        changes.keys.filter(days.contains).sorted().flatMap { day in (changes[day] ?? []).filter { $0.held.day == day } }
    }

    /// Who has lessons of his own only on single days, or those of others.
    func substitutes(from: Day, to: Day) -> Set<UUID> { Set((from...to).flatMap { changes[$0] ?? [] }.flatMap(\.now.teachers)) }

    /// To whom and in what the timetable or a single day's change gives a teacher lessons within some days, with repeats.
    func lessons(of teacher: UUID, from: Day, to: Day) -> [(group: UUID, subject: String)] {
        let usual = lines.values.joined().filter { $0.teachers.contains(teacher) && ($0.from ?? to) <= to && from <= ($0.until ?? from) }
        let taken = changes.filter { from <= $0.key && $0.key <= to }.values.joined().filter { $0.now.teachers.contains(teacher) }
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
        return lines.values.joined().filter { $0.until.map { $0 >= begin } ?? true }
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

    // MARK: - What is learned

    /// What a class learned as a whole at any time of the school year of a day, in the alphabet; of a group, what that learned.
    package func subjects(of schoolClass: UUID, part: UUID? = nil, inYearWith day: Day) -> [String] {
        if let club = clubs.group(schoolClass) { return [club.subject] }
        let year = calendar.studyYear(with: day)
        let own = (lines[schoolClass] ?? []).filter { $0.group == part ?? schoolClass && $0.holds(within: year) }
        return Set(own.map(\.subject)).sorted()
    }

    /// The groups of a class that have lessons of their own in the school year of a day.
    package func parts(of schoolClass: UUID, inYearWith day: Day) -> [Part] {
        let year = calendar.studyYear(with: day)
        let groups = Set((lines[schoolClass] ?? []).filter { $0.holds(within: year) }.map(\.group))
        return groups.compactMap { parts[$0] }.sorted { ($0.title, $0.id) < ($1.title, $1.id) }
    }

    /// The groups into which a class is divided for a subject.
    func parts(of schoolClass: UUID, learning subject: String, on day: Day) -> [Part] {
        // Comparing Russian names is slow, and most lines are of the whole class.
        let divided = (lines[schoolClass] ?? []).filter { $0.group != schoolClass && $0.holds(on: day) && $0.subject == subject }
        return Set(divided.map(\.group)).compactMap { parts[$0] }
    }

    /// Who teaches a subject to a class now; whoever did last, where nobody does.
    func teachers(of subject: String, to schoolClass: UUID) -> [UUID] {
        let known = (lines[schoolClass] ?? []).filter { $0.subject == subject && !$0.teachers.isEmpty }
        return known.max { ($0.until == nil ? 1 : 0, $0.from?.iso ?? "") < ($1.until == nil ? 1 : 0, $1.from?.iso ?? "") }?.teachers ?? []
    }
}
