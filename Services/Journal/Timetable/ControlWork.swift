import Events
import Foundation
import Kernel
import Postgres

/// A major test that a whole class writes together, either planned for a lesson or recorded in one (JR-12).
struct ControlWork: Sendable, Equatable {
    let key: LessonKey
    let subject: String
    var title: String
    /// The reason given for planning the test against a norm.
    let reason: String?
    /// Who planned it; nil for one that was written without a plan.
    let by: String?
    /// Whether it is a line of a lesson plan, which nobody has announced or written yet.
    var isOfLessonPlan = false
    /// Whether the gradebook has it as a work of its lesson.
    var isRecorded = false

    var id: UUID { Self.id(key) }
    var day: Day { key.day }

    static func id(_ key: LessonKey) -> UUID { .derived(from: key.lessonID, "control work") }

    /// Returns the control works planned at a school between two days.
    static func planned(at school: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [ControlWork] {
        try transaction.records(
            """
            select class_id, group_id, day, number, subject, title from control_work
            where school_id = \(school) and not ended and day between \(from) and \(to) order by id
            """
        ) { try ControlWork(row: $0) }
    }

    /// Whether it is planned for a lesson as it is announced to a class: for all of it, or for the group that learns
    /// there.
    func isPlanned(for lesson: LessonSlot, of schoolClass: UUID, on day: Day) -> Bool {
        guard (key.day, key.number, subject) == (day, lesson.number, lesson.subject) else { return false }
        return key.groupID.map { $0 == lesson.groupID } ?? (key.classID == schoolClass)
    }

    /// Returns the title of the control work planned for a lesson: the group's own, or else the whole class's.
    static func planned(for key: LessonKey, _ subject: String, in transaction: borrowing Transaction) throws -> String? {
        try transaction.first(plannedQuery(for: key, subject), as: String.self)
    }

    static func plannedQuery(for key: LessonKey, _ subject: String) -> SQL {
        """
        select title from control_work
        where class_id = \(key.classID) and day = \(key.day) and number = \(key.number) and subject = \(subject) and not ended
            and (group_id is null or group_id = \(key.groupID))
        order by group_id nulls last limit 1
        """
    }

    /// Whether it is written in a lesson: by the whole class, or by the group that learns there.
    func isWritten(in slot: SchoolTimetable.Slot, on day: Day) -> Bool {
        (key.day, key.number, subject) == (day, slot.number, slot.subject) && (key.groupID == nil || key.groupID == slot.part?.id)
    }

    /// Whether this work's pupils may also have to write one planned for another lesson.
    /// Two groups of one subject have no pupils in common.
    func concerns(_ other: LessonKey, _ subject: String) -> Bool {
        key != other && (self.subject != subject || key.groupID == nil || other.groupID == nil || key.groupID == other.groupID)
    }
}

extension ControlWork {
    /// Reads the lesson, subject and title from a row. `reason` and `by` are passed in: only planned works have them.
    init(row: DatabaseRow, reason: String? = nil, by: String? = nil) throws {
        let key = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"], groupID: row["group_id"])
        try self.init(key: key, subject: row["subject"], title: row["title"], reason: reason, by: by)
    }
}
