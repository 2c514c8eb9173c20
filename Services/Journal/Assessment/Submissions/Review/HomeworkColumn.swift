import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The column of the gradebook that takes a pupil's mark for a task (HW-7).
///
/// It is in the lesson for which the task is due, or in the one that set it. A pupil's mark stays in the lesson where it was first given.
struct HomeworkColumn: Sendable {
    let key: LessonKey
    let lock: LessonLock
    let marking: LessonMarking
    /// Why the mark must wait: it would make a due lesson that has not begun count as held.
    let delay: String?
    /// Nil if the lesson has no room for another work.
    private let place: Int?
    private let written: WrittenLesson?
    private let cells: [UUID: LessonCells]
    private let task: Assignment
    private let pupil: UUID

    /// Finds the column; nil if the user may write about the pupil in neither lesson.
    ///
    /// - Parameter isWriting: locks the lesson before its cells are read.
    init?(
        of pupil: UUID, in reviewed: ReviewedClass, _ known: AssignmentMarks, _ visit: Visit, isWriting: Bool, _ tx: borrowing Transaction
    ) throws {
        let task: Assignment = reviewed.task
        let usual: [LessonKey] = Self.isEarly(reviewed, known, visit) ? reviewed.lessons.reversed() : reviewed.lessons
        var marks: AssignmentMarks = known
        var learners: Learners = reviewed.learners
        learners.open(task.lesson.number, on: task.lesson.day)
        func slot(_ key: LessonKey) -> SchoolTimetable.Slot? {
            learners.timetable.slots(of: key.classID, on: key.day).first { $0.key(in: key.classID, on: key.day).lessonID == key.lessonID }
        }
        func isOpen(_ key: LessonKey) -> Bool {
            guard let slot = slot(key), key.groupID == task.lesson.groupID else { return false }
            return learners.allow(slot) || slot.change != nil && slot.teachers.contains(visit.viewer.personID)
        }
        let held: [LessonKey] = Array(marks.lessons(of: pupil).filter { slot($0) != nil }.prefix(1))
        let attended: [LessonKey] = usual.filter { learners.roll.pupils(from: $0.day, to: $0.day).contains(pupil) }
        guard let key = (held.isEmpty ? attended : held).first(where: isOpen) else { return nil }
        if isWriting {
            try key.lock(in: tx)
            if try LessonChange.find(lesson: key.lessonID, in: tx)?.isCancelled == true { throw GradebookForm.notHeld }
            marks = try AssignmentMarks(reviewed, in: tx)
        }
        self.key = key
        self.task = task
        self.pupil = pupil
        lock = try LessonLock(visit, learners, key.day, in: tx)
        marking = try LessonMarking(learners, task.subject, on: key.day, in: tx)
        written = marks.written[key.lessonID]
        cells = marks.cells[key.lessonID] ?? [:]
        place = marks.place(in: key.lessonID)
        let bell: TimeOfDay = learners.timetable.bell(key.number, of: key.classID, on: key.day)?.starts ?? .midnight
        let isAhead: Bool = key.lessonID != task.lesson.lessonID && visit.now < visit.zone.date(key.day, bell)
        let mustWait: Bool = isAhead && marks.mark(of: pupil).mark == nil
        delay = mustWait ? visit.tr("The mark can be given once the lesson of %@ has begun.", visit.format.date(key.day)) : nil
    }

    /// Whether marking began before the due lesson, so that the class's marks go into the lesson that set the task.
    ///
    /// A lesson with marks counts as held, and could be neither cancelled nor moved. But a mark must count in the period of its due day.
    private static func isEarly(_ reviewed: ReviewedClass, _ marks: AssignmentMarks, _ visit: Visit) -> Bool {
        let origin: LessonKey = reviewed.task.lesson
        let learners: Learners = reviewed.learners
        guard let due = reviewed.deadline, learners.period(on: due.day, today: due.day).starts <= origin.day else { return false }
        guard marks.place(in: origin.lessonID) != nil else { return false }
        let members: Set<UUID> = learners.roll.pupils(from: due.day, to: due.day)
        return visit.now < due.moment || marks.pupils(markedIn: origin.lessonID).contains(where: members.contains)
    }

    private func cell(of pupil: UUID) -> CellEntry { place.flatMap { cells[pupil]?.entry(of: $0) } ?? .empty }

    /// Returns a pupil's cell without his attendance.
    func mark(of pupil: UUID) -> CellEntry { cell(of: pupil).attending(.present, nil) }

    /// Writes the pupil's mark by the rules of the gradebook, and leaves his attendance as it is.
    func write(_ mark: CellEntry, _ reader: FormReader, _ learners: Learners, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let visit: Visit = reader.visit
        let input: Input<String> = ReviewForm.inputs.mark
        guard lock.mayWrite else { throw FieldErrors(input, lock.words(visit) ?? "") }
        if let delay, mark.mark != nil { throw FieldErrors(input, delay) }
        guard let place else { throw FieldErrors(input, visit.tr("The lesson has no room for another column of marks.")) }
        let now: CellEntry = cell(of: pupil)
        let entry: CellEntry = CellEntry(
            mark: mark.mark, comment: mark.comment, attendance: now.attendance, lateMinutes: now.lateMinutes, reason: now.reason,
            owed: mark.owed)
        if let limit = marking.limit(brokenBy: entry, of: pupil, replacing: now) { throw FieldErrors(input, limit.words(visit)) }
        if mark != .empty, try learners.learnsElsewhere(pupil, on: key.day, replacing: now, in: tx) {
            throw FieldErrors(input, Learners.onlyErased(visit))
        }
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
