import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What other services have published of a day and the week after it, for some children, and their outings.
/// It is read in one statement, and in a few more when one of the children changes class.
struct PublishedDays: Sendable {
    /// A day of a class, or of a club, course or programme.
    struct ClassDay: Sendable, Codable {
        let day: Day
        /// Who holds it; nil in the oldest rows.
        let school: UUID?
        let lessons: [LessonSlot]
        let moves: [LessonMove]
        let termName: String?
        let termStarts: Day?

        /// The JSON of a row of `class_day`.
        fileprivate static let json: SQL = """
            jsonb_build_object('day', day, 'school', school_id, 'lessons', lessons, 'moves', coalesce(moves, '[]'),
                'termName', term_name, 'termStarts', term_starts)
            """
    }

    private struct Hours: Sendable, Codable {
        let holidays: [SchoolHolidays]
        let changedBells: [ChangedBells]
    }

    private struct Menu: Sendable, Codable {
        let day: Day
        let meals: [MenuMeal]
    }

    private enum Row: Sendable {
        case place(Itinerary.Place)
        case day(ClassDay)
        case calendar(SchoolDaysChanged)
        case hours(Hours)
        case menu(Menu)
        case note(AbsenceNote)
        case outing(Outing)
        case story(TripStory)
    }

    /// By class or group, oldest first.
    private(set) var days: [UUID: [ClassDay]] = [:]
    /// By school and day.
    private(set) var menus: [UUID: [Day: [MenuMeal]]] = [:]
    /// By child.
    private(set) var notes: [UUID: [AbsenceNote]] = [:]
    /// By child; a child who stays where he is has none.
    private var itineraries: [UUID: Itinerary] = [:]
    /// By child, the place where he began the day, if it holds no lesson for him and has left his itinerary for that reason.
    private(set) var emptyMornings: [UUID: Itinerary.Place] = [:]
    /// By child; `told(to:reader:isRepresentative:at:)` says who may know of them.
    private(set) var outings: [UUID: [Outing]] = [:]
    /// By child, the coming trips that his family has answered.
    private(set) var trips: [UUID: [TripStory]] = [:]
    private var calendars: [UUID: SchoolDays] = [:]
    private var hours: [UUID: Hours] = [:]
    /// The subjects that the children take apart from their classes on the days that are read, or shortly before.
    private(set) var curricula: Curricula = Curricula()

    /// How many days back notes are read: a letter tells of nothing older.
    private static let memory = 21
    /// How many days back a lesson may lie whose homework is still to come.
    private static let oldestLesson: Int = 120

    private static func read(_ row: DatabaseRow) throws -> Row {
        switch try row["part", as: String.self] {
        case "day": try .day(row["body", as: JSON<ClassDay>.self].value)
        case "place": try .place(row["body", as: JSON<Itinerary.Place>.self].value)
        case "calendar": try .calendar(row["body", as: JSON<SchoolDaysChanged>.self].value)
        case "hours": try .hours(row["body", as: JSON<Hours>.self].value)
        case "menu": try .menu(row["body", as: JSON<Menu>.self].value)
        case "outing": try .outing(row["body", as: JSON<Outing>.self].value)
        case "story": try .story(row["body", as: JSON<TripStory>.self].value)
        default: try .note(row["body", as: JSON<AbsenceNote>.self].value)
        }
    }

    /// - Parameter homes: each child's class.
    /// - Parameter earliest: from which day on the days and outings are read, where that is before `day`.
    init(
        of children: [ChildRecord], homes: [UUID: UUID], classes: [UUID], groups: [UUID], from day: Day, earliest: Day? = nil,
        in tx: borrowing Transaction
    ) throws {
        let schools: [UUID] = Array(Set(children.map(\.schoolID)))
        let isOfSchools: SQL = "school_id = any(\(schools)::uuid[] || array(select school_id from other))"
        let last: Day = day + WhatComes.reach
        let rows: [(owner: UUID, row: Row)] = try tx.records(
            """
            with place as materialized (\(Itinerary.rows(of: children.map(\.id), on: day))),
                other as materialized (select class_id, school_id from place where kind <> 'last')
            select 'day' as part, class_id as owner, day, \(ClassDay.json) as body
            from (
                select * from class_day where class_id = any(\(classes + groups)::uuid[] || array(select class_id from other))
                    and day between \(earliest ?? day) and \(last)
                union all
                select later.* from (select unnest(\(classes)::uuid[]) union select class_id from other) as wanted (id)
                cross join lateral (
                    select * from class_day where class_id = wanted.id and day > \(day)
                        and lessons @? '$[*] ? (@.isCancelled == false && @.isClub == false)'
                    order by day limit 1) as later
                where later.day > \(last)) as known
            union all
            select 'place', person_id, from_on, \(Itinerary.Place.json) from place
            union all
            select 'calendar', school_id, null, days from \(Directory.calendars) c where \(isOfSchools)
            union all
            select 'hours', school_id, null, jsonb_build_object('holidays', holidays, 'changedBells', changed_bells)
            from school_hours where \(isOfSchools)
            union all
            select 'menu', school_id, day, jsonb_build_object('day', day, 'meals', meals) from published_menu
            where \(isOfSchools) and day > \(day) and day <= \(last) and not ended
            union all
            select 'note', child_id, null, jsonb_build_object(
                'from', from_on, 'until', until_on, 'lessons', \(WhenAbsenceIsTold.Lessons.json))
            from absence_note note where child_id = any(\(children.map(\.id)))
                and until_on > \(day - Self.memory) and not ended
            union all
            \(Outing.rows(of: children.map(\.id), on: min(earliest ?? day, day)...last))
            union all
            \(TripStory.rows(of: children.map(\.id), from: day))
            order by day
            """
        ) { row in
            try (owner: row["owner"], row: Self.read(row))
        }
        for (owner, row) in rows {
            switch row {
            case .day(let one): days[owner, default: []].append(one)
            case .place(let place): itineraries[owner, default: Itinerary()].add(place)
            case .calendar(let told): calendars[owner] = SchoolDays(told)
            case .hours(let told): hours[owner] = told
            case .menu(let menu): menus[owner, default: [:]][menu.day, default: []] += menu.meals
            case .note(let note): notes[owner, default: []].append(note)
            case .outing(let outing): outings[owner, default: []].append(outing)
            case .story(let story): trips[owner, default: []].append(story)
            }
        }
        for school in schools { tx.memory(MealHabits.Calendars.self).bySchool[school] = calendars[school] ?? SchoolDays() }
        let own: [OwnSubject] = children.flatMap { child in calendars.values.flatMap { $0.curricula.subjects(of: child.id) } }
        curricula = Curricula(own.filter { $0.first <= last + WhatComes.reach && day - Self.memory <= $0.last }.withoutRepeats)
        try readOtherGroups(known: groups, on: (earliest ?? day)...last, in: tx)
        try followMoves(of: children, on: day, in: tx)
    }

    /// Reads what both registers say of the children whom an order has moved during a day. Who has none of the former class's lessons
    /// then loses his begun place.
    private mutating func followMoves(of children: [ChildRecord], on day: Day, in tx: borrowing Transaction) throws {
        let moved: [ChildRecord] = children.filter { itinerary(of: $0.id).other(on: day)?.kind == .begun }
        let noted: [UUID: Set<UUID>] = try Itinerary.notedLessons(of: moved.map(\.id), on: day, in: tx)
        for child in moved {
            var own: Itinerary = itinerary(of: child.id)
            guard let index = own.others.firstIndex(where: { $0.kind == .begun }) else { continue }
            own.others[index].notedLessons = noted[child.id] ?? []
            let begun: Itinerary.Place = own.others[index]
            if ownDay(from: begun)?.former?.isOwn != true {
                own.others.remove(at: index)
                if ownDay(from: begun, asPlanned: true)?.former?.isOwn == true { emptyMornings[child.id] = begun }
            }
            itineraries[child.id] = own
        }
    }

    /// Reads the groups that children have in their other classes, and the days of those groups that are not known yet.
    private mutating func readOtherGroups(known: [UUID], on wanted: ClosedRange<Day>, in tx: borrowing Transaction) throws {
        var asked: [Day: [(child: UUID, place: Int)]] = [:]
        for (child, itinerary) in itineraries {
            for (index, place) in itinerary.others.enumerated() {
                guard let first = days[place.classID]?.first(where: { place.includes($0.day) && !$0.lessons.isEmpty }) else { continue }
                // From the day of a move on, Directory names the groups of the new class.
                asked[place.kind == .begun ? first.day - 1 : first.day, default: []].append((child, index))
            }
        }
        var found: Set<UUID> = Set(ownCourses)
        for (day, places) in asked {
            let groups: [UUID: [UUID: String]] = try Directory.groups(beside: places.map(\.child).sorted(), on: day, in: tx)
            for (child, index) in places { itineraries[child]?.others[index].groups = groups[child] ?? [:] }
            found.formUnion(groups.values.flatMap(\.keys))
        }
        let unknown: [UUID] = found.subtracting(known).sorted()
        guard !unknown.isEmpty else { return }
        let rows: [(UUID, JSON<ClassDay>)] = try tx.rows(
            """
            select class_id, \(ClassDay.json) from class_day
            where class_id = any(\(unknown)) and day between \(wanted.lowerBound) and \(wanted.upperBound) order by day
            """, as: UUID.self, JSON<ClassDay>.self)
        for (group, one) in rows { days[group, default: []].append(one.value) }
    }

    /// Returns where a child is on the days that he does not spend in his present class.
    func itinerary(of child: UUID) -> Itinerary { itineraries[child] ?? Itinerary() }

    /// Returns the lessons of a child's new class on the day of a transfer. He is not expected in them, but may have entries there.
    func lessonsAtNewSchool(after begun: Itinerary.Place, of child: ChildRecord, in home: UUID?) -> [LessonSlot] {
        guard begun.kind == .begun, begun.schoolID != child.schoolID, let home, let day = begun.until else { return [] }
        let known: ClassDay? = days[home]?.first { $0.day == day }
        return (known?.lessons ?? []).filter { !$0.isCancelled && !$0.isClub }
    }

    /// Returns a child's days, oldest first, each from the class that he is in on that day.
    func days(of child: UUID, in home: UUID?) -> [ClassDay] {
        let present: [ClassDay] = home.flatMap { days[$0] } ?? []
        guard let itinerary = itineraries[child] else { return present }
        let others: [ClassDay] = itinerary.others.flatMap { place in
            (days[place.classID] ?? []).filter { itinerary.other(on: $0.day) == place }
        }
        return (present.filter { itinerary.isAtHome(on: $0.day) } + others).sorted { $0.day < $1.day }
    }

    /// Returns a child's changed bells, holidays and first day back, each by the class and school that he has on that day.
    func unusualDays(
        of child: ChildRecord, in home: UUID?, from day: Day, hours: (Day) -> (begins: TimeOfDay, ends: TimeOfDay)?
    ) -> [UnusualDay] {
        let itinerary: Itinerary = itinerary(of: child.id)
        var all: [UnusualDay] = []
        if let home {
            all = calendar(of: child, in: home, at: child.schoolID).unusualDays(from: day, hours: hours)
                .filter { itinerary.isAtHome(on: $0.day) }
        }
        for place in itinerary.others {
            all += calendar(of: child, in: place.classID, at: place.schoolID).unusualDays(from: day, hours: hours)
                .filter { itinerary.other(on: $0.day) == place }
        }
        return all.sorted { $0.day < $1.day }
    }

    /// Returns what a day is for a child, by the class that he has on it; nil if he has none.
    func learningDay(_ day: Day, of child: ChildRecord, in home: UUID?) -> LearningDay? {
        let itinerary: Itinerary = itinerary(of: child.id)
        if let place = itinerary.other(on: day) { return calendar(of: child, in: place.classID, at: place.schoolID).learningDay(day) }
        return itinerary.isAtHome(on: day) ? home.map { calendar(of: child, in: $0, at: child.schoolID).learningDay(day) } : nil
    }

    /// Returns what a day was for a child in a class that he has left.
    func learningDay(_ day: Day, of child: ChildRecord, at place: Itinerary.Place) -> LearningDay {
        calendar(of: child, in: place.classID, at: place.schoolID).learningDay(day)
    }

    /// Whether a child's class is suspended on a day on which his individual lessons at home go on.
    func hasOnlyOwnLessons(_ child: ChildRecord, in home: UUID?, on day: Day) -> Bool {
        let itinerary: Itinerary = itinerary(of: child.id)
        guard let schoolClass = itinerary.other(on: day)?.classID ?? home else { return false }
        return calendars[itinerary.school(of: child, on: day)]?.suspension(besideOwnLessonsOf: child.id, in: schoolClass, on: day) != nil
    }

    /// Returns a child's day that he began in another place than the orders give him; nil for any other place.
    ///
    /// - Parameters:
    ///   - groups: his groups beside the new class, with what is learned there.
    ///   - asPlanned: whether to assume that the former class holds its cancelled lessons.
    func ownDay(from begun: Itinerary.Place, groups: [UUID: String] = [:], asPlanned: Bool = false) -> DayOfPupil<LessonSlot>? {
        guard begun.kind == .begun, let places = begun.places else { return nil }
        return DayOfPupil<LessonSlot>(places, seenAt: [begun.schoolID], noted: begun.notedLessons ?? []) { place, groupsOn in
            let isFormer: Bool = groupsOn < places.day
            // An entry shows that he has gone to the new class, even if its lesson was cancelled afterwards.
            func counts(_ cancelled: LessonSlot) -> Bool { isFormer ? asPlanned : begun.notedLessons?.contains(cancelled.lessonID) == true }
            let all: [LessonSlot] = days[place.classID]?.last { $0.day == places.day }?.lessons ?? []
            return DayOfPupil<LessonSlot>.ClassFacts(
                lessons: all.filter { !$0.isCancelled || counts($0) }, groups: isFormer ? begun.groups ?? [:] : groups,
                calendar: calendars[place.schoolID] ?? SchoolDays())
        }
    }

    /// Returns the new class's lessons on the day of a move within a school, if he has them beside the former class's.
    ///
    /// - Parameter groups: his groups beside the new class, with what is learned there.
    func lessons(after begun: Itinerary.Place, groups: [UUID: String]) -> [LessonSlot] {
        guard let own = ownDay(from: begun, groups: groups), own.places.classChange != nil, own.isInBoth,
            own.ordered?.learning.isWithoutClassLessons == false
        else { return [] }
        return own.lessonsInOrdered.filter { !$0.isClub && !$0.isCancelled }
    }

    /// Returns a child's days at home other than holidays, each by the class that he has on it, the nearest first.
    func homeDays(of child: ChildRecord, in home: UUID?, from day: Day) -> [HomeDays] {
        let itinerary: Itinerary = itinerary(of: child.id)
        func school(on day: Day) -> UUID? { itinerary.isAtHome(on: day) ? child.schoolID : itinerary.other(on: day)?.schoolID }
        func periods(in classID: UUID, at schoolID: UUID, isHis: (Day) -> Bool) -> [HomeDays] {
            calendar(of: child, in: classID, at: schoolID).homeDays(from: day, isAtSchool: { school(on: $0) == schoolID }, isHis: isHis)
        }
        var all: [HomeDays] = home.map { periods(in: $0, at: child.schoolID, isHis: itinerary.isAtHome) } ?? []
        for place in itinerary.others {
            all += periods(in: place.classID, at: place.schoolID) { itinerary.other(on: $0) == place }
        }
        return all.withoutRepeats.sorted { $0.first < $1.first }
    }

    /// Returns a day's lessons in the subjects that a child takes apart from his class, cancelled ones included.
    func ownLessons(of child: ChildRecord, in home: UUID?, on day: Day) -> [LessonSlot] {
        let groups: [UUID] = ownGroups(of: child.id)
        guard !groups.isEmpty else { return [] }
        let kind: HomePeriodKind? = learningDay(day, of: child, in: home)?.homePeriod?.kind
        guard kind != .holidays, kind != .suspended else { return [] }
        return groups.flatMap { days[$0] ?? [] }.filter { $0.day == day }.flatMap(\.lessons)
            .compactMap { curricula.lesson(from: $0, of: child.id, on: day) }
    }

    /// The courses in which any of the children takes a subject. Their records name them in place of a class.
    var ownCourses: [UUID] { curricula.all.compactMap(\.groupID) }

    /// Whether a child takes a subject, on a day, in one of his classes, its parts or the ``ownCourses``.
    func isSubject(_ subject: String, of child: UUID, in place: UUID?, on day: Day) -> Bool {
        guard let own = curricula.own(subject, of: child, on: day) else { return !ownCourses.contains { $0 == place } }
        return own.groupID != nil && own.groupID == place
    }

    /// Returns the groups in which a child takes subjects of his own on any of the days that are read.
    func ownGroups(of child: UUID) -> [UUID] { curricula.subjects(of: child).compactMap(\.groupID).withoutRepeats }

    /// Returns the days of a child's club, without those on which he is kept from his own school or it is his subject.
    func days(ofClub club: UUID, on day: Day, for child: ChildRecord, in home: UUID?) -> [ClassDay] {
        guard curricula.own(in: club, of: child.id, on: day) == nil else { return [] }
        let all: [ClassDay] = (days[club] ?? []).filter { $0.day == day }
        guard !all.isEmpty, learningDay(day, of: child, in: home)?.keepsFromClubs == true else { return all }
        let school: UUID = itinerary(of: child.id).school(of: child, on: day)
        return all.filter { $0.school != school }
    }

    /// Returns an expression on `lesson_record`: those of the children's classes from which a period at home has taken the lesson.
    ///
    /// Such a lesson was recorded in advance for a day that the period has closed, or is a joint one that went on for other classes.
    /// One that was held before the period was entered is still in the class's published day, as a club's meeting is in the club's.
    ///
    /// - Parameter homes: each child's class.
    func classesWithoutLesson(of children: [ChildRecord], homes: [UUID: UUID], around day: Day) -> SQL {
        var schools: [UUID: UUID] = [:]
        for child in children {
            if let home = homes[child.id] { schools[home] = child.schoolID }
            for other in itinerary(of: child.id).others { schools[other.classID] = other.schoolID }
        }
        var pairs: [(schoolClass: UUID, day: Day)] = []
        for (schoolClass, school) in schools {
            let closed: [Day] = calendars[school]?.closedDays(of: schoolClass, within: (day - Self.oldestLesson)...(day + 14)) ?? []
            pairs += closed.map { (schoolClass: schoolClass, day: $0) }
        }
        guard !pairs.isEmpty else { return "'{}'::uuid[]" }
        return """
            array(
                select shut.id from unnest(\(pairs.map(\.schoolClass))::uuid[], \(pairs.map(\.day))::date[]) as shut (id, day)
                where shut.day = lesson_record.day and (lesson_record.group_id is not null or shut.id = lesson_record.class_id)
                    and not exists (
                        select from class_day d cross join lateral jsonb_array_elements(d.lessons) held
                        where d.class_id in (shut.id, lesson_record.group_id) and d.day = shut.day
                            and held ->> 'isCancelled' is distinct from 'true'
                            and ((held ->> 'lessonID')::uuid = lesson_record.lesson_id
                                or (held ->> 'groupID')::uuid is not distinct from lesson_record.group_id
                                    and (held ->> 'number')::integer = lesson_record.number))
                order by 1)
            """
    }

    private func calendar(of child: ChildRecord, in schoolClass: UUID, at school: UUID) -> ClassCalendar {
        ClassCalendar(
            classID: schoolClass, pupilID: child.id, schoolDays: calendars[school] ?? SchoolDays(),
            holidays: hours[school]?.holidays ?? [], changedBells: hours[school]?.changedBells ?? [])
    }
}
