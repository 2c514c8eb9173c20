import Events
import Foundation
import Kernel
import Postgres

/// A work that a whole class writes at once and for long: planned for a lesson, or written in one (JR-12).
struct ControlWork: Sendable, Equatable {
    let key: LessonKey
    let subject: String
    var title: String
    /// Why it stands there against a norm.
    let reason: String?
    /// Who planned it; nil for one that was written without a plan.
    let by: String?

    var id: UUID { Self.id(key) }
    var day: Day { key.day }

    static func id(_ key: LessonKey) -> UUID { .derived(from: key.lessonID, "control work") }

    /// From which weight on the work of a lesson is one.
    static let weight = 3

    /// Those of a class within days, in their order: the planned, and those that were written without a plan. Its groups have their own
    /// beside those of all.
    static func of(_ schoolClass: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [ControlWork] {
        let own: SQL = """
            (class_id = \(schoolClass)
                or group_id in (select id from study_group where kind <> 'wholeClass' and \(schoolClass) = any(class_ids)))
            """
        var works = try transaction.records(
            """
            select class_id, group_id, day, number, subject, title, reason, planned_by_name from control_work
            where \(own) and not ended and day between \(from) and \(to)
            """
        ) { try ControlWork(row: $0, reason: $0["reason"], by: $0["planned_by_name"]) }
        let held = try transaction.records(
            """
            select distinct on (class_id, group_id, day, number) class_id, group_id, day, number, subject, title from (
                select id, work as title, coalesce(tenths, weight * 10) as tenths from lesson
                union all select lesson_id, title, tenths from further_work) marked
            join lesson on lesson.id = marked.id
            where \(own) and title is not null and marked.tenths >= \(Self.weight * 10) and day between \(from) and \(to)
            order by class_id, group_id, day, number, marked.tenths desc
            """
        ) { try ControlWork(row: $0) }
        for written in held {
            // What was planned for all is written by each group in its own lesson.
            let plan = works.firstIndex { work in
                work.key == written.key
                    || work.key.groupID == nil
                        && (work.day, work.key.number, work.subject) == (written.day, written.key.number, written.subject)
            }
            if let plan {
                works[plan].title = written.title
            } else {
                works.append(written)
            }
        }
        return works.sorted { ($0.day, $0.key.number, $0.subject) < ($1.day, $1.key.number, $1.subject) }
    }

    /// What is planned at a school within days.
    static func planned(at school: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [ControlWork] {
        try transaction.records(
            """
            select class_id, group_id, day, number, subject, title from control_work
            where school_id = \(school) and not ended and day between \(from) and \(to) order by id
            """
        ) { try ControlWork(row: $0) }
    }

    /// Whether it is planned for a lesson as it is announced to a class: for all of it, or for the group that learns there.
    func isPlanned(for lesson: LessonSlot, of schoolClass: UUID, on day: Day) -> Bool {
        guard (key.day, key.number, subject) == (day, lesson.number, lesson.subject) else { return false }
        return key.groupID.map { $0 == lesson.groupID } ?? (key.classID == schoolClass)
    }

    /// What is planned for a lesson: by whoever teaches the group, or for all groups of the class.
    static func planned(for key: LessonKey, _ subject: String, in transaction: borrowing Transaction) throws -> String? {
        try transaction.first(
            """
            select title from control_work
            where class_id = \(key.classID) and day = \(key.day) and number = \(key.number) and subject = \(subject) and not ended
                and (group_id is null or group_id = \(key.groupID))
            order by group_id nulls last limit 1
            """, as: String.self)
    }

    /// Whether it is written in a lesson: by the whole class, or by the group that learns there.
    func isWritten(in slot: SchoolTimetable.Slot, on day: Day) -> Bool {
        (key.day, key.number, subject) == (day, slot.number, slot.subject) && (key.groupID == nil || key.groupID == slot.part?.id)
    }

    /// Whether those who write it may have to write another one, planned for a lesson: two groups of a subject have nobody in common.
    func concerns(_ other: LessonKey, _ subject: String) -> Bool {
        key != other && (self.subject != subject || key.groupID == nil || other.groupID == nil || key.groupID == other.groupID)
    }
}

extension ControlWork {
    /// Reads the lesson, the subject and the title; only the table of planned works has the other two.
    init(row: DatabaseRow, reason: String? = nil, by: String? = nil) throws {
        let key = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"], groupID: row["group_id"])
        try self.init(key: key, subject: row["subject"], title: row["title"], reason: reason, by: by)
    }
}

/// How often a class may write control works: the ministries' letter of 6 August 2021, № СК-228/03, 01-169/08-01.
struct ControlWorkNorms {
    enum Objection: Sendable, Equatable {
        /// The class writes another one on that day.
        case sameDay(subject: String)
        /// The last or next of the subject is nearer than two weeks and a half.
        case tooSoon(after: Day)
        /// More than a tenth of the subject's lessons.
        case tooMany(most: Int)
        /// The first or last lesson of a day, for a subject that has others.
        case edgeOfDay
    }

    /// The fewest days between two of a subject.
    static let fewestDays = 17
    private static let weeks = 34

    /// What the class writes in the school year.
    let works: [ControlWork]
    /// What it has on a day, by number.
    let lessons: (Day) -> [Int]
    /// How many lessons a week it has of the subject that is planned.
    let weekly: Int

    /// - Parameter lessonsAWeek: of the subject.
    static func most(lessonsAWeek: Int) -> Int { lessonsAWeek * weeks / 10 }

    /// What speaks against one more, planned for a lesson.
    func objections(to subject: String, _ key: LessonKey) -> [Objection] {
        let others = works.filter { $0.concerns(key, subject) }
        let own = others.filter { $0.subject == subject }
        var found = others.filter { $0.day == key.day }.map { Objection.sameDay(subject: $0.subject) }
        if let near = own.first(where: { $0.day != key.day && abs($0.day.days(until: key.day)) < Self.fewestDays }) {
            found.append(.tooSoon(after: near.day))
        }
        let most = Self.most(lessonsAWeek: weekly)
        if own.count >= most { found.append(.tooMany(most: most)) }
        let numbers = lessons(key.day)
        if weekly > 1, key.number == numbers.first || key.number == numbers.last { found.append(.edgeOfDay) }
        return found
    }
}
