import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Homework as something to hand in: a lesson's own, which has the lesson's identifier, or an `ExtraHomework`.
struct Assignment: Sendable, Equatable, Identifiable {
    /// When work is due.
    struct Deadline: Sendable, Equatable {
        let day: Day
        /// Nil if the subject has no lesson on that day.
        let lesson: LessonKey?
        /// The start of the lesson; without one, or without its bell, the end of the day.
        let moment: Date
    }

    let id: UUID
    let schoolID: UUID
    /// The lesson that set it.
    let lesson: LessonKey
    let subject: String
    let text: String
    /// The day that the teacher named; nil for the next lesson.
    let due: Day?
    /// Nil if it is for everybody.
    let namedPupils: Set<UUID>?
    /// Whether the teacher asks for it to be handed in, and the school takes work.
    let isRequired: Bool

    /// The class, subgroup, club or course that it was set for.
    var groupID: UUID { lesson.groupID ?? lesson.classID }

    /// Both kinds of homework as one SQL table, which needs an alias.
    static let table: SQL = """
        (select id, id as lesson_id, school_id, class_id, group_id, day, number, subject, homework as body, due_on, true as is_for_all,
            needs_submission from lesson where homework is not null
        union all
        select id, lesson_id, school_id, class_id, group_id, day, number, subject, body, due_on, is_for_all, needs_submission
        from homework_task)
        """

    /// Returns the homework that is ticked to be handed in or has work, and matches a condition on ``table`` with the alias `a`.
    static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [Assignment] {
        try tx.records(
            """
            select a.id, a.lesson_id, a.school_id, a.class_id, a.group_id, a.day, a.number, a.subject, a.body, a.due_on, a.is_for_all,
                a.needs_submission and \(SubmissionSettings.isEnabled(at: "a.school_id")) as is_required,
                array(select person_id from homework_task_pupil where task_id = a.id) as pupils
            from \(table) a
            where (\(condition)) and (a.needs_submission or (select true from submission where task_id = a.id limit 1))
            order by a.day, a.number, a.id <> a.lesson_id, a.id
            """
        ) { row in
            var key: LessonKey = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"], groupID: row["group_id"])
            let lesson: UUID = try row["lesson_id"]
            if lesson != key.lessonID { key.ownID = lesson }
            let named: Set<UUID>? = try row["is_for_all", as: Bool.self] ? nil : Set(row["pupils", as: [UUID].self])
            return try Assignment(
                id: row["id"], schoolID: row["school_id"], lesson: key, subject: row["subject"], text: row["body"], due: row["due_on"],
                namedPupils: named, isRequired: row["is_required"])
        }
    }

    static func find(_ id: UUID, in tx: borrowing Transaction) throws -> Assignment? { try all(where: "a.id = \(id)", in: tx).first }

    /// Returns when it is due by today's timetable; nil if no day is named and no lesson follows.
    func deadline(_ timetable: SchoolTimetable, _ zone: SchoolZone) -> Deadline? {
        // What a whole class was given is due in its groups' lessons once it is divided.
        func fits(_ slot: SchoolTimetable.Slot) -> Bool {
            lesson.isMeeting || slot.subject == subject && (lesson.groupID == nil || slot.part?.id == lesson.groupID)
        }
        func isOwn(_ slot: SchoolTimetable.Slot) -> Bool { fits(slot) && slot.part?.id == lesson.groupID }
        let next: LessonKey? =
            due == nil ? timetable.dueLesson(after: lesson, where: isOwn) ?? timetable.dueLesson(after: lesson, where: fits) : nil
        guard let day = due ?? next?.day else { return nil }
        let slots: [SchoolTimetable.Slot] = timetable.slots(of: lesson.classID, on: day).filter {
            day > lesson.day || $0.number > lesson.number
        }
        let slot: SchoolTimetable.Slot? = slots.first(where: isOwn) ?? slots.last(where: fits)
        let starts: TimeOfDay? = slot.flatMap { timetable.bell($0.number, of: lesson.classID, on: day)?.starts }
        return Deadline(
            day: day, lesson: slot?.key(in: lesson.classID, on: day), moment: starts.map { zone.date(day, $0) } ?? zone.start(of: day + 1))
    }

    /// Returns the lesson for which it is due, if a change has given that lesson to the teacher and it has the same pupils.
    func dueLesson(coveredBy teacher: UUID, _ timetable: SchoolTimetable, _ zone: SchoolZone) -> LessonKey? {
        guard let key = deadline(timetable, zone)?.lesson, key.groupID == lesson.groupID else { return nil }
        let isCovered: Bool = timetable.slots(of: key.classID, on: key.day).contains {
            $0.change != nil && $0.teachers.contains(teacher) && $0.key(in: key.classID, on: key.day) == key
        }
        return isCovered ? key : nil
    }

    /// Whether it is meant for a member of its group: he is named, or it is for all and his own curriculum does not exempt him.
    func concerns(_ pupil: UUID, dueOn day: Day, _ timetable: SchoolTimetable) -> Bool {
        if let namedPupils { return namedPupils.contains(pupil) }
        return lesson.isMeeting || !timetable.curricula.exempts(pupil, from: subject, in: lesson.groupID, on: day)
    }

    /// Returns the address of the page on which a family reads and sends a pupil's work.
    static func address(_ task: UUID, of pupil: UUID) -> String {
        Routes.address("/journal/children/{child}/assignments/{assignment}", pupil, task)
    }

    /// With `.enterLessons`, allows a route about `{assignment}` to those who may write its lesson or the one for which it is due (HW-8).
    static let teachers: RouteSubject = .resolved { visit, tx in
        guard let task = try find(try visit.uuid("assignment"), in: tx) else { return nil }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: task.schoolID, in: tx)
        // Before the change of year the class had other pupils, whose work only the heads still open.
        if !task.lesson.isMeeting, let turn = timetable.calendar.lastTurn, task.lesson.day < turn { return .school(task.schoolID) }
        let change: LessonChange? = try LessonChange.find(held: task.lesson.lessonID, in: tx)
        let hasSetIt: Bool = change.map { !$0.isCancelled && $0.now.teachers.contains(visit.viewer.personID) } ?? false
        if hasSetIt || task.dueLesson(coveredBy: visit.viewer.personID, timetable, visit.zone) != nil,
            try Directory.workplaces(of: visit.viewer, .enterLessons, in: tx).contains(task.schoolID)
        {
            return .oneself
        }
        return .group(task.groupID, teaching: task.lesson.isMeeting ? nil : task.subject)
    }
}
