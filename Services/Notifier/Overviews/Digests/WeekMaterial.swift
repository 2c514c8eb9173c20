import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The data, other than notices, for several children's weekly digests, read in a fixed number of statements.
struct WeekMaterial: Sendable {
    /// What was taught and set in a lesson.
    struct Record: Sendable {
        let day: Day
        let number: Int
        let subject: String
        let topic: String?
        let homework: String?
        let due: Day?
        /// The classes from which a period at home has taken the lesson.
        let offFor: [UUID]
        /// Whether it was set before the summer, so that it follows the child into his next class.
        var isCarried = false
        /// The class or group that had the lesson.
        var place: UUID?
        /// The files of the homework, each with the lesson that it is attached to.
        var files: [(task: UUID, file: HomeworkFile)] = []
        /// False while it has only what was entered ahead.
        var wasHeld: Bool = true
        /// Whether the child changed class on its day, so that he may have had another lesson under its number.
        var isOfMoveDay: Bool = false
        var id: UUID?
        /// Nil if an older version published or stored the lesson.
        var hasMajorWork: Bool?
    }

    /// Homework that was set beside that of a lesson.
    struct Task: Sendable, Codable {
        let id: UUID
        let subject: String
        let text: String
        let due: Day
        let files: [HomeworkFile]
        /// The class or group to which it is set.
        let place: UUID
        let isForAll: Bool
    }

    /// The stored data of one child.
    struct Own: Sendable {
        var standing: ChildStanding
        var averages: [SubjectAverage] = []
        var tasks: [Task] = []
        /// Those of the readers who may send a note of absence.
        var representatives: [UUID] = []
        /// The latest confirmation of his school's passages.
        var gates: PassagesConfirmed?
        var watch: GateWatch = GateWatch()
    }

    let week: ClosedRange<Day>
    /// The days whose homework and control works are listed.
    let ahead: ClosedRange<Day>
    /// Each child's groups other than the class, with each group's subject.
    private let groups: [UUID: [UUID: String]]
    /// ``groups`` as of the week's first day; read only for children whose club met before the last day.
    private let earlierGroups: [UUID: [UUID: String]]
    private let former: FormerClasses
    /// The day on which the letters are sent.
    private let day: Day
    private let published: PublishedDays
    private let subgroups: SubgroupNames
    /// By child, the first day of the lessons whose undated homework may still be due.
    private let homeworkSince: [UUID: Day]
    /// The lesson records by group; a whole class counts as a group.
    private let records: [UUID: [Record]]
    private let own: [UUID: Own]
    /// The schools that have such a confirmation.
    private let schools: [SchoolRecord]

    init(of children: [ChildRecord], week: ClosedRange<Day>, sentOn day: Day, to readers: [UUID], in tx: borrowing Transaction) throws {
        self.week = week
        self.day = day
        let first = week.lowerBound
        let from = week.upperBound + 1
        let until = day + 7
        let lastDue: Day = day + WhatComes.longestBreak
        ahead = from...until
        let groups = try Directory.groups(beside: children.map(\.id), on: week.upperBound, in: tx)
        self.groups = groups
        var former: FormerClasses = try FormerClasses(of: children.map(\.id), week: week, in: tx)
        let homes: [UUID: UUID] = children.reduce(into: [:]) { $0[$1.id] = $1.classID }
        let classes = Array(Set(children.compactMap(\.classID) + former.classes))
        let groupIDs = Array(Set(groups.values.flatMap(\.keys)).union(former.groups))
        // The week before too: its homework may be for a lesson that is still to come.
        var published: PublishedDays = try PublishedDays(
            of: children, homes: homes, classes: classes, groups: groupIDs, from: day, earliest: first - 7, in: tx)
        let since: [UUID: Day] = Self.homeworkSince(for: children, week: week, published)
        homeworkSince = since
        let earliest: Day = since.values.min() ?? first - 7
        if earliest < first - 7 {
            published = try PublishedDays(
                of: children, homes: homes, classes: classes, groups: groupIDs, from: day, earliest: earliest, in: tx)
        }
        self.published = published
        subgroups = try SubgroupNames(in: published, after: week.upperBound, homes: homes, groups: groups, tx)
        former.followMoves(of: children, published)
        self.former = former
        let coming: [UUID: [Itinerary.Place]] = Dictionary(children.map { ($0.id, Self.comingPlaces(of: $0, published, day)) }) { $1 }
        let lessons: [UUID: [Day: [LessonSlot]]] = published.days.mapValues { days in
            Dictionary(days.map { ($0.day, $0.lessons) }) { $1 }
        }
        let met = Set(groupIDs.filter { lessons[$0]?.keys.contains { first <= $0 && $0 < week.upperBound } == true })
        earlierGroups = try Directory.groups(beside: groups.filter { !met.isDisjoint(with: $0.value.keys) }.map(\.key), on: first, in: tx)
        let allClasses: [UUID] = classes + coming.values.joined().map(\.classID) + published.ownCourses
        let allGroups: [UUID] = groupIDs + coming.values.joined().flatMap { ($0.groups ?? [:]).keys }
        let isTheirs: SQL = "(class_id = any(\(allClasses)) and group_id is null or group_id = any(\(allGroups)))"
        let offFor: SQL = published.classesWithoutLesson(of: children, homes: homes, around: day)
        // What a child brings from before the summer stands under his own identifier, as if he were a group.
        let summer = SummerHomework(of: children, on: day)
        let carried: SQL = "person_id, day, number, subject, topic, homework, due_on, '{}'::uuid[], lesson_id, files, true, false"
        let written = try tx.records(
            """
            select coalesce(group_id, class_id) as place, day, number, subject, topic, homework, due_on, \(offFor) as off_for,
                lesson_id, files, was_held, has_major_work
            from lesson_record where \(isTheirs) and day between \(earliest) and \(until)
            union
            select coalesce(group_id, class_id), day, number, subject, topic, homework, due_on, \(offFor), lesson_id, files, was_held,
                has_major_work
            from lesson_record where \(isTheirs) and due_on between \(from) and \(lastDue) and day >= \(summer.july)
            \(summer.named(carried, for: from...max(from, until))) \(summer.forFirstLessons(carried, untilSeptember: 8))
            """
        ) { row -> (place: UUID, record: Record) in
            let id: UUID = try row["lesson_id"]
            let record = try Record(
                day: row["day"], number: row["number"], subject: row["subject"], topic: row["topic"], homework: row["homework"],
                due: row["due_on"], offFor: row["off_for"], files: row["files", as: JSON<[HomeworkFile]>.self].value.map { (id, $0) },
                wasHeld: row["was_held"], id: id, hasMajorWork: row["has_major_work"])
            return (try row["place"], record)
        }
        records = Dictionary(grouping: written, by: \.place).mapValues { $0.map(\.record) }
        own = try Self.own(of: children, groups, coming, week: week, ahead: from...lastDue, sentOn: day, readers: readers, in: tx)
        let confirmed: [UUID] = own.values.compactMap(\.gates?.schoolID).withoutRepeats
        schools = try confirmed.isEmpty ? [] : Directory.schools(confirmed, in: tx)
    }

    /// Looks back one week before the reported one, and past the longest holidays for a class that is on a break all week.
    private static func homeworkSince(for children: [ChildRecord], week: ClosedRange<Day>, _ published: PublishedDays) -> [UUID: Day] {
        children.reduce(into: [:]) { since, child in
            let next: Day? = published.days(of: child.id, in: child.classID).first { one in
                one.day >= week.lowerBound && one.lessons.contains { !$0.isCancelled && !$0.isClub }
                    && published.learningDay(one.day, of: child, in: child.classID)?.areClassLessonsOff != true
            }?.day
            let isOnBreak: Bool = next.map { $0 > week.upperBound } == true
            since[child.id] = week.lowerBound - (isOnBreak ? 7 + WhatComes.longestBreak : 7)
        }
    }

    /// Returns the first day of the lessons whose undated homework may still be due.
    func oldestLessonDay(of child: ChildRecord) -> Day { homeworkSince[child.id] ?? week.lowerBound - 7 }

    /// Returns the classes to which a child comes soon enough for their present homework to be his.
    private static func comingPlaces(of child: ChildRecord, _ published: PublishedDays, _ day: Day) -> [Itinerary.Place] {
        published.itinerary(of: child.id).others.filter { $0.kind == .coming && LessonMaterial.isNear($0, day) }
    }

    private static func own(
        of children: [ChildRecord], _ groups: [UUID: [UUID: String]], _ coming: [UUID: [Itinerary.Place]], week: ClosedRange<Day>,
        ahead: ClosedRange<Day>, sentOn day: Day, readers: [UUID], in tx: borrowing Transaction
    ) throws -> [UUID: Own] {
        let places: [(child: UUID, group: UUID)] = children.flatMap { child -> [(child: UUID, group: UUID)] in
            let later: [UUID] = (coming[child.id] ?? []).flatMap(\.classAndGroups)
            return ([child.classID].compactMap(\.self) + (groups[child.id] ?? [:]).keys + later).map { (child: child.id, group: $0) }
        }
        let isHis: SQL = """
            any(array(select place from unnest(\(places.map(\.child)), \(places.map(\.group))) as g (child, place) where child = c.id))
            """
        let rows = try tx.records(
            """
            with legal as materialized (select * from \(Directory.representatives) r where r.guardian_id = any(\(readers)))
            select c.id, (select averages from child_average where child_id = c.id) as averages,
                (select jsonb_agg(
                    jsonb_build_object('id', t.id, 'subject', t.subject, 'text', t.body, 'due', t.due_on, 'files', t.files,
                        'place', coalesce(t.group_id, t.class_id), 'isForAll', t.is_for_all)
                    order by t.id)
                from (
                    select h.* from homework_task h where h.class_id = \(isHis) and h.group_id is null and h.is_for_all
                    union all
                    select h.* from homework_task h where h.is_for_all and h.group_id = \(isHis)
                    union all
                    select h.* from homework_task h
                    where not h.is_for_all and h.id = any(array(select task_id from homework_task_pupil where person_id = c.id))) t
                where not t.ended and t.due_on between \(ahead.lowerBound) and \(ahead.upperBound)) as tasks,
                \(ChildStanding.json(of: "c.id", on: day)) as standing,
                array(select guardian_id from legal where child_id = c.id) as representatives,
                \(GateWatch.json(of: "c.id", at: "c.attended", days: week)) as watch,
                (select confirmation from gate_confirmation where school_id = c.attended) as gates
            from unnest(\(children.map(\.id)), \(children.map(\.schoolID))) as c (id, attended)
            """
        ) { row -> (UUID, Own, ChildStanding.Stored) in
            let own = try Own(
                standing: ChildStanding(day: day),
                averages: row["averages", as: JSON<[SubjectAverage]>?.self]?.value ?? [],
                tasks: row["tasks", as: JSON<[Task]>?.self]?.value ?? [],
                representatives: row["representatives"], gates: row["gates", as: JSON<PassagesConfirmed>?.self]?.value,
                watch: row["watch", as: JSON<GateWatch>.self].value)
            return try (row["id"], own, row["standing", as: JSON<ChildStanding.Stored>.self].value)
        }
        var found: [UUID: Own] = [:]
        for (child, var own, stored) in rows {
            own.standing = try ChildStanding(stored, of: child, on: day, in: tx)
            found[child] = own
        }
        return found
    }

    func own(of child: ChildRecord) -> Own { own[child.id] ?? Own(standing: ChildStanding(day: day)) }

    /// Returns the days whose homework is listed: `ahead`, and on to the first day back if holidays fill the next week.
    func homeworkDays(of child: ChildRecord) -> ClosedRange<Day> {
        ahead.lowerBound...max(ahead.upperBound, nextSchoolDay(of: child) ?? day)
    }

    func nextSchoolDay(of child: ChildRecord) -> Day? {
        ((day + 1)...(day + WhatComes.longestBreak)).first { later in
            lessons(of: child, on: later, forHomework: true).contains { !$0.isClub }
        }
    }

    /// Returns what is recorded on the previous day of a child's coming lesson; nil if that day or that group has not been read.
    func previousLessons(to slot: LessonSlot, of child: ChildRecord, on due: Day) -> MissingHomework.PreviousLessons? {
        let itinerary: Itinerary = itinerary(of: child)
        let coming: Itinerary.Place? = Self.comingPlaces(of: child, published, day).first { $0.includes(due) }
        let places: [UUID] = (itinerary.isAtHome(on: due) ? presentPlace(of: child) : coming)?.classAndGroups ?? []
        guard let previous = slot.previousDay, previous >= oldestLessonDay(of: child), slot.groupID.map(places.contains) ?? !places.isEmpty
        else { return nil }
        let known: [Record] = places.flatMap { records[$0] ?? [] }.filter { $0.day == previous && $0.subject == slot.subject }
        return MissingHomework.PreviousLessons(
            hasHomework: known.contains { $0.homework != nil || $0.hasMajorWork == nil },
            hasMajorWork: known.contains { $0.hasMajorWork == true })
    }

    /// Returns since when the data of the gates in a child's building are missing; nil if they are not.
    func gateGap(of child: ChildRecord, at now: Date) -> Date? { horizon(of: child, at: now)?.missingSince }

    /// Returns where the passages of a child's building end; nil unless Access says that it has a gate.
    func horizon(of child: ChildRecord, at now: Date) -> GateHorizon? {
        guard let event = own[child.id]?.gates, let school = schools.first(where: { $0.id == event.schoolID }), let home = child.classID
        else { return nil }
        return GateHorizon(of: school.buildingID(ofClass: home), in: event, at: now)
    }

    func outings(of child: ChildRecord) -> [Outing] { published.outings[child.id] ?? [] }

    func trips(of child: ChildRecord) -> [TripStory] { published.trips[child.id] ?? [] }

    func itinerary(of child: ChildRecord) -> Itinerary { published.itinerary(of: child.id) }

    /// Returns the school that a child attends on a day of the week or after it.
    func school(of child: ChildRecord, on day: Day) -> UUID {
        former.place(of: child.id, on: day)?.schoolID ?? itinerary(of: child).school(of: child, on: day)
    }

    /// Whether a child was a pupil of his present school on a day.
    func isEnrolled(_ child: ChildRecord, on day: Day) -> Bool {
        (former.arrivals[child.id] ?? day) <= day && school(of: child, on: day) == child.schoolID
    }

    /// Returns every school that a child attends in the week or after it.
    func schools(of child: ChildRecord) -> [UUID] { week.map { school(of: child, on: $0) } + itinerary(of: child).others.map(\.schoolID) }

    /// Returns what a day is for a child, by the class that he had on it; nil if he had none.
    func learningDay(_ day: Day, of child: ChildRecord) -> LearningDay? {
        if let place = former.place(of: child.id, on: day) { return published.learningDay(day, of: child, at: place) }
        return (former.moves[child.id] ?? day) <= day ? published.learningDay(day, of: child, in: child.classID) : nil
    }

    /// Whether a day is a school day for which a child's class has no timetable (BS-3).
    func hasRoutine(_ child: ChildRecord, on day: Day) -> Bool {
        learningDay(day, of: child)?.routine(beside: lessons(of: child, on: day)) != nil
    }

    func notes(of child: ChildRecord) -> [AbsenceNote] { published.notes[child.id] ?? [] }

    /// Changed bells, holidays and the first day back, of the days ahead.
    func unusualDays(of child: ChildRecord) -> [UnusualDay] {
        published.unusualDays(of: child, in: child.classID, from: day) { day in
            let held: [LessonSlot] = lessons(of: child, on: day).filter { !$0.isClub }
            guard let begins = held.first?.startsAt, let ends = held.map(\.endsAt).max() else { return nil }
            return (begins, ends)
        }.filter { $0.bellsDay.map(ahead.contains) ?? true }
    }

    func homeDays(of child: ChildRecord) -> [HomeDays] {
        published.homeDays(of: child, in: child.classID, from: day).filter { $0.last >= ahead.lowerBound }
    }

    /// Returns whether a task is set in the class or a group that the child has on the day for which it is.
    func isSet(_ task: Task, to child: ChildRecord) -> Bool {
        let itinerary: Itinerary = itinerary(of: child)
        guard itinerary.isAtHome(on: task.due) else { return itinerary.other(on: task.due)?.classAndGroups.contains(task.place) == true }
        if task.isForAll, published.curricula.exempts(child.id, from: task.subject, in: task.place, on: task.due) { return false }
        return !task.isForAll || task.place == child.classID || groups[child.id]?[task.place] != nil
    }

    /// Returns the homework that a child's coming classes have for the days that he will spend in them.
    func homeworkOfComingClasses(for child: ChildRecord) -> [ChildWeek.Coming] {
        Self.comingPlaces(of: child, published, day).flatMap { place -> [ChildWeek.Coming] in
            let held: [(day: Day, lesson: LessonSlot)] = (published.days[place.classID] ?? []).flatMap { one in
                one.lessons.filter { !$0.isCancelled && ($0.groupID.map(place.classAndGroups.contains) ?? true) }.map { (one.day, $0) }
            }
            return place.classAndGroups.flatMap { records[$0] ?? [] }.compactMap { record -> ChildWeek.Coming? in
                guard !record.offFor.contains(place.classID), record.due != nil || record.day >= oldestLessonDay(of: child) else {
                    return nil
                }
                let later = held.filter { $0.lesson.subject == record.subject && $0.day > record.day }
                guard let text = record.homework, !text.isEmpty, let due = record.due ?? later.map(\.day).min(), place.includes(due),
                    !published.curricula.exempts(child.id, from: record.subject, on: due)
                else { return nil }
                return ChildWeek.Coming(day: due, subject: record.subject, text: text)
            }
        }.sorted { ($0.subject, $0.text) < ($1.subject, $1.text) }
    }

    /// Returns the week's lesson records, each from the class that the child had on its day.
    ///
    /// - Parameter present: the records of his present class and groups.
    func attended(by child: ChildRecord, among present: [Record]) -> [Record] {
        week.flatMap { day -> [Record] in
            guard let place = former.place(of: child.id, on: day) else {
                return (former.moves[child.id] ?? day) <= day ? present.filter { $0.day == day } : []
            }
            let isOff: Bool = published.learningDay(day, of: child, at: place).areClassLessonsOff
            let all: [Record] = place.classAndGroups.flatMap { group in
                (records[group] ?? []).filter { $0.day == day && ($0.wasHeld || !isOff) }.map { record in
                    var record: Record = record
                    record.place = group
                    record.isOfMoveDay = place.kind == .begun && place.until == day
                    return record
                }
            }
            let later: [Record] = lessonsAfterMove(of: child, on: day).compactMap { slot in
                var record: Record? = present.first { $0.id == slot.lessonID }
                record?.isOfMoveDay = true
                return record
            }
            return all.filter { isSubject($0, of: child, on: day) }.sorted { ($0.number, $0.subject) < ($1.number, $1.subject) } + later
        }
    }

    /// Returns the present class's lessons that followed the former class's on the day of a child's move.
    func lessonsAfterMove(of child: ChildRecord, on day: Day) -> [LessonSlot] {
        guard former.moves[child.id] == day, let begun = former.place(of: child.id, on: day) else { return [] }
        return published.lessons(after: begun, groups: groups[child.id] ?? [:])
    }

    /// Returns the present class's lessons on the day of a child's transfer.
    func lessonsAtNewSchool(of child: ChildRecord, on day: Day) -> [LessonSlot] {
        guard former.moves[child.id] == day, let begun = former.place(of: child.id, on: day) else { return [] }
        return published.lessonsAtNewSchool(after: begun, of: child, in: child.classID)
    }

    /// Returns a child's lessons and clubs on a day, in time order, without cancelled ones.
    ///
    /// - Parameter forHomework: whether the lessons count that his class has while he is taught at home.
    func lessons(of child: ChildRecord, on day: Day, forHomework: Bool = false) -> [LessonSlot] {
        planned(for: child, on: day, forHomework: forHomework).filter { !$0.isCancelled }
    }

    /// Returns a child's cancelled lessons of a day ahead, each with its subject as `SubgroupNames` tells it.
    func cancelled(of child: ChildRecord, on day: Day) -> [LessonSlot] {
        let isSuspended: Bool = published.hasOnlyOwnLessons(child, in: child.classID, on: day)
        let all: [LessonSlot] = planned(for: child, on: day)
        return all.filter { $0.isCancelled && (!isSuspended || LessonNumber.isOfMeeting($0.number)) }.map { slot -> LessonSlot in
            LessonSlot(
                lessonID: slot.lessonID, number: slot.number, startsAt: slot.startsAt, endsAt: slot.endsAt,
                subject: subgroups.subject(slot.subject, in: slot.groupID, for: child.id), room: slot.room, teacher: slot.teacher,
                isCancelled: true, isClub: slot.isClub, groupID: slot.groupID, work: slot.work, insteadOf: slot.insteadOf,
                isAdded: slot.isAdded)
        }
    }

    /// Returns a child's timetable for a day; of a split subject, the own group's lessons, or all if in no group yet.
    private func planned(for child: ChildRecord, on day: Day, forHomework: Bool = false) -> [LessonSlot] {
        // Homework is due by the present class's timetable, also on the days before he came.
        let left: Itinerary.Place? = former.place(of: child.id, on: day)
        let place: Itinerary.Place? = left.flatMap { forHomework ? presentPlace(of: child) : $0 }
        let others: [UUID: String]? = place?.groups ?? itinerary(of: child).groups(on: day)
        let own: [UUID: String] = others ?? groups[child.id] ?? [:]
        let learning: LearningDay? =
            place.map { published.learningDay(day, of: child, at: $0) } ?? published.learningDay(day, of: child, in: child.classID)
        let days: [PublishedDays.ClassDay] =
            place.map { published.days[$0.classID] ?? [] } ?? published.days(of: child.id, in: child.classID)
        let isAway: Bool = (forHomework ? learning?.areClassLessonsOff : learning?.isWithoutClassLessons) == true
        let held: [LessonSlot] = isAway ? [] : days.last { $0.day == day }?.lessons ?? []
        let ofClass = held.filter { published.curricula.gives($0.outline, to: child.id, in: own, on: day) }
        // A club that he joined during the week may have met without him.
        let clubs = own.keys.filter {
            others != nil || day >= week.upperBound || day < week.lowerBound || earlierGroups[child.id]?[$0] != nil
        }
        let meetings: [LessonSlot] = clubs.flatMap {
            published.days(ofClub: $0, on: day, for: child, in: child.classID).last?.lessons ?? []
        }
        let apart: [LessonSlot] = published.ownLessons(of: child, in: child.classID, on: day)
        return (ofClass + apart + meetings).sorted { ($0.startsAt, $0.subject) < ($1.startsAt, $1.subject) }
    }

    private func presentPlace(of child: ChildRecord) -> Itinerary.Place? {
        child.classID.map {
            Itinerary.Place(kind: .last, schoolID: child.schoolID, classID: $0, from: nil, until: nil, groups: groups[child.id] ?? [:])
        }
    }

    /// Whether the child takes a record's subject, on a day, in the class or group that made the record.
    func isSubject(_ record: Record, of child: ChildRecord, on day: Day) -> Bool {
        published.isSubject(record.subject, of: child.id, in: record.place, on: day)
    }

    /// Returns the lesson records of the child's class and groups, in chronological order.
    func records(of child: ChildRecord) -> [Record] {
        let places = [child.classID, child.id].compactMap(\.self) + (groups[child.id] ?? [:]).keys
        let all: [Record] = places.flatMap { place in
            (records[place] ?? []).filter { !$0.offFor.contains { $0 == child.classID } }.map { record in
                var record: Record = record
                record.isCarried = place == child.id
                record.place = place
                return record
            }
        }
        return all.filter { isSubject($0, of: child, on: $0.day) }
            .sorted { ($0.day, $0.number, $0.subject) < ($1.day, $1.number, $1.subject) }
    }
}
