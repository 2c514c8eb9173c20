import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The column of the gradebook that takes a pupil's mark for a task (HW-7).
///
/// It is in the lesson for which the task is due. Where the pupil or the teacher has no such lesson, it is in the one that set the task.
struct HomeworkColumn: Sendable {
    /// A row of `assignment_mark`.
    private struct Given: Sendable {
        let task: UUID
        let pupil: UUID
        let lesson: UUID
        let day: Day
        let number: Int
        let place: Int
    }

    let key: LessonKey
    let lock: LessonLock
    let marking: LessonMarking
    /// Nil if the lesson has no room for another work.
    private let place: Int?
    private let written: WrittenLesson?
    private let cells: [UUID: LessonCells]
    private let task: Assignment
    private let pupil: UUID

    /// Finds the column; nil if the user may write about the pupil in neither lesson.
    ///
    /// - Parameter isWriting: locks the lesson before its cells are read.
    init?(of pupil: UUID, in reviewed: ReviewedClass, _ visit: Visit, isWriting: Bool, _ tx: borrowing Transaction) throws {
        let task: Assignment = reviewed.task
        let usual: [LessonKey] = [reviewed.deadline?.lesson, task.lesson].compactMap(\.self)
        var given: [Given] = try Self.given(for: task, orIn: usual, tx)
        let earlier: [LessonKey] = given.filter { $0.task == task.id && $0.pupil == pupil }.map {
            LessonKey(classID: task.lesson.classID, day: $0.day, number: $0.number, groupID: task.lesson.groupID, ownID: $0.lesson)
        }
        var learners: Learners = reviewed.learners
        learners.open(task.lesson.number, on: task.lesson.day)
        func slot(_ key: LessonKey) -> SchoolTimetable.Slot? {
            learners.timetable.slots(of: key.classID, on: key.day).first { $0.key(in: key.classID, on: key.day).lessonID == key.lessonID }
        }
        func isOpen(_ key: LessonKey) -> Bool {
            guard let slot = slot(key), key.groupID == task.lesson.groupID else { return false }
            return learners.allow(slot) || slot.change != nil && slot.teachers.contains(visit.viewer.personID)
        }
        let held: [LessonKey] = earlier.filter { slot($0) != nil }
        let attended: [LessonKey] = usual.filter { learners.roll.pupils(from: $0.day, to: $0.day).contains(pupil) }
        guard let key = (held.isEmpty ? attended : held).first(where: isOpen) else { return nil }
        if isWriting {
            try key.lock(in: tx)
            if try LessonChange.find(lesson: key.lessonID, in: tx)?.isCancelled == true { throw GradebookForm.notHeld }
            given = try Self.given(for: task, orIn: [key], tx)
        }
        self.key = key
        self.task = task
        self.pupil = pupil
        lock = try LessonLock(visit, learners, key.day, in: tx)
        marking = try LessonMarking(learners, task.subject, on: key.day, in: tx)
        written = try WrittenLesson.find(key.lessonID, in: tx)
        cells = try written == nil ? [:] : LessonCells.of(key.lessonID, in: tx)
        place = Self.place(
            of: task.id, given.filter { $0.lesson == key.lessonID }, works: written?.works ?? [:], cells,
            isDue: key.lessonID == reviewed.deadline?.lesson?.lessonID)
    }

    /// Returns the task's own column, or else the due lesson's column of homework if no other task has it, or else a free one.
    private static func place(of task: UUID, _ given: [Given], works: [Int: LessonWork], _ cells: [UUID: LessonCells], isDue: Bool) -> Int?
    {
        // A column may have been renamed, or emptied and given to another work.
        let standing: [Given] = given.filter { works[$0.place]?.kind == .homework || cells[$0.pupil]?.marks[$0.place] != nil }
        if let own = standing.filter({ $0.task == task }).map(\.place).min() { return own }
        let free: [Int] = LessonWork.places.filter { place in !standing.contains { $0.place == place } }
        return free.first { isDue && works[$0]?.kind == .homework } ?? free.first { $0 != LessonWork.first && works[$0] == nil }
    }

    private static func given(for task: Assignment, orIn lessons: [LessonKey], _ tx: borrowing Transaction) throws -> [Given] {
        try tx.records(
            """
            select task_id, person_id, lesson_id, day, number, place from assignment_mark join lesson on lesson.id = lesson_id
            where task_id = \(task.id) or lesson_id = any(\(lessons.map(\.lessonID)))
            """
        ) { row in
            try Given(
                task: row["task_id"], pupil: row["person_id"], lesson: row["lesson_id"], day: row["day"], number: row["number"],
                place: row["place"])
        }
    }

    private func cell(of pupil: UUID) -> CellEntry { place.flatMap { cells[pupil]?.entry(of: $0) } ?? .empty }

    /// Returns a pupil's cell without his attendance.
    func mark(of pupil: UUID) -> CellEntry { cell(of: pupil).attending(.present, nil) }

    /// Writes the pupil's mark by the rules of the gradebook, and leaves his attendance as it is.
    func write(_ mark: CellEntry, _ reader: FormReader, _ learners: Learners, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let visit: Visit = reader.visit
        let input: Input<String> = ReviewForm.inputs.mark
        guard lock.mayWrite else { throw FieldErrors(input, lock.words(visit) ?? "") }
        guard let place else { throw FieldErrors(input, visit.tr("The lesson has no room for another column of marks.")) }
        let now: CellEntry = cell(of: pupil)
        let entry: CellEntry = CellEntry(
            mark: mark.mark, comment: mark.comment, attendance: now.attendance, lateMinutes: now.lateMinutes, reason: now.reason,
            owed: mark.owed)
        if let limit = marking.limit(brokenBy: entry, of: pupil, replacing: now) { throw FieldErrors(input, limit.words(visit)) }
        if mark != .empty, try learners.learnsElsewhere(pupil, on: key.day, in: tx) { throw FieldErrors(input, Learners.onlyErased(visit)) }
        if let errors = lock.refusal(reader.form, visit) { throw errors }
        if let errors = try lock.refusal(reader.form, changing: [place: [pupil: entry]], cells, of: key.lessonID, in: tx) { throw errors }
        var works: [Int: RecordLesson.Work] = [LessonWork.first: RecordLesson.Work(work: written?.work ?? LessonWork())]
        let work: LessonWork = written?.works[place] ?? LessonWork(title: WorkKind.homework.title, tenths: WorkKind.homework.tenths)
        works[place] = RecordLesson.Work(work: work, cells: [pupil: entry])
        let teacher: UUID = visit.viewer.personID
        try RecordLesson(
            slot: key, school: task.schoolID, subject: task.subject, topic: written?.topic, homework: written?.homework, due: written?.due,
            works: works, teacher: teacher, teacherName: Directory.person(teacher, in: tx)?.name.initials ?? visit.viewer.name,
            reason: lock.reason(reader.form)
        ).run(at: visit.now, in: tx, outbox: outbox)
        try tx.execute(
            """
            insert into assignment_mark (task_id, person_id, lesson_id, place) values (\(task.id), \(pupil), \(key.lessonID), \(place))
            on conflict (task_id, person_id) do update set lesson_id = excluded.lesson_id, place = excluded.place
            """)
    }
}
