import Foundation
import Kernel
import Postgres
import Web

/// A lesson that the user teaches, resolved from the request's path and its ``NamedLesson``.
/// The path has `{class}` or `{group}` with `{day}` and `{number}`, or `{lesson}` for a substitute.
struct TaughtLesson: Sendable {
    let learners: Learners
    let key: LessonKey
    let slot: SchoolTimetable.Slot
    /// The next day on which the same pupils have the subject.
    let next: Day?

    init(_ visit: Visit, named: NamedLesson?, in transaction: borrowing Transaction) throws {
        let learners = try Learners(visit, in: transaction)
        let (day, number) = try learners.place(of: named, visit)
        let timetable = learners.timetable
        let found: (key: LessonKey, slot: SchoolTimetable.Slot)? = timetable.lesson(of: learners.classID, near: day, number: number) {
            learners.allow($0) && named?.matches($0, of: learners.classID, on: day) != false
        }
        guard let found else { throw Problem.notFound }
        self.learners = try learners.at(found.key, subject: found.slot.subject, in: transaction)
        key = found.key
        slot = found.slot
        next = timetable.dueLesson(after: found.key) { $0.subject == found.slot.subject && $0.part?.id == found.slot.part?.id }?.day
    }

    /// The address of the lesson in the gradebook.
    var gradebook: String {
        learners.only != nil
            ? learners.address(key.day, key.number)
            : TeacherAddress.gradebook(key.classID, slot.subject, key.day, key.number, group: key.addressedGroup)
    }

    /// Returns the address of the page with the lesson's extra homework.
    func tasks(isSaved: Bool = false) -> String { learners.homeworkAddress(key.day, key.number, isSaved: isSaved) }

    /// The address at which a task of its extra homework is withdrawn.
    func withdrawal(of task: UUID) -> String {
        if let only = learners.only { return Routes.address("/journal/lessons/{lesson}/homework/{task}/withdrawal", only.heldID, task) }
        if learners.addressedGroup == nil {
            return Routes.address(
                "/journal/classes/{class}/lessons/{day}/{number}/homework/{task}/withdrawal", learners.id, key.day, key.number, task)
        }
        return Routes.address(
            "/journal/groups/{group}/lessons/{day}/{number}/homework/{task}/withdrawal", learners.id, key.day, key.number, task)
    }
}

extension Learners {
    /// Returns the address of a file of a lesson's homework. For the lesson's own homework, `task` is the lesson.
    func address(ofFile file: UUID, task: UUID, in key: LessonKey) -> String {
        if let only {
            return Routes.address("/journal/lessons/{lesson}/homework/{task}/files/{file}", only.heldID, task, file)
        }
        if addressedGroup == nil {
            return Routes.address(
                "/journal/classes/{class}/lessons/{day}/{number}/homework/{task}/files/{file}", id, key.day, key.number, task, file)
        }
        return Routes.address(
            "/journal/groups/{group}/lessons/{day}/{number}/homework/{task}/files/{file}", id, key.day, key.number, task, file)
    }
}
