import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The lessons, homework and calendars of several children, from a day on: four statements, however many they are.
struct LessonMaterial: Sendable {
    typealias ClassDay = PublishedDays.ClassDay

    struct Task: Sendable {
        let id: UUID
        /// The group for which it is; a whole class is one.
        let group: UUID
        let subject: String
        let text: String
        let due: Day
        let isForAll: Bool
        /// Those of the children for whom it is, where it is not for all.
        let pupils: [UUID]
        let files: [HomeworkFile]
        /// The classes from which a period at home has taken its lesson.
        let offFor: [UUID]
    }

    /// A lesson that is written down.
    private struct Written: Sendable {
        let lesson: TaughtLesson
        let homework: String?
        let id: UUID
        let files: [HomeworkFile]
        /// The classes from which a period at home has taken it.
        let offFor: [UUID]
        /// What its subject's lessons of that day have together; read only for a last lesson.
        let ofDay: MissingHomework.PreviousLessons
    }

    let day: Day
    let subgroups: SubgroupNames
    private let published: PublishedDays
    /// By group (a whole class is one) and subject, the lessons of the last day, and of the last that each class has had.
    private let homework: [UUID: [String: [Written]]]
    /// By group, the lessons that are written down, from `topicsSince` through the day.
    private let taught: [UUID: [Written]]
    /// What was set beside that for the days to come.
    private let tasks: [Task]
    /// The groups of each child beside his class, with what is learned there.
    private let groups: [UUID: [UUID: String]]
    /// By child, his class on that day.
    private let homes: [UUID: UUID]
    /// By child, his school on that day; empty unless the day is past.
    private let pastSchools: [UUID: UUID]
    /// By child, the day after which a lesson must lie for its homework to be still due.
    private let homeworkSince: [UUID: Day]

    /// - Parameter isPast: a child may have been in another class then, and his present one may have held other children.
    /// - Parameter topicsSince: the first day of `taught(to:)`; the day itself unless one is named.
    init(
        of children: [ChildRecord], on day: Day, isPast: Bool = false, topicsSince: Day? = nil,
        in tx: borrowing Transaction
    ) throws {
        let ids: [UUID] = Array(Set(children.map(\.id)))
        let stays = try isPast ? Directory.stays(ofPupils: ids, in: tx).filter { $0.includes(day) } : []
        pastSchools = Dictionary(stays.map { ($0.personID, $0.schoolID) }) { $1 }
        let places: [(UUID, UUID)] =
            isPast ? stays.map { ($0.personID, $0.classID) } : children.compactMap { child in child.classID.map { (child.id, $0) } }
        homes = Dictionary(places) { $1 }
        let classes: [UUID] = Array(Set(places.map(\.1)))
        self.day = day
        groups = try Directory.groups(beside: ids, on: day, in: tx)
        let groupIDs: Set<UUID> = Set(groups.values.flatMap(\.keys))
        let published = try PublishedDays(of: children, homes: homes, classes: classes, groups: Array(groupIDs), from: day, in: tx)
        self.published = published
        subgroups = try SubgroupNames(in: published, after: day, homes: homes, groups: groups, tx)
        let others: [Itinerary.Place] = ids.flatMap { published.itinerary(of: $0).others }.filter { Self.isNear($0, day) }
        let allClasses: [UUID] = classes + others.map(\.classID) + published.ownCourses
        let allGroups: [UUID] = Array(groupIDs.union(others.flatMap { ($0.groups ?? [:]).keys }))
        let isTheirs: SQL = "(class_id = any(\(allClasses)) and group_id is null or group_id = any(\(allGroups)))"
        let offFor: SQL = published.classesWithoutLesson(of: children, homes: homes, around: day)
        // What a child brings from before the summer stands under his own identifier, as if he were a group.
        let summer = SummerHomework(of: children, on: day)
        let since: [UUID: Day] = Self.homeworkSince(for: children, homes: homes, on: day, published)
        homeworkSince = since
        var homework: [UUID: [String: [Written]]] = [:]
        var taught: [UUID: [Written]] = [:]
        let carried: SQL = "person_id, subject, day, number, topic, homework, true, '{}'::uuid[], lesson_id, files, true, true, false"
        // A lesson of which it is unknown whether it had a major work counts as having homework, so no teacher is blamed for it.
        let written: [(group: UUID, isLast: Bool, one: Written)] = try tx.records(
            """
            select place, subject, day, number, topic, homework, true as is_last, off_for, lesson_id, files, true as was_held,
                has_homework, has_major_work
            from (
                select coalesce(group_id, class_id) as place,
                    rank() over (partition by coalesce(group_id, class_id), subject, \(offFor) order by day desc) as recency,
                    subject, day, number, topic, case when due_on is null then homework end as homework, \(offFor) as off_for,
                    lesson_id, files, bool_or(homework is not null or has_major_work is null) over same_day as has_homework,
                    bool_or(has_major_work is true) over same_day as has_major_work
                from lesson_record
                where \(isTheirs) and day <= \(day) and day > \(since.values.min() ?? day)
                window same_day as (partition by coalesce(group_id, class_id), subject, day)
            ) latest where recency = 1
            union all
            select coalesce(group_id, class_id), subject, day, number, topic, null, false, \(offFor), lesson_id, '[]', was_held,
                false, false
            from lesson_record
            where \(isTheirs) and day between \(topicsSince ?? day) and \(day)
                and (topic is not null or homework is not null)
            \(summer.forFirstLessons(carried, untilSeptember: 8))
            """
        ) { row in
            try (group: row["place"], isLast: row["is_last"], one: Self.written(in: row))
        }
        for (group, isLast, one) in written {
            if isLast {
                homework[group, default: [:]][one.lesson.subject, default: []].append(one)
            } else {
                taught[group, default: []].append(one)
            }
        }
        self.homework = homework
        self.taught = taught
        tasks = try Self.tasks(of: ids, after: day, isTheirs: isTheirs, offFor: offFor, summer, in: tx)
    }

    private static func written(in row: DatabaseRow) throws -> Written {
        let lesson = try TaughtLesson(
            day: row["day"], number: row["number"], subject: row["subject"], topic: row["topic"], wasHeld: row["was_held"])
        return try Written(
            lesson: lesson, homework: row["homework"], id: row["lesson_id"],
            files: row["files", as: JSON<[HomeworkFile]>.self].value, offFor: row["off_for"],
            ofDay: MissingHomework.PreviousLessons(hasHomework: row["has_homework"], hasMajorWork: row["has_major_work"]))
    }

    /// Homework holds for two weeks, and during holidays for as much longer as they may last.
    private static func homeworkSince(
        for children: [ChildRecord], homes: [UUID: UUID], on day: Day, _ published: PublishedDays
    ) -> [UUID: Day] {
        children.reduce(into: [:]) { since, child in
            let unusual: [UnusualDay] = published.unusualDays(of: child, in: homes[child.id], from: day) { _ in nil }
            let isOnHoliday: Bool = unusual.contains { if case .firstDayBack = $0 { true } else { false } }
            since[child.id] = day - (isOnHoliday ? 7 + WhatComes.longestBreak : 14)
        }
    }

    private static func tasks(
        of ids: [UUID], after day: Day, isTheirs: SQL, offFor: SQL, _ summer: SummerHomework, in tx: borrowing Transaction
    ) throws -> [Task] {
        let isDue: SQL = "due_on > \(day) and due_on <= \(day + WhatComes.longestBreak)"
        let isComing: SQL = "not ended and \(isDue)"
        let carried: SQL = "lesson_id, person_id, subject, homework, due_on, true, '{}', files, '{}'::uuid[]"
        // A lesson's homework for a named day is a task like those beside it.
        return try tx.records(
            """
            select id, coalesce(group_id, class_id) as group_or_class, subject, body, due_on, is_for_all,
                array(select person_id from homework_task_pupil where task_id = id and person_id = any(\(ids))) as pupils, files,
                '{}'::uuid[] as off_for
            from homework_task
            where \(isComing) and id = any(array(
                select id from homework_task where is_for_all and \(isTheirs) and \(isComing)
                union all
                select task_id from homework_task_pupil where person_id = any(\(ids))))
            union all
            select lesson_id, coalesce(group_id, class_id), subject, homework, due_on, true, '{}', files, \(offFor) from lesson_record
            where \(isTheirs) and \(isDue) and homework is not null and day >= \(summer.july)
            \(summer.named(carried, for: (day + 1)...(day + 14)))
            order by id
            """
        ) { row in
            try Task(
                id: row["id"], group: row["group_or_class"], subject: row["subject"], text: row["body"], due: row["due_on"],
                isForAll: row["is_for_all"], pupils: row["pupils"], files: row["files", as: JSON<[HomeworkFile]>.self].value,
                offFor: row["off_for"])
        }
    }

    /// The days of a child's class, oldest first: the day itself, the seven after it, and the next one with lessons.
    func days(of child: ChildRecord) -> [ClassDay] { published.days(of: child.id, in: homes[child.id]) }

    /// Where a child is on the days that he does not spend in his present class.
    func itinerary(of child: ChildRecord) -> Itinerary { published.itinerary(of: child.id) }

    /// A child's groups beside his class on a day, with what is learned there.
    private func groups(of child: UUID, on day: Day) -> [UUID: String] {
        published.itinerary(of: child).groups(on: day) ?? groups[child] ?? [:]
    }

    /// The class and the groups whose lessons and homework are a child's on a day.
    private func places(of child: ChildRecord, on day: Day) -> [UUID] {
        let itinerary: Itinerary = itinerary(of: child)
        guard !itinerary.isAtHome(on: day) else { return [homes[child.id]].compactMap(\.self) + (groups[child.id] ?? [:]).keys }
        guard let other = itinerary.other(on: day), Self.isNear(other, self.day) else { return [] }
        return other.classAndGroups
    }

    /// Whether the class that a child has on a day is one of some classes.
    private func isAmong(_ classes: [UUID], _ child: ChildRecord, on day: Day) -> Bool {
        classes.contains { $0 == itinerary(of: child).other(on: day)?.classID ?? homes[child.id] }
    }

    /// Whether a child comes to a class soon enough for its present homework to be his. After a summer it has other pupils.
    static func isNear(_ place: Itinerary.Place, _ day: Day) -> Bool { (place.from ?? day) <= day + WhatComes.reach }

    /// Of a divided class a child has the lessons of his group, and of all groups where he is in none yet.
    func learns(_ child: UUID, _ subject: String, in group: UUID?, on day: Day) -> Bool {
        let lesson = LessonOutline(id: nil, subject: subject, groupID: group)
        return published.curricula.gives(lesson, to: child, in: groups(of: child, on: day), on: day)
    }

    func own(_ lessons: [LessonSlot], of child: UUID, on day: Day) -> [LessonSlot] {
        lessons.filter { learns(child, $0.subject, in: $0.groupID, on: day) }
    }

    /// What a day is for a child; nil if he has no class then.
    func learningDay(_ day: Day, of child: ChildRecord) -> LearningDay? { published.learningDay(day, of: child, in: homes[child.id]) }

    /// The periods at home other than holidays, from the day itself on.
    func homeDays(of child: ChildRecord) -> [HomeDays] { published.homeDays(of: child, in: homes[child.id], from: day) }

    /// A child's lessons that are held on a day, in the order in which they begin.
    func lessons(of child: ChildRecord, on day: Day) -> [LessonSlot] {
        learningDay(day, of: child)?.followsClassFromHome == true ? [] : classLessons(of: child, on: day)
    }

    /// The same with the lessons that his class has while he is taught at home, whose homework is still his.
    func classLessons(of child: ChildRecord, on day: Day) -> [LessonSlot] {
        let isOff: Bool = learningDay(day, of: child)?.areClassLessonsOff == true
        let ofClass: [LessonSlot] = isOff ? [] : own(days(of: child).first { $0.day == day }?.lessons ?? [], of: child.id, on: day)
        let all: [LessonSlot] = ofClass + lessonsAfterMove(of: child, on: day) + ownLessons(of: child, on: day)
        return all.filter { !$0.isCancelled }.sorted { $0.startsAt < $1.startsAt }
    }

    private func lessonsAfterMove(of child: ChildRecord, on day: Day) -> [LessonSlot] {
        guard let begun = itinerary(of: child).other(on: day) else { return [] }
        return published.lessons(after: begun, groups: groups[child.id] ?? [:])
    }

    /// Returns the new class's lessons if the day is that of a child's transfer.
    func lessonsAtNewSchool(of child: ChildRecord) -> [LessonSlot] {
        guard let begun = itinerary(of: child).other(on: day) else { return [] }
        return published.lessonsAtNewSchool(after: begun, of: child, in: homes[child.id])
    }

    /// Returns a child's groups in a class whose changed lessons of the day concern him; nil if they do not.
    func concernedGroups(of child: ChildRecord, in schoolClass: UUID) -> [UUID: String]? {
        let other: Itinerary.Place? = itinerary(of: child).other(on: day)
        // The cancelling of the former class's last lesson is news too, although it gives the day to the new class.
        if let place = other ?? published.emptyMornings[child.id], place.classID == schoolClass { return place.groups ?? [:] }
        guard homes[child.id] == schoolClass else { return nil }
        if let other, published.ownDay(from: other)?.isInBoth != true { return nil }
        return groups[child.id] ?? [:]
    }

    /// Whether a child's class is suspended on a day on which his individual lessons at home go on.
    func hasOnlyOwnLessons(_ child: ChildRecord, on day: Day) -> Bool { published.hasOnlyOwnLessons(child, in: homes[child.id], on: day) }

    /// Returns today's subjects of the class that a child has on a later day, whose homework is his.
    func subjectsTaughtToday(inClassOf child: ChildRecord, on later: Day) -> Set<String> {
        let itinerary: Itinerary = itinerary(of: child)
        guard itinerary.other(on: later) != itinerary.other(on: day), let next = itinerary.other(on: later)?.classID ?? homes[child.id]
        else { return Set(classLessons(of: child, on: day).map(\.subject)) }
        let ofClass: [LessonSlot] = own(published.days[next]?.first { $0.day == day }?.lessons ?? [], of: child.id, on: later)
        return Set((ofClass + ownLessons(of: child, on: day)).filter { !$0.isCancelled }.map(\.subject))
    }

    /// A day's lessons in the subjects that a child takes apart from his class, cancelled ones included.
    func ownLessons(of child: ChildRecord, on day: Day) -> [LessonSlot] { published.ownLessons(of: child, in: homes[child.id], on: day) }

    /// When a child's first lesson of a day begins and his last one ends; nil without lessons.
    func hours(of child: ChildRecord, on day: Day) -> (begins: TimeOfDay, ends: TimeOfDay)? {
        let held: [LessonSlot] = lessons(of: child, on: day).filter { !$0.isClub }
        guard let begins = held.first?.startsAt, let ends = held.map(\.endsAt).max() else { return nil }
        return (begins, ends)
    }

    func nextSchoolDay(of child: ChildRecord) -> Day? {
        let own: [ClassDay] = published.ownGroups(of: child.id).flatMap { published.days[$0] ?? [] }
        let planned: Day? = (days(of: child) + own).map(\.day).sorted().first {
            $0 > day && classLessons(of: child, on: $0).contains { !$0.isClub }
        }
        let earlier: Range<Int> = 1..<(planned.map { day.days(until: $0) } ?? WhatComes.longestBreak + 1)
        return earlier.map { day + $0 }.first { routine(of: child, on: $0) != nil } ?? planned
    }

    /// Returns the routine of a child's class if a day is a school day for which it has no timetable (BS-3).
    func routine(of child: ChildRecord, on day: Day) -> ClassRoutine? {
        guard let learning = learningDay(day, of: child), learning.routine != nil else { return nil }
        return learning.routine(beside: classLessons(of: child, on: day))
    }

    /// The school that a child attends on the day, which for a past day may be one that he has left.
    func school(of child: ChildRecord) -> UUID { pastSchools[child.id] ?? itinerary(of: child).school(of: child, on: day) }

    /// What a child writes in the next seven days.
    func works(of child: ChildRecord) -> [(day: Day, lesson: LessonSlot)] {
        days(of: child).map(\.day).filter { day < $0 && $0 <= day + WhatComes.reach }.flatMap { later in
            lessons(of: child, on: later).filter { $0.work != nil }.map { (day: later, lesson: $0) }
        }
    }

    /// A day's meetings of a child's clubs, courses and programmes.
    ///
    /// - Parameter atSchool: whether those of his own school are meant or those elsewhere; nil for all.
    func clubs(of child: ChildRecord, on day: Day, atSchool: Bool? = nil) -> [LessonSlot] {
        plannedClubs(of: child, on: day, atSchool: atSchool).filter { !$0.isCancelled }
    }

    /// The same with those that are cancelled.
    func plannedClubs(of child: ChildRecord, on day: Day, atSchool: Bool? = nil) -> [LessonSlot] {
        let school: UUID = itinerary(of: child).school(of: child, on: day)
        return groups(of: child.id, on: day).keys.sorted().flatMap { published.days(ofClub: $0, on: day, for: child, in: homes[child.id]) }
            .filter { one in atSchool.map { $0 == (one.school == school) } ?? true }
            .flatMap(\.lessons)
    }

    /// Changed bells from the day itself on, holidays and the first day back.
    func unusualDays(of child: ChildRecord) -> [UnusualDay] {
        published.unusualDays(of: child, in: homes[child.id], from: day) { hours(of: child, on: $0) }
    }

    /// The lessons of a child's class and groups that are written down, in their order.
    func taught(to child: ChildRecord) -> [TaughtLesson] {
        let written: [Written] = places(of: child, on: day).flatMap { place in
            (taught[place] ?? []).filter { published.isSubject($0.lesson.subject, of: child.id, in: place, on: $0.lesson.day) }
        }
        let later: [Written] = lessonsAfterMove(of: child, on: day).compactMap { slot in
            (slot.groupID ?? homes[child.id]).flatMap { taught[$0] }?.first { $0.id == slot.lessonID }
        }
        let isMoveDay: Bool = itinerary(of: child).other(on: day)?.kind == .begun
        let had: [Written] = written.filter { !isAmong($0.offFor, child, on: day) }.sorted {
            ($0.lesson.day, $0.lesson.number, $0.lesson.subject) < ($1.lesson.day, $1.lesson.number, $1.lesson.subject)
        }
        return (had + later).map { one in
            var lesson: TaughtLesson = one.lesson
            lesson.id = isMoveDay ? one.id : nil
            return lesson
        }
    }

    func notes(about child: ChildRecord) -> [AbsenceNote] { published.notes[child.id] ?? [] }

    func outings(of child: ChildRecord) -> [Outing] { published.outings[child.id] ?? [] }

    func trips(of child: ChildRecord) -> [TripStory] { published.trips[child.id] ?? [] }

    /// What the kitchen of the school that a child attends on a day offers.
    func menu(for child: ChildRecord, on day: Day) -> [MenuMeal] {
        published.menus[itinerary(of: child).school(of: child, on: day)]?[day] ?? []
    }

    /// Whether the parents' notes cover all of a child's lessons of a coming day.
    func isExcused(_ child: ChildRecord, on day: Day) -> Bool {
        if routine(of: child, on: day) != nil { return notes(about: child).contains { $0.coversWholeDay(day) } }
        return lessons(of: child, on: day).allSatisfy { lesson in
            published.notes[child.id]?.contains { $0.covers(lesson.number, lesson: lesson.lessonID, on: day) } ?? false
        }
    }

    /// What was set last in a subject for a child's next school day, in the class or the group that he has then.
    ///
    /// - Parameter isTaughtToday: then what was set on an earlier day was for today, even if today's lesson is not written down.
    func homework(in subject: String, of child: ChildRecord, isTaughtToday: Bool) -> String? {
        let texts: [String] = lastDay(in: subject, of: child, isTaughtToday: isTaughtToday).compactMap(\.homework)
        let tasks: [String] = texts.filter { HomeworkText.isTask($0) }.withoutRepeats
        return tasks.isEmpty ? texts.last : tasks.joined(separator: "; ")
    }

    /// The files of that homework, each with the lesson that it is attached to.
    func homeworkFiles(in subject: String, of child: ChildRecord, isTaughtToday: Bool) -> [(task: UUID, file: HomeworkFile)] {
        // The files of a class open to a child only once he has entered it.
        guard itinerary(of: child).isAtHome(on: nextSchoolDay(of: child) ?? day) else { return [] }
        return lastDay(in: subject, of: child, isTaughtToday: isTaughtToday).filter { $0.homework != nil }.flatMap { lesson in
            lesson.files.map { (task: lesson.id, file: $0) }
        }
    }

    /// Returns the recorded lessons of a subject's last day, in order. The homework of each is due on the subject's next day.
    private func lastDay(in subject: String, of child: ChildRecord, isTaughtToday: Bool) -> [Written] {
        let due: Day = nextSchoolDay(of: child) ?? day
        // What was set before the previous lesson was due in it, even if nobody wrote that one down.
        let previous: Day? = classLessons(of: child, on: due).filter { $0.subject == subject }.compactMap(\.previousDay).min()
        let known: [Written] = lastLessons(in: subject, of: child, for: due, since: isTaughtToday ? day : previous)
        let last: Day? = known.map(\.lesson.day).max()
        return known.filter { $0.lesson.day == last }.sorted { $0.lesson.number < $1.lesson.number }
    }

    /// Returns a subject's last recorded lessons in each place that a child has on a day, unless they lie before `first`.
    private func lastLessons(in subject: String, of child: ChildRecord, for due: Day, since first: Day?) -> [Written] {
        let places: [UUID] = places(of: child, on: due) + [child.id]
        let set: [Written] = places.flatMap { place in
            let all: [Written] = published.isSubject(subject, of: child.id, in: place, on: due) ? homework[place]?[subject] ?? [] : []
            return all.filter { place == child.id || $0.lesson.day > homeworkSince[child.id] ?? day }
        }
        return set.filter { !isAmong($0.offFor, child, on: due) && $0.lesson.day >= first ?? $0.lesson.day }
    }

    /// Returns what is recorded on the previous day of a child's coming lesson; nil if that day or that group has not been read.
    func previousLessons(to slot: LessonSlot, of child: ChildRecord, on due: Day) -> MissingHomework.PreviousLessons? {
        let places: [UUID] = places(of: child, on: due)
        guard let previous = slot.previousDay, previous <= day, previous > homeworkSince[child.id] ?? day,
            slot.groupID.map(places.contains) ?? !places.isEmpty
        else { return nil }
        let known: [MissingHomework.PreviousLessons] = lastLessons(in: slot.subject, of: child, for: due, since: previous).map(\.ofDay)
        return MissingHomework.PreviousLessons(
            hasHomework: known.contains(where: \.hasHomework), hasMajorWork: known.contains(where: \.hasMajorWork))
    }

    /// What was set beside that for a day: to everybody who learns with him, or to him.
    func tasks(of child: ChildRecord, on due: Day) -> [Task] {
        let places: [UUID] = places(of: child, on: due) + [child.id]
        let isAtHome: Bool = itinerary(of: child).isAtHome(on: due)
        return tasks.filter { task in
            if task.isForAll, !published.isSubject(task.subject, of: child.id, in: task.group, on: due) { return false }
            let isHis: Bool = (task.isForAll || task.pupils.contains(child.id)) && !isAmong(task.offFor, child, on: due)
            return task.due == due && isHis && (places.contains(task.group) || !task.isForAll && isAtHome)
        }
    }
}
