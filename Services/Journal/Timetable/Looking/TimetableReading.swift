import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the timetable's page is made of: whose lessons were asked for, and what else the reader may choose.
struct TimetableReading: Sendable {
    /// None for somebody who belongs to no school yet.
    let school: UUID?
    let timetable: SchoolTimetable?
    let choice: TimetableChoice
    /// The user's own timetables: his children's, his lessons, his class. The first is the default.
    let own: [TimetableChoice]
    let classes: [ClassRecord]
    private(set) var teachers: [PersonRecord]
    let rooms: [String]
    private(set) var lessons: [Day: [SchoolTimetable.Meeting]] = [:]
    /// Nil for somebody who belongs to no school yet.
    private(set) var clubs: ClubsOfWeek?
    /// The timetable of the other school, for each day on which the child attended one.
    private var elsewhere: [Day: SchoolTimetable] = [:]
    /// The class of the child who is shown, by day.
    private var classOfChild: [Day: UUID] = [:]
    /// The teachers' names for all timetables that are shown.
    private(set) var names = TeacherNames([:])
    /// The loads that need a teacher; empty unless the reader makes the timetable.
    private(set) var unstaffed: [UnstaffedLoad] = []
    /// Whether the reader makes the timetable.
    let mayManage: Bool
    /// Whether the reader works at the school and looks at no child's timetable, so that names are links.
    private(set) var isForStaff: Bool = false
    /// The teachers whom the school's timetable names; empty for a family and on a teacher's page.
    private var scheduled: Set<UUID> = []
    private let children: [ChildRecord]

    /// - Parameter usual: what is shown when nothing is asked for, if it is the reader's own.
    init(
        _ viewer: Viewer, _ asked: TimetableChoice, or usual: TimetableChoice = .nobody, school wanted: UUID?, last: UUID? = nil,
        week monday: Day, at now: Date, today: Day, in tx: borrowing Transaction
    ) throws {
        let children =
            try viewer.isPupil
            ? Directory.children([viewer.personID], in: tx) : Directory.children(of: viewer, .seeTimetable, at: now, in: tx)
        let roles = try Directory.places(of: viewer, .seeTimetable, in: tx)
        let ownClasses = roles.compactMap { $0.role == .classTeacher ? $0.classID : nil }
        let isAtSchool = children.contains { .child($0.id) == usual && !$0.hasLeft && $0.classID != nil }
        let asked = asked == .nobody && isAtSchool ? usual : asked
        // Any class of one's own school; another school's is not found.
        let schools = children.filter { !$0.hasLeft }.map(\.schoolID) + roles.map(\.schoolID)
        // A family's timetable opens at the school of its first child, and an employee's at the one that he chose last.
        let home: UUID? = schools.first { $0 == last } ?? schools.first
        let named: UUID? =
            switch asked {
            case .child(let id): children.first { $0.id == id }?.schoolID
            case .schoolClass(let id): try Directory.schoolClass(id, in: tx)?.schoolID
            case .teacher, .room: wanted ?? home
            case .nobody: wanted.flatMap { schools.contains($0) ? $0 : nil } ?? home
            }
        if asked != .nobody { guard let named, schools.contains(named) else { throw Problem.notFound } }
        self.children = children
        school = named
        mayManage = try Directory.schools(of: viewer, .manageTimetable, in: tx).contains { $0.id == named }
        guard let named else {
            timetable = nil
            choice = .nobody
            own = []
            classes = []
            teachers = []
            rooms = []
            return
        }
        let timetable = try SchoolTimetable.of(school: named, in: tx)
        let used = timetable.lines(inYearWith: max(monday, today))
        var clubs = try ClubsOfWeek(school: named, monday: monday, in: tx)
        let taught = Set(used.flatMap(\.teachers)).union(timetable.substitutes(from: monday, to: monday + 6)).union(clubs.taught)
        let classes = try Directory.classes(ofSchool: named, in: tx)
        var own: [TimetableChoice] = children.filter { !$0.hasLeft && $0.classID != nil }.map { .child($0.id) }
        if taught.contains(viewer.personID) { own.append(.teacher(viewer.personID)) }
        own += ownClasses.map { .schoolClass($0) }
        let first = own.contains(usual) ? usual : own.first
        let choice = asked == .nobody ? first ?? classes.first.map { .schoolClass($0.id) } ?? .nobody : asked
        self.timetable = timetable
        self.choice = choice
        self.own = own
        self.classes = classes
        if case .teacher(let id) = choice, !taught.contains(id) { throw Problem.notFound }
        try clubs.choose(choice, for: viewer, today: today, in: tx)
        var people = try Directory.people(Array(taught.union(timetable.teacherIDs).union(clubs.shownTeachers)), in: tx)
        teachers = taught.compactMap { people[$0] }.sortedByName { NameOrder($0.name, id: $0.id) }
        rooms = Set(used.flatMap(\.rooms)).union(clubs.rooms).sorted { $0.compare($1, options: .numeric) == .orderedAscending }
        self.clubs = clubs
        // Old weeks of a pupil who has moved are those of his old class, and coming ones of his next.
        if case .child(let id) = choice, let child = children.first(where: { $0.id == id }),
            let places = try PupilPlaces(of: child, in: tx)
        {
            try readWeek(of: id, in: places, at: named, timetable, from: monday, teachers: &people, in: tx)
        } else {
            for day in monday...(monday + 6) { lessons[day] = Self.lessons(choice, on: day, timetable, classes.map(\.id)) }
        }
        isForStaff = child(choice) == nil && roles.contains { $0.schoolID == named }
        if isForStaff { scheduled = Set(timetable.teacherIDs) }
        try name(people, timetable, today: today, in: tx)
    }

    /// Reads one teacher's week alone, for a page that has checked who may see it. It offers no other timetable.
    init(
        teacher: UUID, _ timetable: SchoolTimetable, week monday: Day, mayManage: Bool, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        school = timetable.school
        self.timetable = timetable
        choice = .teacher(teacher)
        own = []
        classes = try Directory.classes(ofSchool: timetable.school, in: tx)
        rooms = []
        children = []
        self.mayManage = mayManage
        var clubs: ClubsOfWeek = try ClubsOfWeek(school: timetable.school, monday: monday, in: tx)
        try clubs.choose(choice, for: visit.viewer, today: visit.today, in: tx)
        let people: [UUID: PersonRecord] = try Directory.people(clubs.shownTeachers.union([teacher]).sorted(), in: tx)
        teachers = people.values.filter { $0.id == teacher }
        self.clubs = clubs
        names = try TeacherNames(people).hidingFormer(from: visit.today, in: tx)
        for day in monday...(monday + 6) { lessons[day] = Self.lessons(choice, on: day, timetable, classes.map(\.id)) }
        if !mayManage { hideComingLessons(of: teacher, at: timetable.school) }
    }

    /// Keeps the teachers' names. Only whoever makes the timetable sees the coming lessons of one who has left as his.
    private mutating func name(
        _ people: [UUID: PersonRecord], _ timetable: SchoolTimetable, today: Day, in tx: borrowing Transaction
    ) throws {
        let names: TeacherNames = try TeacherNames(people).hidingFormer(from: today, in: tx)
        self.names = names
        if mayManage {
            unstaffed = try UnstaffedLoad.all(timetable, today: today, in: tx)
            return
        }
        let choice: TimetableChoice = choice
        teachers.removeAll { choice != .teacher($0.id) && names.hasLeft($0.id, on: today, at: timetable.school) }
        guard case .teacher(let id) = choice else { return }
        hideComingLessons(of: id, at: timetable.school)
    }

    /// Leaves out the lessons from today on, if the teacher has left the school.
    private mutating func hideComingLessons(of teacher: UUID, at school: UUID) {
        let names: TeacherNames = names
        lessons = lessons.filter { !names.hasLeft(teacher, on: $0.key, at: school) }
        clubs?.clear { names.hasLeft(teacher, on: $0, at: school) }
    }

    /// Reads a child's lessons, each day from the class and school that the child was in on that day.
    private mutating func readWeek(
        of child: UUID, in places: PupilPlaces, at school: UUID, _ timetable: SchoolTimetable, from monday: Day,
        teachers people: inout [UUID: PersonRecord], in tx: borrowing Transaction
    ) throws {
        let groups = try OwnGroups.of([child], in: tx)
        var known = [school: timetable]
        for day in monday...(monday + 6) {
            let place = places.place(on: day)
            let there = try known[place.schoolID] ?? SchoolTimetable.of(school: place.schoolID, in: tx)
            if known.updateValue(there, forKey: place.schoolID) == nil {
                people.merge(try Directory.people(there.teacherIDs, in: tx)) { $1 }
            }
            if place.schoolID != school { elsewhere[day] = there }
            if place.classID != child { classOfChild[day] = place.classID }
            let plan = there.plan(of: place.classID, on: day)
            lessons[day] = groups.own(plan, of: child, in: place.classID, on: day, by: there).map {
                SchoolTimetable.Meeting($0, of: place.classID, on: day)
            }
        }
    }

    /// Returns the timetable that applied on a day, with its bells and days off.
    func timetable(on day: Day) -> SchoolTimetable? { elsewhere[day] ?? timetable }

    /// Returns the class whose lessons are shown on a day; nil for a teacher or a room.
    func schoolClass(on day: Day) -> UUID? { if case .schoolClass(let id) = choice { id } else { classOfChild[day] } }

    /// Returns a day's meetings of clubs, without those from which the shown child is kept at home.
    func clubMeetings(on day: Day) -> [ClubTimetable.Meeting] {
        let all: [ClubTimetable.Meeting] = clubs?.meetings[day] ?? []
        guard case .child(let child) = choice, let timetable = timetable(on: day), let schoolClass = schoolClass(on: day)
        else { return all }
        return all.filter { $0.group.schoolID != timetable.school || !timetable.schoolDays.keeps(child, of: schoolClass, from: $0) }
    }

    /// Returns what a period at home makes of a school day for the class that is shown; for a teacher or a room, only common holidays.
    func atHome(on day: Day, _ visit: Visit) -> String? {
        guard let timetable = timetable(on: day), timetable.calendar.weekday(followedOn: day) != nil else { return nil }
        guard let schoolClass = schoolClass(on: day) else {
            return timetable.calendar.breaks.contains { $0.contains(day) } ? HomePeriodNames.title(of: .holidays, visit) : nil
        }
        return timetable.schoolDays.learningDay(day, of: schoolClass).homePeriod.map { HomePeriodNames.title(of: $0.kind, visit) }
    }

    /// Returns «дистанционно» for a lesson that is held so, with the classes if others are at the school.
    private func remote(_ lesson: SchoolTimetable.Meeting, on day: Day, _ visit: Visit) -> String? {
        guard lesson.slot.isHeld, schoolClass(on: day) == nil, let days = timetable(on: day)?.schoolDays else { return nil }
        let remote: [UUID] = lesson.classes.filter { days.learningDay(day, of: $0).lessons == .remote }
        guard !remote.isEmpty else { return nil }
        guard remote.count < lesson.classes.count else { return visit.tr("remotely") }
        return (classes.filter { remote.contains($0.id) }.map(\.name.text) + [visit.tr("remotely")]).joined(separator: " ")
    }

    private static func lessons(
        _ choice: TimetableChoice, on day: Day, _ timetable: SchoolTimetable, _ classes: [UUID]
    ) -> [SchoolTimetable.Meeting] {
        switch choice {
        case .schoolClass(let id): return timetable.plan(of: id, on: day).map { SchoolTimetable.Meeting($0, of: id, on: day) }
        case .teacher(let id): return timetable.meetings(on: day, order: classes).filter { $0.slot.teachers.contains(id) }
        case .room(let name): return timetable.meetings(on: day, order: classes).filter { $0.slot.rooms.contains(name) }
        case .child, .nobody: return []
        }
    }

    func child(_ choice: TimetableChoice) -> ChildRecord? {
        guard case .child(let id) = choice else { return nil }
        return children.first { $0.id == id }
    }

    /// Returns the title of a timetable: `Маша, 7 «Б»`, `7 «Б»`, `Анна Ильинична Ветрова`, `Кабинет 214`.
    func name(of choice: TimetableChoice, _ visit: Visit) -> String {
        switch choice {
        case .child:
            let child = child(choice)
            let week: String = classNames(of: child).joined(separator: " → ")
            return [child?.name?.given ?? child?.pupilCode, week.isEmpty ? nil : week].compactMap(\.self).joined(separator: ", ")
        case .schoolClass(let id): return classes.first { $0.id == id }?.name.text ?? ""
        case .teacher(let id): return teachers.first { $0.id == id }?.name.full ?? ""
        case .room(let name): return name.first?.isNumber == true ? visit.tr("Room %@", name) : name
        case .nobody: return ""
        }
    }

    /// Returns the names of the child's classes from Monday to Saturday, without those of another school.
    private func classNames(of child: ChildRecord?) -> [String] {
        let days: [Day] = classOfChild.keys.filter { $0 < $0.monday + 6 }.sorted()
        return days.compactMap { day -> String? in
            let id: UUID? = classOfChild[day]
            return id == child?.classID ? child?.className?.text : classes.first { $0.id == id }?.name.text
        }.withoutRepeats
    }

    /// A lesson's class, group, teacher and room, without the one whose timetable is shown.
    ///
    /// - Parameter namingRoom: whether a teacher's room is written as `Кабинет 214` instead of `214`.
    func detail(of lesson: SchoolTimetable.Meeting, on day: Day, for choice: TimetableChoice, namingRoom: Bool = false, _ visit: Visit)
        -> String
    {
        linkedDetail(of: lesson, on: day, for: choice, namingRoom: namingRoom, links: nil, visit).map(\.name).joined()
    }

    /// Returns the pieces of a lesson's detail, separators included, with the addresses of its classes' and teachers' pages.
    func linkedDetail(
        of lesson: SchoolTimetable.Meeting, on day: Day, for choice: TimetableChoice, namingRoom: Bool = false, links: StaffLinks?,
        _ visit: Visit
    ) -> [LinkedName] {
        func plain(_ text: String?) -> [LinkedName] { text.map { [LinkedName($0, profile: nil)] } ?? [] }
        func joined(_ lists: [[LinkedName]], by separator: String) -> [LinkedName] {
            Array(lists.filter { !$0.isEmpty }.joined(separator: plain(separator)))
        }
        let slot: SchoolTimetable.Slot = lesson.slot
        guard let school = timetable(on: day)?.school else { return [] }
        let ofClasses: [[LinkedName]] = classes.filter { lesson.classes.contains($0.id) }.map {
            [LinkedName($0.name.text, profile: links?.schoolClass($0))]
        }
        let ofTeachers: [[LinkedName]] = names.teachers(of: slot, on: day, at: school).map {
            [LinkedName(names.byID[$0] ?? "", profile: page(ofTeacher: $0, links))]
        }
        let learners: [LinkedName] = joined(ofClasses, by: ", ")
        let teacher: [LinkedName] = joined(ofTeachers, by: ", ")
        let part: [LinkedName] = plain(slot.part.flatMap { $0.isWhole ? nil : $0.title })
        let isUnstaffed: Bool = mayManage && names.needsTeacher(lesson, on: day, at: school)
        let room: String? = namingRoom ? slot.room.map { name(of: .room($0), visit) } : slot.room
        let parts: [[LinkedName]] =
            switch choice {
            case .child, .schoolClass: [plain(slot.part?.title), teacher, plain(slot.room)]
            case .teacher: [learners, part, plain(room)]
            case .room: [learners, part, teacher]
            case .nobody: []
            }
        let notes: [String?] = [remote(lesson, on: day, visit), isUnstaffed ? visit.tr("needs a teacher") : nil]
        return joined(parts + notes.map(plain), by: " · ")
    }

    /// Returns the address of a teacher's page, which everybody has whom the school's timetable names.
    func page(ofTeacher id: UUID, _ links: StaffLinks?) -> String? {
        guard let school, let address = links?.teacher(id, at: school) else { return nil }
        return scheduled.contains(id) ? address : nil
    }
}
