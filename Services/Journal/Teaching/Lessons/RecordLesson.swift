import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A teacher writes a lesson down: topic, homework, its works, and a cell of each work for each pupil.
///
/// The whole lesson is sent each time; only what differs from what is written is changed and told.
package struct RecordLesson {
    /// A work with what pupils were given for it.
    package struct Work: Sendable {
        /// Without a title a further work is there no more.
        var work = LessonWork()
        /// The cells by pupil; a pupil who is not named stays as he is.
        var cells: [UUID: CellEntry] = [:]
        /// Whether the cells only finish marks that the teacher is still typing.
        var isCompletion: Bool = false

        package init(work: LessonWork = LessonWork(), cells: [UUID: CellEntry] = [:]) {
            self.work = work
            self.cells = cells
        }
    }

    let slot: LessonKey
    let school: UUID
    let subject: String
    let topic: String?
    let homework: String?
    /// The day for which it is; nil for the next lesson.
    var due: Day?
    /// By place; the first is always there and has the absences, a further one that is not named stays as it is.
    let works: [Int: Work]
    let teacher: UUID?
    let teacherName: String
    /// Why marks are corrected, where families have read them as those of a closed period.
    var reason: String?
    /// Whether the lesson has begun, so that a change of its text also marks it as held.
    let hasBegun: Bool

    package init(
        slot: LessonKey, school: UUID, subject: String, topic: String?, homework: String?, due: Day? = nil,
        works: [Int: Work], teacher: UUID?, teacherName: String, reason: String? = nil, hasBegun: Bool = false
    ) {
        self.slot = slot
        self.school = school
        self.subject = subject
        self.topic = topic
        self.homework = homework
        self.due = due
        self.works = works
        self.teacher = teacher
        self.teacherName = teacherName
        self.reason = reason
        self.hasBegun = hasBegun
    }

    /// How much was changed.
    package struct Outcome: Sendable, Equatable {
        var lessonChanged = false
        var marks = 0
        var attendances = 0
    }

    private var first: Work { works[LessonWork.first] ?? Work() }

    @discardableResult
    package func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        var outcome = Outcome()
        let id = slot.lessonID
        let before = try WrittenLesson.find(id, in: transaction)
        outcome.lessonChanged = try saveLesson(id, at: now, in: transaction, outbox: outbox)
        try saveFurther(before, in: transaction)
        let known = try LessonCells.of(id, in: transaction)
        // In one order, so that two lists never wait for each other in a ring.
        let attendances = first.cells.sorted { $0.key.uuidString < $1.key.uuidString }.filter { person, entry in
            let old = known[person]?.attendance
            return entry.attendance != (old?.state ?? .present) || entry.lateMinutes != old?.lateMinutes || entry.reason != old?.reason
        }
        var told: [GivenMark] = []
        for (place, work) in works.sorted(by: { $0.key < $1.key }) {
            let marks = SaveMarks(lesson: id, place: place, by: teacher, byName: teacherName, reason: reason, isCompletion: work.isCompletion)
            let changed = try marks.run(work.cells, known, at: now, in: transaction)
            told += changed
            if let old = before?.works[place], old != work.work { told += try marks.raise(except: changed.map(\.id), in: transaction) }
        }
        let facts = LessonFacts(
            key: slot, id: id, subject: subject, topic: topic,
            works: (before?.works ?? [:]).merging(works.mapValues(\.work)) { $1 })
        try outbox.publish(told.map { facts.changed($0) }, in: transaction)
        let noted: [NotedAttendance] = try saveAttendances(attendances, at: now, in: transaction)
        try outbox.publish(try HomeReasons.explain(noted, in: transaction).map { facts.changed($0) }, in: transaction)
        outcome.marks = told.count
        outcome.attendances = attendances.count
        return outcome
    }

    private func saveLesson(
        _ id: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> Bool {
        let (weight, tenths) = first.work.kept
        let calledAt: Date? = hasBegun ? now : nil
        let saved = try transaction.first(
            """
            insert into lesson as written (id, school_id, class_id, group_id, day, number, subject, topic, homework, due_on, work, weight,
                tenths, recorded_by, recorded_at, called_at)
            values (\(id), \(school), \(slot.classID), \(slot.groupID), \(slot.day), \(slot.number), \(subject), \(topic), \(homework),
                \(due), \(first.work.title), \(weight), \(tenths), \(teacher), \(now), \(calledAt))
            on conflict (id) do update set topic = excluded.topic, homework = excluded.homework, due_on = excluded.due_on, work = excluded.work,
                weight = excluded.weight, tenths = excluded.tenths, recorded_by = excluded.recorded_by, recorded_at = excluded.recorded_at,
                called_at = coalesce(written.called_at, excluded.called_at), version = written.version + 1
            where (written.topic, written.homework, written.due_on, written.work, written.weight, written.tenths)
                is distinct from (excluded.topic, excluded.homework, excluded.due_on, excluded.work, excluded.weight, excluded.tenths)
            returning version, called_at is not null, \(LessonFiles.column(of: "written.id"))
            """, as: Int64.self, Bool.self, JSON<[HomeworkFile]>?.self)
        guard let (version, wasHeld, files) = saved else { return false }
        let hasMajorWork: Bool = first.work.tenths >= HomeworkExpectation.majorWorkTenths
        guard version > 1 || topic != nil || homework != nil || hasMajorWork else { return false }
        try outbox.publish(
            LessonRecorded(
                lessonID: id, version: version, classID: slot.classID, day: slot.day, number: slot.number, subject: subject,
                topic: topic, homework: homework, due: due, groupID: slot.groupID, files: files?.value, wasHeld: wasHeld,
                hasMajorWork: hasMajorWork), in: transaction)
        return true
    }

    private func saveFurther(_ before: WrittenLesson?, in transaction: borrowing Transaction) throws {
        for (place, work) in works where place != LessonWork.first && before?.works[place] != work.work {
            guard let title = work.work.title else {
                try transaction.execute("delete from further_work where lesson_id = \(slot.lessonID) and place = \(place)")
                continue
            }
            try transaction.execute(
                """
                insert into further_work (lesson_id, place, title, tenths) values (\(slot.lessonID), \(place), \(title), \(work.work.tenths))
                on conflict (lesson_id, place) do update set title = excluded.title, tenths = excluded.tenths
                """)
        }
    }

    private func saveAttendances(
        _ cells: [(key: UUID, value: CellEntry)], at now: Date, in transaction: borrowing Transaction
    ) throws -> [NotedAttendance] {
        guard !cells.isEmpty else { return [] }
        return try NotedAttendance.rows(
            """
            insert into attendance as known (id, lesson_id, person_id, state, late_minutes, reason, noted_at)
            select id, \(slot.lessonID), person, state, minutes, reason, \(now)
            from unnest(\(cells.map { UUID.derived(from: slot.lessonID, "attendance \($0.key)") }), \(cells.map(\.key)),
                \(cells.map(\.value.attendance.rawValue)), \(cells.map(\.value.lateMinutes)), \(cells.map { $0.value.reason?.rawValue }))
                as typed (id, person, state, minutes, reason)
            on conflict (id) do update set state = excluded.state, late_minutes = excluded.late_minutes, reason = excluded.reason,
                noted_at = excluded.noted_at, version = known.version + 1,
                seen_at = case when excluded.state in ('present', 'late') then known.seen_at end
            """, in: transaction)
    }
}
