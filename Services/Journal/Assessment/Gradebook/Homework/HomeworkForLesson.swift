import Events
import Foundation
import Kernel
import Postgres

/// The homework for everybody that is due in one lesson, by the rules that place it in a pupil's diary.
struct HomeworkForLesson: Sendable {
    let query: SQL
    private let key: LessonKey
    private let subject: String
    private let timetable: SchoolTimetable

    init(_ key: LessonKey, _ subject: String, _ timetable: SchoolTimetable) {
        self.key = key
        self.subject = subject
        self.timetable = timetable
        let earliest: Day = key.day - ExtraHomework.farthest
        let previous: Day = timetable.step(from: key, by: -1) { $0.subject == subject && $0.part?.id == key.groupID }?.day ?? earliest
        // What one class was given as a whole is not the homework of a lesson that it shares with others.
        let isJoint: Bool = key.groupID.map { timetable.classes(of: $0).count > 1 } ?? false
        let isOwn: SQL = """
            class_id = \(key.classID) and subject = \(subject) and (group_id = \(key.groupID) or group_id is null and \(!isJoint))
            """
        let columns: SQL = "select id, id as lesson_id, day, number, group_id, due_on, homework, null::timestamptz as set_at from lesson"
        query = """
            \(columns) where \(isOwn) and day between \(previous) and \(key.day) and due_on is null and homework is not null
            union all
            select * from (\(columns) where \(isOwn) and due_on = \(key.day) offset 0) named where homework is not null
            union all
            (\(columns) where \(isOwn) and day >= \(earliest) and day < \(previous) and due_on is null and homework is not null limit 1)
            union all
            select id, lesson_id, day, number, group_id, due_on, body, set_at from homework_task
            where \(isOwn) and is_for_all and day between \(earliest) and \(key.day)
                and (due_on = \(key.day) or due_on is null and day >= \(previous))
            order by day, number, set_at nulls first, id
            """
    }

    /// Returns the tasks in the order in which they were set. «Не задано» is among them only if there is no other.
    /// Returns nil if none is due and the query has found no homework of an earlier day either.
    func texts(in tx: borrowing Transaction) throws -> [String]? {
        var isUsual: Bool = false
        let found: [String?] = try tx.records(query) { row -> String? in
            let given: LessonKey = try LessonKey(classID: key.classID, day: row["day"], number: row["number"], groupID: row["group_id"])
            isUsual = isUsual || given.day < key.day
            let isDropped: Bool = try timetable.isDropped(row["lesson_id"], of: given.groupID ?? key.classID, on: given.day)
            guard !isDropped, !timetable.calendar.hasTurned(after: given.day, by: key.day) else { return nil }
            return try isDue(from: given, isDated: row["due_on", as: Day?.self] != nil) ? row["homework", as: String.self] : nil
        }
        let all: [String] = found.compactMap(\.self)
        guard isUsual || !all.isEmpty else { return nil }
        let tasks: [String] = all.filter { HomeworkText.isTask($0) }
        return tasks.isEmpty ? Array(all.prefix(1)) : tasks
    }

    private func isDue(from given: LessonKey, isDated: Bool) -> Bool {
        if isDated { return isFirstOfDay(for: given) }
        if given.groupID == nil, let first = timetable.dueLesson(after: given, where: { $0.subject == subject }),
            timetable.isDivided(by: first, of: key.classID, subject)
        {
            return first.day == key.day && isFirstOfDay(for: given)
        }
        return timetable.dueLesson(after: given) { $0.subject == subject && $0.part?.id == given.groupID }?.lessonID == key.lessonID
    }

    /// Whether this is the day's first lesson of the subject for those who were given a task.
    private func isFirstOfDay(for given: LessonKey) -> Bool {
        let slots: [SchoolTimetable.Slot] = timetable.slots(of: key.classID, on: key.day).filter { $0.subject == subject }
        let first: SchoolTimetable.Slot? = slots.first { $0.part?.id == given.groupID } ?? slots.first { $0.part?.id == key.groupID }
        return first?.number == key.number && first?.part?.id == key.groupID
    }
}

extension SchoolTimetable {
    /// Whether the class's lessons of a subject have been divided by the time of this one.
    func isDivided(by lesson: LessonKey, of schoolClass: UUID, _ subject: String) -> Bool {
        guard lesson.groupID != nil else { return false }
        return !lines(inYearWith: lesson.day).contains { $0.group == schoolClass && $0.subject == subject && $0.holds(on: lesson.day) }
    }
}
