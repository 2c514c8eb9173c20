import Foundation
import Kernel
import Postgres

/// Where a lesson stands: class, day and number.
/// Its identifier follows from them, in the timetable and in the gradebook.
struct LessonKey: Sendable, Hashable {
    /// The ID of the class whose gradebook holds the lesson.
    let classID: UUID
    let day: Day
    let number: Int
    /// The ID of the group that has the lesson; nil for the whole class.
    var groupID: UUID?
    /// The lesson's ID where it does not follow from the day and number, as for a moved lesson.
    var ownID: UUID?

    var lessonID: UUID { ownID ?? .derived(from: groupID ?? classID, "lesson \(day)/\(number)") }

    var dayAndNumber: LessonChange.Place { LessonChange.Place(day: day, number: number) }

    /// Locks the lesson until the transaction ends, so that a concurrent writer waits and then sees what was written.
    func lock(in transaction: borrowing Transaction) throws { try Self.lock(lessonID, in: transaction) }

    static func lock(_ lesson: UUID, in transaction: borrowing Transaction) throws {
        // A lesson in which nobody has written has no row yet.
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\(lesson.text), 0))")
        try transaction.execute("select id from lesson where id = \(lesson) for update")
    }
}
