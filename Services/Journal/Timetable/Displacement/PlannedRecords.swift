import Events
import Foundation
import Kernel
import Postgres

/// What teachers have attached to the recent and coming lessons of some classes: preparations, due days and announced tests.
struct PlannedRecords: Sendable {
    /// One subject of a class or of one of its groups.
    struct Book: Sendable, Hashable {
        let classID: UUID
        let groupID: UUID?
        let subject: String
    }

    /// The lesson for which a displaced record was meant.
    struct Origin: Sendable, Equatable {
        /// Nil for a due day without a lesson of the subject, and for a preparation that was meant to come after the place.
        let lesson: UUID?
        let place: LessonChange.Place
    }

    /// A lesson that has a row or an extra task.
    struct Lesson: Sendable {
        let id: UUID
        let book: Book
        let place: LessonChange.Place
        /// The topic, or else the homework.
        let title: String?
        /// Whether it has anything of its pupils: a roll call, a mark, an absence or work that was handed in.
        let isHeld: Bool
        /// Whether its columns are those of a test, so that it would announce one wherever it went.
        let hasMajorWork: Bool
        /// Whether it has a topic, homework or an extra task.
        let hasTexts: Bool
        let origin: Origin?
        /// How many lessons before it changes have taken away. As many can return without making it move up.
        let spare: Int

        var isOnlyTest: Bool { hasMajorWork && !hasTexts }
    }

    /// Homework for which the teacher has named a day. A lesson's own has the lesson's identifier.
    struct Homework: Sendable {
        let id: UUID
        let lessonID: UUID
        let book: Book
        let setOn: Day
        let text: String
        let due: Day
        let origin: Origin?
    }

    /// Homework that is due in the lesson after the one that sets it.
    struct UndatedHomework: Sendable {
        let lessonID: UUID
        let book: Book
        let text: String
    }

    struct Test: Sendable {
        let id: UUID
        let book: Book
        let place: LessonChange.Place
        let title: String
        /// Nil while the test is in the schedule.
        let lostLesson: UUID?
        let isSettled: Bool
    }

    let lessons: [Lesson]
    let homework: [Homework]
    let tests: [Test]

    init(of classes: [UUID], within days: ClosedRange<Day>, in tx: borrowing Transaction) throws {
        let between: SQL = "between \(days.lowerBound) and \(days.upperBound)"
        let ofLessons: SQL = Self.lessonsQuery(classes, between)
        let ofHomework: SQL = """
            select h.*, d.lesson_id as first_lesson, d.day as first_day, d.number as first_number from (
                select id, id as lesson_id, class_id, group_id, subject, day, homework as body, due_on from lesson
                where class_id = any(\(classes)) and due_on \(between) and homework is not null
                union all
                select id, lesson_id, class_id, group_id, subject, day, body, due_on from homework_task
                where class_id = any(\(classes)) and day >= \(days.lowerBound - SchoolTimetable.farthest) and due_on \(between)) h
            left join lateral (select * from displaced_record where kind = 'due' and id = h.id and moved_to = h.due_on offset 0) d on true
            order by h.due_on, h.id
            """
        let ofTests: SQL = """
            select id, class_id, group_id, subject, day, number, title, null::uuid as lost_lesson, false as is_settled from control_work
            where class_id = any(\(classes)) and day \(between) and not ended
            union all
            select w.id, w.class_id, w.group_id, w.subject, w.day, w.number, w.title, d.lesson_id, d.is_settled
            from displaced_record d cross join lateral (select * from control_work where id = d.id offset 0) w
            where d.class_id = any(\(classes)) and d.kind = 'test' and d.day \(between)
            order by day, number, id
            """
        // Only a preview prefetches, and it reads the undated homework too.
        try tx.prefetch([ofLessons, ofHomework, ofTests, Self.undatedQuery(classes, days)])
        lessons = try tx.records(ofLessons) { row in
            try Lesson(
                id: row["id"], book: Book(row: row), place: LessonChange.Place(day: row["day"], number: row["number"]),
                title: row["title"], isHeld: row["is_held"], hasMajorWork: row["has_major_work"], hasTexts: row["has_texts"],
                origin: Self.origin(row), spare: row["spare"])
        }
        homework = try tx.records(ofHomework) { row in
            try Homework(
                id: row["id"], lessonID: row["lesson_id"], book: Book(row: row), setOn: row["day"], text: row["body"], due: row["due_on"],
                origin: Self.origin(row))
        }
        tests = try tx.records(ofTests) { row in
            try Test(
                id: row["id"], book: Book(row: row), place: LessonChange.Place(day: row["day"], number: row["number"]),
                title: row["title"], lostLesson: row["lost_lesson"], isSettled: row["is_settled"])
        }
    }

    /// Reads the homework without a named day. Its due day is not stored with it, so only previews need it.
    static func undatedHomework(of classes: [UUID], within days: ClosedRange<Day>, in tx: borrowing Transaction) throws -> [UndatedHomework]
    {
        try tx.records(undatedQuery(classes, days)) { row in
            try UndatedHomework(lessonID: row["lesson_id"], book: Book(row: row), text: row["body"])
        }
    }

    private static func undatedQuery(_ classes: [UUID], _ days: ClosedRange<Day>) -> SQL {
        let isUndated: SQL = "class_id = any(\(classes)) and day between \(days.lowerBound) and \(days.upperBound) and due_on is null"
        return """
            select id as lesson_id, class_id, group_id, subject, day, number, homework as body from lesson
            where \(isUndated) and homework is not null
            union all
            select lesson_id, class_id, group_id, subject, day, number, body from homework_task where \(isUndated)
            order by day, number, lesson_id, body
            """
    }

    private static func lessonsQuery(_ classes: [UUID], _ between: SQL) -> SQL {
        """
        select l.id, l.class_id, l.group_id, l.subject, l.day, l.number, l.title,
            l.is_major or exists (
                select from further_work where lesson_id = l.id and tenths >= \(HomeworkExpectation.majorWorkTenths) offset 0
            ) as has_major_work,
            l.is_written or exists (select from homework_task where lesson_id = l.id offset 0) as has_texts,
            l.is_called or exists (
                select from mark where lesson_id = l.id
                union all select from attendance where lesson_id = l.id
                union all select from owed_mark where lesson_id = l.id
                union all select from cleared_owed_mark where lesson_id = l.id
                union all select from submission where task_id = l.id
                union all select from submission where task_id = any(array(select id from homework_task where lesson_id = l.id))
                offset 0) as is_held,
            d.lesson_id as first_lesson, d.day as first_day, d.number as first_number,
            coalesce((select spare_lessons from displaced_record where kind = 'spare' and id = l.id), 0) as spare
        from (
            select distinct on (id) * from (
                select id, class_id, group_id, subject, day, number, coalesce(topic, homework, work) as title,
                    called_at is not null as is_called, \(LessonRecorded.majorWorkCondition) as is_major,
                    coalesce(topic, homework) is not null as is_written, 0 as rank
                from lesson where class_id = any(\(classes)) and day \(between)
                union all
                select lesson_id, class_id, group_id, subject, day, number, body, false, false, true, 1
                from homework_task where class_id = any(\(classes)) and day \(between)) written
            order by id, rank, title) l
        left join lateral (select * from displaced_record where kind = 'preparation' and id = l.id offset 0) d on true
        order by l.day, l.number, l.id
        """
    }

    private static func origin(_ row: DatabaseRow) throws -> Origin? {
        guard let day = try row["first_day", as: Day?.self] else { return nil }
        return try Origin(lesson: row["first_lesson"], place: LessonChange.Place(day: day, number: row["first_number"]))
    }
}

extension PlannedRecords.Book {
    init(row: DatabaseRow) throws { try self.init(classID: row["class_id"], groupID: row["group_id"], subject: row["subject"]) }

    /// Whether its pupils learn in a lesson of its subject. What is planned for a whole class holds for each of its groups.
    func covers(_ lesson: LessonKey) -> Bool { groupID == nil || groupID == lesson.groupID }

    func key(at place: LessonChange.Place, id: UUID? = nil) -> LessonKey {
        LessonKey(classID: classID, day: place.day, number: place.number, groupID: groupID, ownID: id)
    }
}

extension LessonChange.Place {
    func precedes(_ other: LessonChange.Place) -> Bool { (day, number) < (other.day, other.number) }
}
