import Files
import Foundation
import Kernel
import Postgres
import Web

/// The homework of a pupil's individual lessons, courses and clubs, by the day for which it is due.
///
/// That is the day that the teacher named, or else the group's next meeting. Without either, it stands on the day on which it was set.
struct GroupHomework: Sendable {
    private struct Due: Sendable {
        let id: UUID
        let day: Day
        /// Nil if the group does not meet on that day.
        let meeting: UUID?
        var task: DueHomework.Task
        let mayHaveFiles: Bool
    }

    /// How many days may lie between two meetings for the homework of the first to be due at the second.
    private static let longestBreak: Int = 28

    private var all: [Due] = []

    init() {}

    /// - Parameter visit: the request for which links to files are made; without it files are not read.
    init(_ own: OwnClubs, _ days: ChildDays, from: Day, to: Day, linkingFor visit: Visit? = nil, in tx: borrowing Transaction) throws {
        guard !own.groups.isEmpty else { return }
        let pupil: UUID = days.child
        let isNear: SQL = """
            class_id = any(\(own.groups.map(\.id))) and day between \(from - 366) and \(to)
                and coalesce(due_on between \(from) and \(to), day >= \(from - Self.longestBreak))
            """
        let found: [Due?] = try tx.records(
            """
            select id, class_id, day, number, homework, due_on, null::boolean as is_for_all, exists (
                select from homework_done done
                where done.person_id = \(pupil) and done.lesson_id = lesson.id and done.homework = lesson.homework) as is_done,
                \(HandIn.column(of: pupil, "lesson")) as hand_in,
                exists (select from attached_file where thing_id = lesson.id offset 0) as may_have_files
            from lesson where \(isNear) and homework is not null
            union all
            select id, class_id, day, number, body, due_on, is_for_all, false, \(HandIn.column(of: pupil, "homework_task")), true
            from homework_task
            where \(isNear) and (is_for_all or exists (select from homework_task_pupil where task_id = id and person_id = \(pupil)))
            order by day, number, is_for_all nulls first, id
            """
        ) { row -> Due? in
            let key: LessonKey = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"])
            let named: Day? = try row["due_on"]
            let meeting: ClubTimetable.Meeting? = Self.meeting(after: key, on: named, own, days)
            let day: Day = named ?? meeting?.day ?? key.day
            guard let group = own.groups.first(where: { $0.id == key.classID }), own.belongs(to: group.id, on: day) else { return nil }
            if days.outside.contains(group.schoolID), group.purpose == .individual { return nil }
            let id: UUID = try row["id"]
            let isForAll: Bool? = try row["is_for_all"]
            let task: DueHomework.Task = try DueHomework.Task(
                subject: days.title(of: group, on: day), text: row["homework"], given: key.day, lesson: isForAll == nil ? id : nil,
                isDone: row["is_done"], isOwn: isForAll == false, handIn: HandIn(id, state: row["hand_in"]))
            return try Due(id: id, day: day, meeting: meeting?.id, task: task, mayHaveFiles: row["may_have_files"])
        }
        all = found.compactMap(\.self)
        guard let visit, all.contains(where: \.mayHaveFiles) else { return }
        let files: [UUID: [AttachedFile]] = try AttachedFile.on(all.map(\.id), in: tx)
        for (place, due) in all.enumerated() {
            all[place].task.files = (files[due.id] ?? []).map {
                $0.link(
                    at: Routes.address("/journal/children/{child}/extra-homework/{task}/files/{file}", pupil, due.id, $0.id), for: visit)
            }
        }
    }

    private static func meeting(after lesson: LessonKey, on named: Day?, _ own: OwnClubs, _ days: ChildDays) -> ClubTimetable.Meeting? {
        for day in (named ?? lesson.day)...(named ?? lesson.day + longestBreak) {
            let held: [ClubTimetable.Meeting] = own.meetings(of: lesson.classID, on: day).filter { !days.isKept(from: $0) }
            if let next = held.first(where: { (day, $0.number) > (lesson.day, lesson.number) }) { return next }
        }
        return nil
    }

    func tasks(for meeting: UUID) -> [DueHomework.Task] { all.filter { $0.meeting == meeting }.map(\.task) }

    /// Returns a day's tasks without «не задано», because no homework is expected of a meeting.
    func realTasks(on day: Day) -> [DueHomework.Task] { tasks(on: day).filter { $0.missing == nil } }

    /// Returns a day's tasks, except those for some meetings.
    func tasks(on day: Day, besides meetings: [UUID] = []) -> [DueHomework.Task] {
        all.filter { $0.day == day && $0.meeting.map(meetings.contains) != true }.map(\.task)
    }
}
