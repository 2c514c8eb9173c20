import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Many lessons written down at once, with a few statements however many they are.
///
/// Only what differs from the stored lesson is changed and published, as when a teacher saves a lesson.
struct WriteLessons {
    /// The values to write to a lesson; whatever is nil or omitted stays as stored.
    struct Lesson: Sendable {
        let key: LessonKey
        /// The key's lesson identifier, computed once because a list needs it many times.
        let id: UUID
        let subject: String
        /// The lesson's teacher; nil for an imported lesson that is not in the timetable.
        let teacher: UUID?
        let teacherName: String
        var topic: String?
        var homework: String?
        /// The day on which the homework is due.
        var due: Day?
        /// The graded works with their marks, by position within the lesson.
        var works: [Int: Work] = [:]
        var attendances: [UUID: Attendance] = [:]

        /// - Parameter names: the teachers' names by person.
        init(_ key: LessonKey, subject: String, teachers: [UUID], names: [UUID: String]) {
            self.key = key
            id = key.lessonID
            self.subject = subject
            teacher = teachers.first
            teacherName = teachers.first.flatMap { names[$0] } ?? "Школа"
        }
    }

    struct Work: Sendable {
        var title: String?
        /// The weight in tenths.
        var tenths: Int?
        var marks: [UUID: Mark] = [:]

        /// The stored work with these changes applied.
        func after(_ old: LessonWork?) -> LessonWork {
            LessonWork(title: title ?? old?.title, tenths: tenths ?? old?.tenths ?? 10)
        }
    }

    struct Mark: Sendable, Equatable {
        let value: String
        let comment: String?
    }

    struct Attendance: Sendable, Equatable {
        let state: AttendanceState
        let minutes: Int?
        let reason: AbsenceReason?
    }

    let school: UUID
    let lessons: [Lesson]
    let time: ListedTime
    /// Whether marks and attendances that are stored already stay, even those that a teacher writes meanwhile.
    var onlyAdds = false

    /// How many lessons are written by one batch of SQL statements.
    private static let batchSize = 2000

    func run(in transaction: borrowing Transaction, outbox: Outbox) throws {
        // In one order, so that two lists never wait for each other in a ring.
        let ordered = lessons.sorted { $0.id.uuidString < $1.id.uuidString }
        for start in stride(from: 0, to: ordered.count, by: Self.batchSize) {
            let some = Array(ordered[start..<min(start + Self.batchSize, ordered.count)])
            let saved = try save(some, in: transaction, outbox: outbox)
            try saveMarks(some, saved, in: transaction, outbox: outbox)
            try saveAttendances(some, saved, in: transaction, outbox: outbox)
        }
        // A merged group's lessons stand in one class's journal, so the classes are found by the pupils.
        let past: [Lesson] = lessons.filter { time.isHistory($0.key.day) }
        let pupils: Set<UUID> = Set(past.flatMap { $0.works.values.flatMap(\.marks.keys) + $0.attendances.keys })
        let classes: [UUID] = try pupils.isEmpty ? [] : Directory.children(Array(pupils), in: transaction).compactMap(\.classID)
        try WarnOfTermRisks.check(Set(classes), quietly: true, in: transaction)
    }

    /// Lessons as they stand after they were saved.
    private struct Saved {
        var facts: [UUID: LessonFacts] = [:]
        /// The works whose title or weight has changed: their marks are published again.
        var reweighed: [(lesson: UUID, place: Int)] = []
    }

    private func save(_ lessons: [Lesson], in transaction: borrowing Transaction, outbox: Outbox) throws -> Saved {
        let ids = lessons.map(\.id)
        // Their locks, taken before anything is read of them: teachers write meanwhile.
        var before: [UUID: [Int: LessonWork]] = [:]
        let firstWorks = try transaction.records(
            "select id, work, coalesce(tenths, weight * 10) as tenths from lesson where id = any(\(ids)) order by id for update"
        ) { row in try (row["id", as: UUID.self], LessonWork(title: row["work"], tenths: row["tenths"])) }
        for (lesson, work) in firstWorks { before[lesson] = [LessonWork.first: work] }
        for (lesson, further) in try LessonWork.further(of: ids, in: transaction) { before[lesson]?.merge(further) { $1 } }
        let after = Dictionary(
            lessons.map { lesson in
                let old = before[lesson.id] ?? [LessonWork.first: LessonWork()]
                return (lesson.id, old.merging(lesson.works.map { ($0, $1.after(old[$0])) }) { $1 })
            }, uniquingKeysWith: { first, _ in first })
        let weights = ids.map { after[$0]?[LessonWork.first]?.kept ?? LessonWork().kept }
        // The roll of an earlier day was called in the journal from which the list comes.
        let changed = try transaction.records(
            """
            insert into lesson as written
                (id, school_id, class_id, group_id, day, number, subject, topic, homework, due_on, work, weight, tenths, recorded_by, recorded_at,
                called_at)
            select id, \(school), class, part, day, number, subject, topic, homework, due, work, weight, tenths, teacher, at,
                case when at < \(time.now) then at end
            from unnest(\(ids), \(lessons.map(\.key.classID)), \(lessons.map(\.key.groupID)), \(lessons.map(\.key.day)), \(lessons.map(\.key.number)),
                \(lessons.map(\.subject)), \(lessons.map(\.topic)), \(lessons.map(\.homework)), \(lessons.map(\.due)),
                \(lessons.map { $0.works[LessonWork.first]?.title }), \(weights.map(\.weight)), \(weights.map(\.tenths)), \(lessons.map(\.teacher)),
                \(lessons.map { time.of($0.key.number, of: $0.key.classID, on: $0.key.day) }))
                as listed (id, class, part, day, number, subject, topic, homework, due, work, weight, tenths, teacher, at)
            on conflict (id) do update set topic = coalesce(excluded.topic, written.topic),
                homework = coalesce(excluded.homework, written.homework), due_on = coalesce(excluded.due_on, written.due_on),
                work = coalesce(excluded.work, written.work), weight = excluded.weight, tenths = excluded.tenths, recorded_by = excluded.recorded_by,
                recorded_at = excluded.recorded_at, version = written.version + 1
            where (written.topic, written.homework, written.due_on, written.work, written.weight, written.tenths) is distinct from (
                coalesce(excluded.topic, written.topic), coalesce(excluded.homework, written.homework),
                coalesce(excluded.due_on, written.due_on), coalesce(excluded.work, written.work), excluded.weight, excluded.tenths)
            returning id, version, class_id, day, number, subject, topic, homework, due_on, group_id, called_at is not null as was_held,
                \(WrittenLesson.hasMajorWork) as has_major_work, \(LessonFiles.column(of: "written.id"))
            """
        ) { row in
            try LessonRecorded(
                lessonID: row["id"], version: row["version"], classID: row["class_id"], day: row["day"], number: row["number"],
                subject: row["subject"], topic: row["topic"], homework: row["homework"], due: row["due_on"], groupID: row["group_id"],
                files: row["files", as: JSON<[HomeworkFile]>?.self]?.value, wasHeld: row["was_held"], hasMajorWork: row["has_major_work"])
        }
        try time.publish(
            changed.filter { $0.version > 1 || $0.topic != nil || $0.homework != nil || $0.hasMajorWork == true }
                .map { (day: $0.day, event: $0) }, by: outbox, in: transaction)
        try saveFurther(after, before, in: transaction)
        var saved = Saved()
        let keys = Dictionary(lessons.map { ($0.id, $0.key) }, uniquingKeysWith: { first, _ in first })
        for (id, subject, topic) in try transaction.rows(
            "select id, subject, topic from lesson where id = any(\(ids))", as: UUID.self, String.self, String?.self)
        {
            guard let key = keys[id], let works = after[id] else { continue }
            saved.facts[id] = LessonFacts(key: key, id: id, subject: subject, topic: topic, works: works)
            for (place, old) in before[id] ?? [:] where works[place] != old { saved.reweighed.append((id, place)) }
        }
        return saved
    }

    /// Stores the new or changed works of the lessons, other than each lesson's first work.
    private func saveFurther(
        _ after: [UUID: [Int: LessonWork]], _ before: [UUID: [Int: LessonWork]], in transaction: borrowing Transaction
    ) throws {
        let changed = after.flatMap { lesson, works in
            works.filter { $0.key != LessonWork.first && before[lesson]?[$0.key] != $0.value }
                .map { (lesson: lesson, place: $0.key, title: $0.value.title ?? "", tenths: $0.value.tenths) }
        }
        guard !changed.isEmpty else { return }
        try transaction.execute(
            """
            insert into further_work (lesson_id, place, title, tenths)
            select * from unnest(\(changed.map(\.lesson)), \(changed.map(\.place)), \(changed.map(\.title)), \(changed.map(\.tenths)))
            on conflict (lesson_id, place) do update set title = excluded.title, tenths = excluded.tenths
            """)
    }

    /// One pupil's cell in one of the lessons.
    private struct Cell<Value: Sendable>: Sendable {
        /// The identifier of the mark or attendance.
        let id: UUID
        let lesson: Lesson
        var place = LessonWork.first
        let person: UUID
        let value: Value
    }

    private func saveMarks(
        _ lessons: [Lesson], _ saved: Saved, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let cells = lessons.flatMap { lesson in
            lesson.works.flatMap { place, work in
                work.marks.map { person, mark in
                    Cell(id: SaveMarks.id(lesson.id, person, place: place), lesson: lesson, place: place, person: person, value: mark)
                }
            }
        }
        guard !cells.isEmpty else { return }
        var lessonOf = Dictionary(cells.map { ($0.id, $0.lesson.id) }, uniquingKeysWith: { first, _ in first })
        let told = try GivenMark.rows(
            """
            insert into mark as known (id, lesson_id, person_id, place, value, shown, comment, given_by, given_by_name, given_at)
            select * from unnest(\(cells.map(\.id)), \(cells.map(\.lesson.id)), \(cells.map(\.person)), \(cells.map(\.place)),
                \(cells.map { MarkValue.plain($0.value.value) }), \(cells.map { CellMarks.signed($0.value.value) }),
                \(cells.map(\.value.comment)), \(cells.map(\.lesson.teacher)), \(cells.map(\.lesson.teacherName)),
                \(cells.map { time.of($0.lesson.key.number, of: $0.lesson.key.classID, on: $0.lesson.key.day) }))
            on conflict (id) do update set value = excluded.value, shown = excluded.shown,
                comment = case when known.ended then excluded.comment else coalesce(excluded.comment, known.comment) end,
                previous = case when known.ended then null when known.value = excluded.value then known.previous else known.value end,
                previous_shown = case when known.ended then null when known.value = excluded.value then known.previous_shown
                    else known.shown end,
                given_by = excluded.given_by, given_by_name = excluded.given_by_name, given_at = excluded.given_at,
                version = known.version + 1, ended = false
            where not \(onlyAdds) and (known.ended or known.value <> excluded.value or known.comment <> excluded.comment
                or known.shown is distinct from excluded.shown
                or (known.comment is null and excluded.comment is not null))
            """, in: transaction)
        try transaction.execute(
            """
            delete from owed_mark where (lesson_id, person_id, place) in (
                select * from unnest(\(cells.map(\.lesson.id)), \(cells.map(\.person)), \(cells.map(\.place))))
            """)
        // What the marks are for and what they weigh is part of each of them: the others of these lessons are told again.
        var others: [UUID] = []
        for (id, lesson) in try transaction.rows(
            """
            select id, lesson_id from mark
            where (lesson_id, place) in (select * from unnest(\(saved.reweighed.map(\.lesson)), \(saved.reweighed.map(\.place))))
                and not id = any(\(told.map(\.id))) and not ended
            """, as: UUID.self, UUID.self)
        {
            lessonOf[id] = lesson
            others.append(id)
        }
        let again = try GivenMark.rows("update mark set version = version + 1 where id = any(\(others))", in: transaction)
        let events: [(day: Day, event: MarkChanged)] = (told + again).compactMap { mark in
            guard let facts = lessonOf[mark.id].flatMap({ saved.facts[$0] }) else { return nil }
            return (facts.key.day, facts.changed(mark))
        }
        try time.publish(events, by: outbox, in: transaction)
    }

    private func saveAttendances(
        _ lessons: [Lesson], _ saved: Saved, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let cells = lessons.flatMap { lesson in
            lesson.attendances.map {
                Cell(id: .derived(from: lesson.id, "attendance \($0.key)"), lesson: lesson, person: $0.key, value: $0.value)
            }
        }
        guard !cells.isEmpty else { return }
        let lessonOf = Dictionary(cells.map { ($0.id, $0.lesson.id) }, uniquingKeysWith: { first, _ in first })
        // Who was there has a line only where another state stood before.
        let told = try NotedAttendance.rows(
            """
            insert into attendance as known (id, lesson_id, person_id, state, late_minutes, reason, noted_at)
            select * from unnest(\(cells.map(\.id)), \(cells.map(\.lesson.id)), \(cells.map(\.person)),
                \(cells.map(\.value.state.rawValue)), \(cells.map(\.value.minutes)), \(cells.map { $0.value.reason?.rawValue }),
                \(cells.map { time.of($0.lesson.key.number, of: $0.lesson.key.classID, on: $0.lesson.key.day) }))
                as listed (id, lesson, person, state, minutes, reason, at)
            where state <> 'present' or exists (select from attendance where attendance.id = listed.id)
            on conflict (id) do update set state = excluded.state, late_minutes = excluded.late_minutes, reason = excluded.reason,
                noted_at = excluded.noted_at, version = known.version + 1
            where (known.state, known.late_minutes, known.reason) is distinct from (excluded.state, excluded.late_minutes, excluded.reason)
                and not (excluded.state = 'absent' and excluded.reason is null and exists (
                    select from home_reason given where given.attendance_id = known.id and given.version = known.version))
                and not \(onlyAdds)
            """, in: transaction)
        // A list's absences were entered by a teacher, in the journal from which it comes.
        try transaction.executeLater(
            """
            update lesson set register_called_at = absent.at from (
                select lesson_id, max(noted_at) as at from attendance
                where id = any(\(told.map(\.id))) and state in ('absent', 'excused') group by lesson_id) absent
            where id = absent.lesson_id and register_called_at is null and called_at is not null
            """)
        let events: [(day: Day, event: AttendanceChanged)] = try HomeReasons.explain(told, in: transaction).compactMap { noted in
            guard let facts = lessonOf[noted.id].flatMap({ saved.facts[$0] }) else { return nil }
            return (facts.key.day, facts.changed(noted))
        }
        try time.publish(events, by: outbox, in: transaction)
    }
}
