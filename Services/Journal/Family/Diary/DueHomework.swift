import Files
import Foundation
import Kernel
import Postgres
import Web

/// Homework by the lesson for which it is due (JR-01): the next one of its subject, or the day that the teacher named.
struct DueHomework: Sendable {
    struct Task: Sendable, Equatable {
        let subject: String
        let text: String
        /// The day on which it was given.
        let given: Day
        /// The lesson in which it was; nil for what was given beside it, which has no box to tick.
        var lesson: UUID?
        /// Whether the pupil has ticked it off as it stands there now.
        var isDone = false
        var files: [AttachedLink] = []
        /// Whether it was given to him and not to all who learn with him.
        var isOwn = false
    }

    /// A lesson of a day: two groups of a class learn at one hour.
    private struct Place: Sendable, Equatable {
        let number: Int
        let group: UUID?
    }

    /// What was given in a lesson.
    private struct Given {
        let lesson: LessonKey
        let due: Day?
        let task: Task
    }

    /// By day; each with its lesson, nil where the pupil has none of the subject on that day.
    private let tasks: [Day: [(place: Place?, task: Task)]]

    /// What a pupil of a class has to do for the lessons of some days.
    ///
    /// - Parameter link: where the pupil finds a file of a task; without it none is looked for.
    static func of(
        _ pupil: UUID, in schoolClass: UUID, from: Day, to: Day, _ timetable: SchoolTimetable, _ groups: OwnGroups,
        in transaction: borrowing Transaction, link: ((_ task: UUID, AttachedFile) -> AttachedLink)? = nil
    ) throws -> DueHomework {
        let all =
            try ofLessons(pupil, in: schoolClass, from: from, to: to, in: transaction)
            + special(pupil, in: schoolClass, from: from, to: to, in: transaction, link: link)
        var tasks: [Day: [(place: Place?, task: Task)]] = [:]
        for given in all {
            let (lesson, task) = (given.lesson, given.task)
            let part = lesson.groupID.flatMap { timetable.part($0) }
            func isHis(on day: Day) -> Bool {
                lesson.groupID == nil || task.isOwn
                    || part != nil && groups.learns(pupil, in: part, task.subject, of: schoolClass, on: day, by: timetable)
            }
            let fits = { (slot: SchoolTimetable.Slot) in slot.subject == task.subject && slot.part?.id == lesson.groupID }
            func hisLesson(on day: Day) -> Place? {
                let slots = timetable.slots(of: schoolClass, on: day).filter { $0.subject == task.subject }
                let own = groups.own(slots, of: pupil, in: schoolClass, on: day, by: timetable)
                return (slots.first(where: fits) ?? (lesson.groupID == nil ? own.first : nil)).map {
                    Place(number: $0.number, group: $0.part?.id)
                }
            }
            if let due = given.due {
                guard isHis(on: due) else { continue }
                tasks[due, default: []].append((hisLesson(on: due), task))
            } else if lesson.groupID == nil, let day = firstDividedDay(after: lesson, task.subject, timetable) {
                tasks[day, default: []].append((hisLesson(on: day), task))
            } else if let next = timetable.step(from: lesson, by: 1, where: fits), isHis(on: next.day) {
                tasks[next.day, default: []].append((Place(number: next.number, group: lesson.groupID), task))
            }
        }
        return DueHomework(tasks: tasks)
    }

    /// The day of a subject's next lesson, if the class's lessons have been divided between this lesson and that one.
    private static func firstDividedDay(after lesson: LessonKey, _ subject: String, _ timetable: SchoolTimetable) -> Day? {
        guard let next = timetable.step(from: lesson, by: 1, where: { $0.subject == subject }), next.groupID != nil else { return nil }
        let lines = timetable.lines(inYearWith: next.day)
        return lines.contains { $0.group == lesson.classID && $0.subject == subject && $0.holds(on: next.day) } ? nil : next.day
    }

    /// What stands in the lessons themselves.
    private static func ofLessons(
        _ pupil: UUID, in schoolClass: UUID, from: Day, to: Day, in transaction: borrowing Transaction
    ) throws -> [Given] {
        // Of earlier lessons only the last of each subject can be due now, unless a day was named. The groups stand in an array, for which
        // an index is used; `in (select …)` beside another condition reads the lessons of the whole school.
        try transaction.records(
            """
            select day, number, subject, homework, due_on, group_id, id, exists (
                select from homework_done as done
                where done.person_id = \(pupil) and done.lesson_id = given.id and done.homework = given.homework) as is_done
            from lesson as given
            where homework is not null and day < \(to) and (class_id = \(schoolClass)
                or group_id = any(array(select id from study_group where kind <> 'wholeClass' and \(schoolClass) = any(class_ids)))) and (
                due_on between \(from) and \(to) or due_on is null and (day >= \(from) or not exists (
                    select from lesson as later where later.class_id = given.class_id and later.subject = given.subject
                        and later.group_id is not distinct from given.group_id
                        and later.day < \(from) and (later.day, later.number) > (given.day, given.number))))
            order by day, number
            """
        ) { row in
            let lesson = try LessonKey(classID: schoolClass, day: row["day"], number: row["number"], groupID: row["group_id"])
            let task = try Task(
                subject: row["subject"], text: row["homework"], given: lesson.day, lesson: row["id"], isDone: row["is_done"])
            return try Given(lesson: lesson, due: row["due_on"], task: task)
        }
    }

    /// What was given beside that: with files, or to some alone.
    private static func special(
        _ pupil: UUID, in schoolClass: UUID, from: Day, to: Day, in transaction: borrowing Transaction,
        link: ((_ task: UUID, AttachedFile) -> AttachedLink)?
    ) throws -> [Given] {
        let found = try ExtraHomework.of(pupil, in: schoolClass, from: from, to: to, in: transaction)
        let files = link == nil ? [:] : try AttachedFile.on(found.map(\.id), in: transaction)
        return found.map { one in
            let links = (files[one.id] ?? []).compactMap { file in link.map { $0(one.id, file) } }
            return Given(
                lesson: LessonKey(classID: schoolClass, day: one.day, number: one.number, groupID: one.groupID), due: one.due,
                task: Task(subject: one.subject, text: one.text, given: one.day, files: links, isOwn: !one.isForAll))
        }
    }

    /// What is due for a lesson; one that was moved may be held at the hour of another.
    func tasks(for slot: SchoolTimetable.Slot, on day: Day) -> [Task] {
        let place = Place(number: slot.number, group: slot.part?.id)
        return (tasks[day] ?? []).filter { $0.place == place && $0.task.subject == slot.subject }.map(\.task)
    }

    /// What is due on a day on which its subject is not taught.
    func loose(on day: Day) -> [Task] { (tasks[day] ?? []).filter { $0.place == nil }.map(\.task) }

    /// Everything for a day, in the order of its lessons.
    func tasks(on day: Day) -> [Task] {
        (tasks[day] ?? []).sorted { ($0.place?.number ?? .max, $0.task.given) < ($1.place?.number ?? .max, $1.task.given) }.map(\.task)
    }
}
