import Kernel
import Postgres
import Web

/// A lesson that the reader teaches, as a path names it by `{class}` or `{group}`, `{day}` and `{number}`, or by the `{lesson}` that he has
/// taken over.
struct TaughtLesson: Sendable {
    let learners: Learners
    let key: LessonKey
    let slot: SchoolTimetable.Slot
    /// The day of their next lesson in the subject.
    let next: Day?

    init(_ visit: Visit, in transaction: borrowing Transaction) throws {
        let learners = try Learners(visit, in: transaction)
        let (day, number) = try learners.place(visit)
        let timetable = try SchoolTimetable.of(school: learners.school, only: learners.classID, in: transaction)
        guard let found = timetable.lesson(of: learners.classID, near: day, number: number, where: { learners.allow($0) }) else {
            throw Problem.notFound
        }
        self.learners = learners
        key = found.key
        slot = found.slot
        next = timetable.step(from: found.key, by: 1) { $0.subject == found.slot.subject && $0.part?.id == found.slot.part?.id }?.day
    }

    /// Where it is written down.
    var gradebook: String {
        learners.only != nil
            ? learners.address(key.day, key.number)
            : LessonsPage.address(key.classID, slot.subject, key.day, key.number, group: key.groupID)
    }

    /// Where its special homework is given.
    var tasks: String { "\(learners.address(key.day, key.number))/homework" }
}
