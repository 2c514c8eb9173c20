import Foundation
import Kernel
import Postgres

/// How one lesson on one day differs from the timetable: another teacher, subject, room or hour, or none at all.
package struct LessonChange: Sendable, Equatable {
    package struct Place: Sendable, Hashable {
        let day: Day
        let number: Int
    }

    struct Content: Sendable, Equatable {
        var subject: String
        var teachers: [UUID]
        var rooms: [String]
    }

    /// A substitute who is absent himself, and the teacher who holds the lesson in his place.
    struct Relief: Codable, Sendable, Equatable {
        let substitute: UUID
        var successor: UUID
    }

    enum Kind: String, Sendable, CaseIterable {
        case cancelled, added, joined, otherSubject, replaced, moved, otherRoom
    }

    /// The lesson's ID by the timetable; an added lesson has an ID of its own.
    let lesson: UUID
    /// The ID of the group that has the lesson; for a whole class, the class's ID.
    let group: UUID
    /// The day and number by the timetable; nil for a lesson that was added.
    let home: Place?
    var held: Place
    var isCancelled = false
    /// The subject, teachers and rooms by the timetable; nil for a lesson that was added.
    let was: Content?
    var now: Content
    /// The lesson whose teacher takes both groups.
    var joined: UUID?
    var remark: String?
    /// The substitutes who were replaced in their turn, the earliest first.
    var reliefs: [Relief] = []

    /// The identifier under which it is recorded.
    /// Another subject gets a new one, so that the original keeps its topic and homework.
    var heldID: UUID {
        guard let was, was.subject != now.subject else { return lesson }
        return .derived(from: lesson, "instead \(now.subject)")
    }

    /// The most important way in which it differs.
    var kind: Kind {
        if isCancelled { return .cancelled }
        guard let was, let home else { return .added }
        if joined != nil { return .joined }
        if was.subject != now.subject { return .otherSubject }
        if Set(was.teachers) != Set(now.teachers) { return .replaced }
        return held == home ? .otherRoom : .moved
    }

    /// Whether there is no difference to store: the lesson is as in the timetable, or was added and then cancelled.
    var isNothing: Bool { home == nil ? isCancelled : !isCancelled && held == home && was == now && joined == nil && remark == nil }

    /// Resets the lesson to what the timetable says; an added lesson is cancelled.
    mutating func restore() {
        guard let home, let was else {
            isCancelled = true
            return
        }
        (held, now, isCancelled, joined, remark, reliefs) = (home, was, false, nil, nil, [])
    }

    mutating func cancel() {
        restore()
        isCancelled = true
    }
}

extension LessonChange: Record {
    package init(row: DatabaseRow) throws {
        let homeDay = try row["home_on", as: Day?.self]
        let homeNumber = try row["home_number", as: Int?.self]
        let was = try row["was_subject", as: String?.self].map {
            try Content(subject: $0, teachers: row["was_teacher_ids"], rooms: row["was_rooms"])
        }
        try self.init(
            lesson: row["lesson_id"], group: row["group_id"],
            home: homeDay.flatMap { day in homeNumber.map { Place(day: day, number: $0) } },
            held: Place(day: row["held_on"], number: row["held_number"]), isCancelled: row["is_cancelled"], was: was,
            now: Content(subject: row["subject"], teachers: row["teacher_ids"], rooms: row["rooms"]), joined: row["joined_with"],
            remark: row["remark"], reliefs: row["reliefs", as: JSON<[Relief]>?.self]?.value ?? [])
    }

    private static let columns: SQL = """
        select lesson_id, group_id, home_on, home_number, held_on, held_number, is_cancelled, was_subject, was_teacher_ids, was_rooms, subject,
            teacher_ids, rooms, joined_with, remark, reliefs
        from lesson_change c
        """

    private static func rows(_ condition: SQL, in transaction: borrowing Transaction) throws -> [LessonChange] {
        try transaction.records(
            "\(columns) where \(condition) order by held_on, held_number, lesson_id", as: LessonChange.self)
    }

    /// Reads all lesson changes of a school. Only `TimetableSnapshot` should call it.
    static func read(school: UUID, in transaction: borrowing Transaction) throws -> [LessonChange] {
        try rows("school_id = \(school)", in: transaction)
    }

    /// The changes whose original or new day lies within the given days.
    static func of(school: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [LessonChange] {
        try rows(
            "school_id = \(school) and (held_on between \(from) and \(to) or home_on between \(from) and \(to))", in: transaction)
    }

    static func find(lesson: UUID, in transaction: borrowing Transaction) throws -> LessonChange? {
        try rows("lesson_id = \(lesson)", in: transaction).first
    }

    /// The change whose ``heldID`` is this lesson.
    static func find(held lesson: UUID, in transaction: borrowing Transaction) throws -> LessonChange? {
        try rows("held_id = \(lesson)", in: transaction).first
    }

    func save(school: UUID, by person: UUID, at now: Date, in transaction: borrowing Transaction) throws {
        guard !isNothing else {
            try transaction.execute("delete from lesson_change where lesson_id = \(lesson)")
            return
        }
        let content = self.now
        try transaction.execute(
            """
            insert into lesson_change as known (lesson_id, held_id, school_id, group_id, home_on, home_number, held_on, held_number, is_cancelled,
                was_subject, was_teacher_ids, was_rooms, subject, teacher_ids, rooms, joined_with, remark, reliefs, changed_by, changed_at)
            values (\(lesson), \(heldID), \(school), \(group), \(home?.day), \(home?.number), \(held.day), \(held.number), \(isCancelled),
                \(was?.subject), \(was?.teachers ?? []), \(was?.rooms ?? []), \(content.subject), \(content.teachers), \(content.rooms),
                \(joined), \(remark), nullif(\(JSON(reliefs.filter(isInForce)))::jsonb, '[]'), \(person), \(now))
            on conflict (lesson_id) do update set held_id = excluded.held_id, held_on = excluded.held_on, held_number = excluded.held_number,
                is_cancelled = excluded.is_cancelled, subject = excluded.subject, teacher_ids = excluded.teacher_ids, rooms = excluded.rooms,
                joined_with = excluded.joined_with, remark = excluded.remark, reliefs = excluded.reliefs, changed_by = excluded.changed_by,
                changed_at = excluded.changed_at, is_automatic = false
            """)
    }
}

extension SchoolTimetable {
    /// Returns when a class or a group has the lesson of a day and number.
    func bell(at place: LessonChange.Place, of group: UUID) -> Bell? {
        classes(of: group).first.flatMap { bell(place.number, of: $0, on: place.day) }
    }
}

extension SchoolTimetable.Meeting {
    var content: LessonChange.Content { .init(subject: slot.subject, teachers: slot.teachers, rooms: slot.rooms) }

    /// A change for each of its lessons: the stored one or a new one, with `edit` applied.
    func changes(on day: Day, _ edit: (inout LessonChange) -> Void) -> [LessonChange] {
        lessons.map { lesson in
            let slot = lesson.slot
            let content = LessonChange.Content(subject: slot.subject, teachers: slot.teachers, rooms: slot.rooms)
            let place = LessonChange.Place(day: day, number: slot.number)
            var change =
                slot.change
                ?? LessonChange(
                    lesson: lesson.key.lessonID, group: lesson.key.groupID ?? lesson.key.classID, home: place, held: place, was: content,
                    now: content)
            edit(&change)
            return change
        }
    }
}

extension SchoolTimetable.Slot {
    /// The lesson as it is held, or as it would have been.
    func changed(by change: LessonChange) -> SchoolTimetable.Slot {
        let content = change.isCancelled ? change.was ?? change.now : change.now
        return SchoolTimetable.Slot(
            number: change.held.number, subject: content.subject, rooms: content.rooms, teachers: content.teachers, part: part,
            change: change,
            isHeld: !change.isCancelled)
    }
}
