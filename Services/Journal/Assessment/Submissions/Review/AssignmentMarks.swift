import Events
import Foundation
import Kernel
import Postgres

/// The marks for a task, in whichever lessons they stand.
struct AssignmentMarks: Sendable {
    /// A row of `assignment_mark`.
    private struct Given: Sendable {
        let task: UUID
        let pupil: UUID
        let lesson: UUID
        let day: Day
        let number: Int
        let place: Int
    }

    /// By lesson.
    let written: [UUID: WrittenLesson]
    /// By lesson and pupil.
    let cells: [UUID: [UUID: LessonCells]]
    private let lessons: [LessonKey]
    private let given: [Given]
    private let task: UUID
    private let dueLesson: UUID?

    init(_ reviewed: ReviewedClass, in tx: borrowing Transaction) throws {
        let task: Assignment = reviewed.task
        let given: [Given] = try Self.given(for: task, orIn: reviewed.lessons, tx)
        var lessons: [LessonKey] = reviewed.lessons
        for row in given where !lessons.contains(where: { $0.lessonID == row.lesson }) {
            lessons.append(
                LessonKey(classID: task.lesson.classID, day: row.day, number: row.number, groupID: task.lesson.groupID, ownID: row.lesson))
        }
        self.task = task.id
        self.given = given
        self.lessons = lessons
        dueLesson = reviewed.deadline?.lesson?.lessonID
        written = Dictionary(try WrittenLesson.find(all: lessons.map(\.lessonID), in: tx).map { ($0.id, $0) }) { $1 }
        cells = try LessonCells.of(lessons.map(\.lessonID), in: tx)
    }

    /// Returns the lessons in which a pupil was marked. A review's mark comes before one from the gradebook, and an erased one last.
    func lessons(of pupil: UUID) -> [LessonKey] {
        let filled: [LessonKey] = lessons.filter { mark(of: pupil, in: $0.lessonID) != .empty }
        let reviewed: [LessonKey] = lessons.filter { pupils(markedIn: $0.lessonID).contains(pupil) }
        return reviewed.filter(filled.contains) + filled + reviewed
    }

    /// Returns the pupils whose mark a review has written into a lesson.
    func pupils(markedIn lesson: UUID) -> [UUID] { given.filter { $0.task == task && $0.lesson == lesson }.map(\.pupil) }

    /// Returns a pupil's cell without his attendance.
    func mark(of pupil: UUID) -> CellEntry { lessons(of: pupil).first.map { mark(of: pupil, in: $0.lessonID) } ?? .empty }

    /// Returns the task's own column, or else the due lesson's column of homework if no other task has it, or else a free one.
    func place(in lesson: UUID) -> Int? {
        let works: [Int: LessonWork] = written[lesson]?.works ?? [:]
        // A column may have been renamed, or emptied and given to another work.
        let ofHomework: [Int] = works.filter { $0.value.kind == .homework }.map(\.key)
        let standing: [Given] = given.filter {
            $0.lesson == lesson && (ofHomework.contains($0.place) || cells[lesson]?[$0.pupil]?.marks[$0.place] != nil)
        }
        if let own = standing.filter({ $0.task == task }).map(\.place).min() { return own }
        let free: [Int] = LessonWork.places.filter { place in !standing.contains { $0.place == place } }
        return free.first { lesson == dueLesson && ofHomework.contains($0) } ?? free.first { $0 != LessonWork.first && works[$0] == nil }
    }

    private func mark(of pupil: UUID, in lesson: UUID) -> CellEntry {
        guard let own = cells[lesson]?[pupil], let place = place(in: lesson) else { return .empty }
        return own.entry(of: place).attending(.present, nil)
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
}
