import Directory
import Events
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
        /// The day on which the homework was set.
        let given: Day
        /// The ID of the lesson that set it; nil for extra homework, which has no box to tick.
        var lesson: UUID?
        /// Whether the pupil has ticked off the homework's current text.
        var isDone = false
        var files: [AttachedLink] = []
        /// Whether the task was set for this pupil individually, not for the whole class or group.
        var isOwn = false
        var handIn: HandIn?
        /// Whether it only stands in for homework that the teacher has yet to write.
        var isUnwritten: Bool = false

        /// Why there is nothing to do; nil for a real task.
        var missing: MissingHomework? { isUnwritten ? .notWritten : HomeworkText.isTask(text) || !files.isEmpty ? nil : .nothingSet }
    }

    /// Identifies a lesson within a day. The number is not enough: two groups of a class learn at the same hour.
    private struct Place: Sendable, Equatable {
        let number: Int
        let group: UUID?
    }

    /// A task with the lesson that set it and the due day, if the teacher named one.
    private struct Given {
        let lesson: LessonKey
        let due: Day?
        var task: Task
    }

    /// A subject that is taught to a class or to one of its groups.
    private struct Taught: Hashable {
        /// The ID of the class whose gradebook holds the lessons.
        let journal: UUID
        let group: UUID?
        let subject: String
    }

    /// A lesson that is written down, with or without homework.
    private struct Held {
        let key: LessonKey
        let subject: String
        let given: Given?
        let hasFiles: Bool
        let hasMajorWork: Bool

        /// Whether this lesson is on a later day than `other` and has the same group and subject.
        func follows(_ other: Held) -> Bool {
            key.day > other.key.day && key.groupID == other.key.groupID && subject == other.subject
        }
    }

    /// The tasks by due day, each with its lesson; `place` is nil if the pupil has no lesson of the subject that day.
    private let tasks: [Day: [(place: Place?, task: Task)]]
    /// The recorded lessons that were read, among them each subject's last ones before the days asked for.
    private let held: [Held]

    /// Returns the homework that a pupil has due between two days.
    ///
    /// - Parameters:
    ///   - isAwaited: whether he has yet to enter the class, whose tasks then come without files and cannot be ticked off.
    ///   - link: makes the link to a task's file; if it is nil, files are not read.
    static func of(
        _ pupil: UUID, in schoolClass: UUID, from: Day, to: Day, _ timetable: SchoolTimetable, _ groups: OwnGroups,
        isAwaited: Bool = false, in transaction: borrowing Transaction, link: ((_ task: UUID, AttachedFile) -> AttachedLink)? = nil
    ) throws -> DueHomework {
        try of(pupil, in: schoolClass, during: [from...to], timetable, groups, isAwaited: isAwaited, in: transaction, link: link)[0]
    }

    /// Returns the homework that a pupil has due in each of several date ranges, which are read together.
    static func of(
        _ pupil: UUID, in schoolClass: UUID, during spans: [ClosedRange<Day>], _ timetable: SchoolTimetable, _ groups: OwnGroups,
        isAwaited: Bool = false, in transaction: borrowing Transaction, link: ((_ task: UUID, AttachedFile) -> AttachedLink)? = nil
    ) throws -> [DueHomework] {
        guard let from = spans.map(\.lowerBound).min(), let to = spans.map(\.upperBound).max() else { return [] }
        var taught: Set<Taught> = []
        for slot in Set(spans.joined()).flatMap({ timetable.slots(of: schoolClass, on: $0) }) {
            // What the class was given as a whole is due in its groups' lessons once it is divided.
            taught.insert(Taught(journal: schoolClass, group: nil, subject: slot.subject))
            if let part = slot.part {
                taught.insert(Taught(journal: part.classIDs.first ?? schoolClass, group: part.id, subject: slot.subject))
            }
        }
        let (held, tasks) = try read(pupil, in: schoolClass, from: from, to: to, Array(taught), timetable, in: transaction)
        let turn = CarriedHomework.turn(before: from...to, timetable.calendar)
        let carried = try turn.map { try CarriedHomework.of([pupil], over: $0, timetable, in: transaction) } ?? []
        let withFiles: [UUID] = tasks.map(\.id) + carried.map(\.id) + held.filter(\.hasFiles).compactMap(\.given?.task.lesson)
        let files = link == nil ? [:] : try AttachedFile.on(withFiles, in: transaction)
        let extra = tasks.map { id, given in
            var given = given
            given.task.files = (files[id] ?? []).compactMap { link?(id, $0) }
            return given
        }
        var brought: [Day: [(place: Place?, task: Task)]] = [:]
        for one in carried {
            func hisLesson(on day: Day) -> Place? {
                let slots = timetable.slots(of: schoolClass, on: day).filter { $0.subject == one.subject }
                return groups.own(slots, of: pupil, in: schoolClass, on: day, by: timetable).first
                    .map { Place(number: $0.number, group: $0.part?.id) }
            }
            guard let turn, let day = one.due ?? (turn...to).first(where: { hisLesson(on: $0) != nil }) else {
                continue
            }
            let task = Task(
                subject: one.subject, text: one.text, given: one.lesson.day, lesson: one.isExtra ? nil : one.id,
                isDone: one.done.contains(pupil), files: (files[one.id] ?? []).compactMap { link?(one.id, $0) },
                isOwn: !one.isForAll)
            brought[day, default: []].append((hisLesson(on: day), task))
        }
        return spans.map { span in
            let days = (span.lowerBound - ExtraHomework.farthest)...span.upperBound
            let near = extra.filter { days.contains($0.lesson.day) || $0.due.map(span.contains) == true }
            let own: [Given] = given(in: held, for: span).map { one in
                var one: Given = one
                if let id = one.task.lesson { one.task.files = (files[id] ?? []).compactMap { link?(id, $0) } }
                return one
            }
            var tasks = placing(own + near, of: pupil, in: schoolClass, timetable, groups)
            // What the class was given before the change of year was given to other pupils.
            for (day, due) in tasks {
                tasks[day] = due.filter { !timetable.calendar.hasTurned(after: $0.task.given, by: day) }.map { place, task in
                    guard isAwaited, !task.isOwn else { return (place, task) }
                    return (place, Task(subject: task.subject, text: task.text, given: task.given))
                }
            }
            tasks.merge(brought) { $1 + $0 }
            for (day, due) in tasks {
                tasks[day] = due.filter { $0.task.isOwn || !timetable.curricula.exempts(pupil, from: $0.task.subject, on: day) }
            }
            return DueHomework(tasks: tasks, held: held)
        }
    }

    /// Returns the homework that may be due within `span`.
    /// Of earlier lessons only those of each subject's last day count, unless the teacher named a due day.
    private static func given(in held: [Held], for span: ClosedRange<Day>) -> [Given] {
        let earlier = held.filter { $0.key.day < span.lowerBound }
        return held.compactMap { one in
            guard let given = one.given, one.key.day < span.upperBound else { return nil }
            if let due = given.due { return span.contains(due) ? given : nil }
            return one.key.day >= span.lowerBound || !earlier.contains { $0.follows(one) } ? given : nil
        }
    }

    /// Assigns each task to the day and lesson for which it is due.
    private static func placing(
        _ all: [Given], of pupil: UUID, in schoolClass: UUID, _ timetable: SchoolTimetable, _ groups: OwnGroups
    ) -> [Day: [(place: Place?, task: Task)]] {
        var tasks: [Day: [(place: Place?, task: Task)]] = [:]
        for given in all {
            let lesson = given.lesson
            let task = given.task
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
                continue
            }
            let first = lesson.groupID == nil ? timetable.dueLesson(after: lesson) { $0.subject == task.subject } : nil
            if let first, timetable.isDivided(by: first, of: schoolClass, task.subject) {
                tasks[first.day, default: []].append((hisLesson(on: first.day), task))
            } else if let next = first.flatMap({ $0.groupID == nil ? $0 : nil }) ?? timetable.dueLesson(after: lesson, where: fits),
                isHis(on: next.day)
            {
                tasks[next.day, default: []].append((Place(number: next.number, group: lesson.groupID), task))
            }
        }
        return tasks
    }

    /// Reads the lessons and the extra tasks (`ExtraHomework`) whose homework may be due between two days.
    ///
    /// The lessons are those from `from` on, earlier ones with a due day in the range, and those of each subject's last
    /// day before it. `offset 0` makes the server find due days by their index, instead of among all earlier lessons.
    private static func read(
        _ pupil: UUID, in schoolClass: UUID, from: Day, to: Day, _ taught: [Taught], _ timetable: SchoolTimetable,
        in transaction: borrowing Transaction
    ) throws -> (held: [Held], extra: [(id: UUID, given: Given)]) {
        let isOwn: SQL = "(class_id = \(schoolClass) or group_id = any(\(timetable.partIDs(of: schoolClass))))"
        // A lesson that a period at home has taken away sets no homework, and that of the lesson before it still holds.
        var source: SQL = "lesson"
        if let isHeld = timetable.isNotSetAside(for: schoolClass) { source = "(select * from lesson where \(isHeld)) lesson" }
        let columns: SQL = """
            select id, day, number, subject, homework, due_on, group_id, needs_submission, school_id,
                \(WrittenLesson.hasMajorWork) as has_major_work
            from \(source)
            """
        var held: [Held] = []
        var extra: [(id: UUID, given: Given)] = []
        _ = try transaction.records(
            """
            select id, day, number, subject, homework, due_on, group_id, coalesce(homework = (
                select done.homework from homework_done as done where done.person_id = \(pupil) and done.lesson_id = given.id), false) as is_done,
                null::boolean as is_for_all, null::timestamptz as set_at, id as lesson_id, \(HandIn.column(of: pupil, "given")) as hand_in,
                exists (select from attached_file where thing_id = given.id offset 0) as has_files, has_major_work
            from (
                \(columns) where \(isOwn) and day >= \(from) and day < \(to)
                union all
                select * from (\(columns) where \(isOwn) and due_on between \(from) and \(to) offset 0) named where day < \(from)
                union all
                select latest.* from unnest(\(taught.map(\.journal)), \(taught.map(\.group)), \(taught.map(\.subject))) as t (journal, part, title)
                cross join lateral (
                    \(columns) where class_id = t.journal and group_id is not distinct from t.part and subject = t.title
                        and day between \(from - SchoolTimetable.farthest) and \(from - 1)
                    order by day desc fetch first row with ties) latest
                where due_on is null or due_on not between \(from) and \(to)
            ) given
            union all
            select id, day, number, subject, body, due_on, group_id, false, is_for_all, set_at, lesson_id,
                \(HandIn.column(of: pupil, "homework_task")), false, false
            from homework_task
            where \(ExtraHomework.mayBeDue(for: pupil, in: schoolClass, from: from, to: to))
            order by day, number, set_at, id
            """
        ) { row in
            let key = try LessonKey(classID: schoolClass, day: row["day"], number: row["number"], groupID: row["group_id"])
            let subject = try row["subject", as: String.self]
            let handIn: HandIn? = try HandIn(row["id"], state: row["hand_in"])
            if let isForAll = try row["is_for_all", as: Bool?.self] {
                let lesson: UUID = try row["lesson_id"]
                guard !timetable.isDropped(lesson, of: key.groupID ?? schoolClass, on: key.day) else { return }
                let task = try Task(subject: subject, text: row["homework"], given: key.day, isOwn: !isForAll, handIn: handIn)
                extra.append(try (row["id"], Given(lesson: key, due: row["due_on"], task: task)))
                return
            }
            let given = try row["homework", as: String?.self].map { text in
                let task = try Task(subject: subject, text: text, given: key.day, lesson: row["id"], isDone: row["is_done"], handIn: handIn)
                return try Given(lesson: key, due: row["due_on"], task: task)
            }
            held.append(try Held(key: key, subject: subject, given: given, hasFiles: row["has_files"], hasMajorWork: row["has_major_work"]))
        }
        return (held, extra)
    }

    /// Returns the tasks due for a lesson. The subject must match too: a moved lesson may take another's hour.
    func tasks(for slot: SchoolTimetable.Slot, on day: Day) -> [Task] {
        let place = Place(number: slot.number, group: slot.part?.id)
        return (tasks[day] ?? []).filter { $0.place == place && $0.task.subject == slot.subject }.map(\.task)
    }

    /// Returns the tasks that are due on a day without a lesson of their subject.
    func loose(on day: Day) -> [Task] { (tasks[day] ?? []).filter { $0.place == nil }.map(\.task) }

    /// Returns all tasks due on a day, in the order of its lessons.
    func tasks(on day: Day) -> [Task] {
        (tasks[day] ?? []).sorted { ($0.place?.number ?? .max, $0.task.given) < ($1.place?.number ?? .max, $1.task.given) }.map(\.task)
    }

    /// Returns a day's tasks with a line for each subject that should have one and has none, in the order of the lessons.
    ///
    /// - Parameter lessons: the pupil's own lessons of that day.
    func everySubject(on day: Day, _ lessons: [HomeworkExpectation.Lesson]) -> [Task] {
        let due: [Task] = tasks(on: day)
        return (lessons.map(\.slot.subject) + due.map(\.subject)).withoutRepeats.flatMap { subject -> [Task] in
            let written: [Task] = due.filter { $0.subject == subject }
            let real: [Task] = written.filter { $0.missing == nil }
            guard real.isEmpty else { return real }
            let lines: [Task] = lessons.filter { $0.slot.subject == subject }.compactMap { lesson in
                MissingHomework(isExpected: lesson.isExpected, isDenied: !written.isEmpty, after: previous(to: lesson)).map { _ in
                    written.first ?? Task(subject: subject, text: "", given: lesson.previousDay ?? day, isUnwritten: true)
                }
            }
            return Array(lines.prefix(1))
        }
    }

    private func previous(to lesson: HomeworkExpectation.Lesson) -> MissingHomework.PreviousLessons {
        let own: [Held] = held.filter {
            $0.key.day == lesson.previousDay && $0.key.groupID == lesson.slot.part?.id && $0.subject == lesson.slot.subject
        }
        return MissingHomework.PreviousLessons(
            hasHomework: own.contains { $0.given != nil }, hasMajorWork: own.contains(where: \.hasMajorWork))
    }
}
