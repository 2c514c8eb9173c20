import Foundation
import Kernel
import Postgres

/// Where a lesson stands: class, day and number.
/// Its identifier follows from them, in the timetable and in the gradebook.
package struct LessonKey: Sendable, Hashable {
    /// The ID of the class whose gradebook holds the lesson.
    let classID: UUID
    package let day: Day
    package let number: Int
    /// The ID of the group that has the lesson; nil for the whole class.
    var groupID: UUID?
    /// The lesson's ID where it does not follow from the day and number, as for a moved lesson.
    package var ownID: UUID?

    package init(classID: UUID, day: Day, number: Int, groupID: UUID? = nil, ownID: UUID? = nil) {
        self.classID = classID
        self.day = day
        self.number = number
        self.groupID = groupID
        self.ownID = ownID
    }

    package var lessonID: UUID { ownID ?? .derived(from: groupID ?? classID, "lesson \(day)/\(number)") }

    package var dayAndNumber: LessonChange.Place { LessonChange.Place(day: day, number: number) }

    /// Locks the lesson until the transaction ends, so that a concurrent writer waits and then sees what was written.
    package func lock(in transaction: borrowing Transaction) throws { try Self.lock(lessonID, in: transaction) }

    static func lock(_ lesson: UUID, in transaction: borrowing Transaction) throws {
        // A lesson in which nobody has written has no row yet.
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\(lesson.text), 0))")
        try transaction.execute("select id from lesson where id = \(lesson) for update")
    }
}
