import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The lessons that a teacher gives on some days, substitutions included, and the gradebooks he may write in.
struct OwnLessons: Sendable {
    struct Lesson: Sendable {
        let slot: SchoolTimetable.Slot
        /// The name of the class or group: `7 «Б»`; `7 «Б», 1 группа`.
        let name: String
        /// False in the first grade, and in a club or course that is no pupil's subject.
        let needsHomework: Bool
        let key: LessonKey
        let bell: SchoolTimetable.Bell?
        /// Whether the user is a regular teacher of the lesson; a substitute reaches it by a separate address.
        let isOwn: Bool
        /// False once the lesson is locked for the user, because its period is closed or it is too old.
        let mayWrite: Bool
        /// The club or course whose meeting it is.
        var club: ClubTimetable.Group?

        var title: String { club == nil ? "\(name) \(slot.subject)" : name }

        /// The list at the door, which is the main page of an extended-day group's meeting.
        var door: String? {
            guard club?.purpose == .extendedDay else { return nil }
            return Routes.address("/journal/groups/{group}/extended-day/{day}/{number}", key.classID, key.day, key.number)
        }

        var keypad: String {
            if let door { return door }
            let query: TeacherAddress.Query = NamedLesson(key, subject: slot.subject).keypadQuery()
            return isOwn
                ? TeacherAddress.keypad(key.classID, key.day, slot.number, group: key.addressedGroup, query: query)
                : Routes.address("/journal/lessons/{lesson}/keypad", key.lessonID)
        }

        var address: String {
            if let door { return door }
            return isOwn
                ? TeacherAddress.gradebook(key.classID, slot.subject, key.day, slot.number, group: key.addressedGroup)
                : Routes.address("/journal/lessons/{lesson}", key.lessonID)
        }
    }

    struct Gradebook: Sendable {
        let title: String
        let address: String
        /// Nil for a club or course.
        var className: ClassName?
        /// Nil for a club or course.
        var book: PlannedRecords.Book?
        /// Whether it is that of one pupil's individual lessons.
        var isIndividual: Bool = false
    }

    /// The lessons and the meetings of clubs and courses, sorted by start time.
    private(set) var lessons: [Lesson]
    /// The lessons of the day after the range, sorted by start time.
    private(set) var following: [Lesson]
    /// Why the teacher's schools have no lessons on the last day of the range; nil if one of them has some.
    let whyFree: String?
    private(set) var gradebooks: [Gradebook]
    /// The titles of the gradebooks that are not the teacher's yet, by the day from which they will be.
    private(set) var coming: [Day: [String]]
    /// Whether the classes' lessons and gradebooks are included.
    private(set) var hasClassBooks: Bool = true
    /// Which parts of each lesson are recorded, by lesson ID.
    private let written: [UUID: Written]
    /// The memberships of the groups whose meetings are among the lessons.
    private let members: [GroupPeople.Learner]
    /// Whom the lessons name, by lesson ID; empty until ``readDoubts(confirmed:_:in:)``.
    private(set) var doubts: [UUID: [LessonOpening.Missing]] = [:]

    /// Which parts of a lesson are recorded: topic, homework and attendance.
    struct Written: Sendable {
        let hasTopic: Bool
        let hasHomework: Bool
        let isCalled: Bool
        /// Whether a teacher has said who is absent, and not merely written something.
        let isRegisterCalled: Bool
    }

    enum Part: Sendable { case topic, homework, roll }

    /// Leaves out all that a school which keeps its marks elsewhere does not record here.
    mutating func keepOnlyClubs() {
        lessons.removeAll { $0.club == nil || $0.club?.purpose == .individual }
        following.removeAll { $0.club == nil || $0.club?.purpose == .individual }
        gradebooks.removeAll { $0.book != nil || $0.isIndividual }
        coming = [:]
        hasClassBooks = false
    }

    /// Reads whom today's lessons name, of those that were written without a word on who is absent and the one just confirmed.
    mutating func readDoubts(confirmed: UUID?, _ visit: Visit, in tx: borrowing Transaction) throws {
        let now: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        let open: [Lesson] = lessons.filter { lesson in
            guard lesson.key.day == visit.today, lesson.door == nil, let bell = lesson.bell, bell.starts <= now else { return false }
            return lesson.key.lessonID == confirmed || written[lesson.key.lessonID].map { $0.isCalled && !$0.isRegisterCalled } == true
        }
        doubts = try DoubtedPupils(in: open, confirmed: confirmed, visit, in: tx).byLesson
    }

    /// What is still to be written about a lesson.
    func missing(in lesson: Lesson) -> [Part] {
        let known = written[lesson.key.lessonID]
        let isCalled: Bool = known?.isRegisterCalled == true || known?.isCalled == true && doubts[lesson.key.lessonID] == nil
        if let club = lesson.club {
            guard members.contains(where: { $0.groupID == club.id && $0.isThere(on: lesson.key.day) }) else { return [] }
            guard club.purpose.needsTopics else { return isCalled ? [] : [.roll] }
        }
        let parts: [(part: Part, isWritten: Bool?)] = [
            (.topic, known?.hasTopic), (.homework, lesson.needsHomework ? known?.hasHomework : true), (.roll, isCalled),
        ]
        return parts.filter { $0.isWritten != true }.map(\.part)
    }
}

extension OwnLessons {
    init(_ visit: Visit, from: Day, to: Day, in tx: borrowing Transaction) throws {
        let viewer = visit.viewer
        let today = visit.today
        var lessons: [Lesson] = []
        var gradebooks: [Gradebook] = []
        var reasons: [String?] = []
        var coming: [Day: [String]] = [:]
        var otherClubs: [ClubTimetable.Group] = []
        let powers = try Directory.groupPowers(of: viewer, on: today, in: tx)
        for school in try Self.schools(of: viewer.personID, powers, in: tx).filter(viewer.isAt) {
            let timetable = try SchoolTimetable.of(school: school, in: tx).seen { powers.schools(for: .closePeriods).contains(school) }
            var known: Set<UUID> = []
            let ahead: [TimetableLine] = Self.linesAhead(of: visit, timetable)
            let classes = try Directory.classes(ofSchool: school, in: tx)
            // An organisation of groups alone waits for no timetable.
            if !classes.isEmpty || timetable.clubs.groups.isEmpty { reasons.append(timetable.whyFree(nil, on: to, visit)) }
            let periods: [Int: StudyPeriods] = Self.periods(of: classes, timetable.calendar, today: today)
            let years = Set(periods.values.flatMap { own in (from...to).map { own.period(on: $0).year } })
            let locks = try SchoolLocks(of: school, years: years.sorted(), today: today, in: tx)
            let rules = try AssessmentRules.of(school: school, in: tx)
            for schoolClass in classes {
                // What several classes have together stands at the first of them.
                let parts = timetable.parts(of: schoolClass.id, inYearWith: today).filter { known.insert($0.id).inserted }
                for part in [nil] + parts {
                    let name: String = Self.name(of: schoolClass, part)
                    let may = MayWrite(powers, part?.id ?? schoolClass.id)
                    for subject in timetable.subjects(of: schoolClass.id, part: part?.id, inYearWith: today)
                    where may.allows(subject: subject) {
                        gradebooks.append(Self.gradebook(of: subject, in: schoolClass, part))
                    }
                    let lines: [TimetableLine] = ahead.filter { $0.group == part?.id ?? schoolClass.id && !may.allows(subject: $0.subject) }
                    for (subject, first) in Self.firstDays(of: lines) { coming[first, default: []].append("\(name) \(subject)") }
                }
                for day in from...(to + 1) {
                    let slots = timetable.slots(of: schoolClass.id, on: day).filter { $0.teachers.contains(viewer.personID) }
                    guard !slots.isEmpty, let period = periods[schoolClass.name.grade]?.period(on: day) else { continue }
                    let lock = LessonLock(visit, schoolClass, day, in: period, locks, rules) { powers.may(.closePeriods, schoolClass.id) }
                    for slot in slots {
                        let key = slot.key(in: schoolClass.id, on: day)
                        guard !lessons.contains(where: { $0.key == key }) else { continue }
                        lessons.append(
                            Lesson(
                                slot: slot, name: Self.name(of: schoolClass, slot.part), needsHomework: schoolClass.name.grade != 1,
                                key: key,
                                bell: timetable.bell(slot.number, of: schoolClass.id, on: day),
                                isOwn: MayWrite(powers, slot.part?.id ?? schoolClass.id).allows(slot), mayWrite: lock.mayWrite))
                    }
                }
            }
            let clubs: [ClubTimetable.Group] = timetable.listedClubs(on: today)
            let substituted: Set<UUID> = Set(timetable.lessons(of: viewer.personID, from: from, to: to + 1).map(\.group))
            let headings = try GroupHeadings(timetable, in: tx) { powers.may(.enterLessons, $0) || substituted.contains($0) }
            otherClubs += clubs.filter { !powers.may(.enterLessons, $0.id) }
            gradebooks += clubs.filter { powers.may(.enterLessons, $0.id) }.map { Self.gradebook(of: $0, headings) }
            lessons += Self.meetings(of: viewer.personID, on: from...(to + 1), timetable, powers, headings) { home, day in
                guard let record = classes.first(where: { $0.id == home }), let own = periods[record.name.grade] else { return true }
                return LessonLock(visit, record, day, in: own.period(on: day), locks, rules) { powers.may(.closePeriods, home) }.mayWrite
            }
        }
        let appointments: [GroupPeople.Teacher] = otherClubs.flatMap(\.teachers).filter { $0.personID == viewer.personID }
        self.coming = coming.merging(Self.firstDays(of: otherClubs, appointments, after: today), uniquingKeysWith: +)
        lessons.sort { Self.order($0) < Self.order($1) }
        following = lessons.filter { $0.key.day > to }
        self.lessons = lessons.filter { $0.key.day <= to }
        whyFree = reasons.contains(nil) ? nil : reasons.first ?? nil
        self.gradebooks = gradebooks
        written = try Self.written(lessons.map(\.key.lessonID), in: tx)
        members = try GroupPeople.attendees(of: lessons.compactMap { $0.club?.id }.withoutRepeats, in: tx)
    }

    /// Returns the schools in which a teacher may have lessons. Whoever has no group yet may have taken one over.
    private static func schools(of teacher: UUID, _ powers: GroupPowers, in tx: borrowing Transaction) throws -> [UUID] {
        let employers: [UUID] = try Directory.roles(of: teacher, in: tx).filter { Permission.enterLessons.roles[$0.role] != nil }
            .map(\.schoolID)
        return powers.schools(for: .enterLessons).union(employers).sorted()
    }

    /// Returns the meetings that a teacher holds, as a group's own teacher or as a substitute.
    ///
    /// - Parameter mayWrite: whether a class's day is still open; asked for a meeting that is a pupil's subject.
    private static func meetings(
        of teacher: UUID, on days: ClosedRange<Day>, _ timetable: SchoolTimetable, _ powers: GroupPowers,
        _ headings: GroupHeadings, mayWrite: (UUID, Day) -> Bool
    ) -> [Lesson] {
        var found: [Lesson] = []
        for club in timetable.clubs.groups where !club.isClosed {
            for day in days {
                for slot in timetable.slots(of: club.id, on: day) where slot.teachers.contains(teacher) {
                    let home: UUID? = timetable.curricula.all.first { $0.groupID == club.id && $0.holds(on: day) }?.classID
                    found.append(
                        Lesson(
                            slot: slot, name: headings.heading(of: club), needsHomework: home.map { timetable.grades[$0] != 1 } ?? false,
                            key: slot.key(in: club.id, on: day), bell: timetable.bell(slot.number, of: club.id, on: day),
                            isOwn: powers.may(.enterLessons, club.id), mayWrite: home.map { mayWrite($0, day) } ?? true, club: club))
                }
            }
        }
        return found
    }

    private static func name(of schoolClass: ClassRecord, _ part: SchoolTimetable.Part?) -> String {
        Learners.title(part?.classIDs.count ?? 1 == 1 ? schoolClass.name : nil, part: part?.title)
    }

    private static func order(_ lesson: Lesson) -> (Day, Int, Int) {
        (lesson.key.day, lesson.bell?.starts.minutes ?? 0, lesson.slot.number)
    }

    private static func gradebook(of subject: String, in schoolClass: ClassRecord, _ part: SchoolTimetable.Part?) -> Gradebook {
        Gradebook(
            title: "\(name(of: schoolClass, part)) \(subject)",
            address: TeacherAddress.gradebook(schoolClass.id, subject, nil, nil, group: part?.id), className: schoolClass.name,
            book: PlannedRecords.Book(classID: part?.classIDs.first ?? schoolClass.id, groupID: part?.id, subject: subject))
    }

    private static func gradebook(of club: ClubTimetable.Group, _ headings: GroupHeadings) -> Gradebook {
        let address: String =
            club.purpose == .extendedDay
            ? Routes.address("/journal/groups/{group}/extended-day", club.id) : Routes.address("/journal/groups/{group}/journal", club.id)
        return Gradebook(title: headings.heading(of: club), address: address, isIndividual: club.purpose == .individual)
    }

    /// Returns the study periods by grade.
    private static func periods(of classes: [ClassRecord], _ calendar: SchoolCalendar, today: Day) -> [Int: StudyPeriods] {
        Dictionary(uniqueKeysWithValues: Set(classes.map(\.name.grade)).map { ($0, StudyPeriods(calendar, grade: $0, today: today)) })
    }

    /// Returns the viewer's lines of this school year that have yet to begin.
    private static func linesAhead(of visit: Visit, _ timetable: SchoolTimetable) -> [TimetableLine] {
        let today: Day = visit.today
        return timetable.lines(inYearWith: today).filter { $0.teachers.contains(visit.viewer.personID) && today < $0.from ?? today }
    }

    /// Returns the subjects of some lines in order, each with the day on which its first line begins.
    private static func firstDays(of lines: [TimetableLine]) -> [(subject: String, first: Day)] {
        Set(lines.map(\.subject)).sorted().compactMap { subject in
            lines.filter { $0.subject == subject }.compactMap(\.from).min().map { (subject: subject, first: $0) }
        }
    }

    /// Returns the titles of the clubs to which a teacher is appointed from a coming day, by that day.
    private static func firstDays(of clubs: [ClubTimetable.Group], _ appointments: [GroupPeople.Teacher], after today: Day) -> [Day:
        [String]]
    {
        var titles: [Day: [String]] = [:]
        for club in clubs {
            let days: [Day] = appointments.filter { $0.groupID == club.id }.compactMap(\.from).filter { today < $0 }
            if let first = days.min() { titles[first, default: []].append(club.title) }
        }
        return titles
    }

    static func written(_ lessons: [UUID], in tx: borrowing Transaction) throws -> [UUID: Written] {
        Dictionary(
            try tx.records(
                """
                select wanted.id, lesson.topic is not null as has_topic,
                    lesson.homework is not null or exists (select from homework_task where lesson_id = wanted.id offset 0) as has_homework,
                    \(LessonTask.isCalledColumn), num_nonnulls(register_called_at, all_present_at) > 0 as is_register_called
                from unnest(\(lessons)) as wanted (id) left join lateral (select * from lesson where id = wanted.id offset 0) lesson on true
                """
            ) { row in
                try (
                    row["id", as: UUID.self],
                    Written(
                        hasTopic: row["has_topic"], hasHomework: row["has_homework"], isCalled: row["is_called"],
                        isRegisterCalled: row["is_register_called"])
                )
            }, uniquingKeysWith: { first, _ in first })
    }
}
