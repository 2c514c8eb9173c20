import Foundation
import Kernel

/// A lesson that its teacher has written down.
struct TaughtLesson: Sendable, Equatable {
    let day: Day
    let number: Int
    let subject: String
    let topic: String?
    /// False while it has only what was entered ahead.
    var wasHeld: Bool = true
    /// Set on the day of a move, when two classes may have the same subject under one number.
    var id: UUID?

    /// Whether nothing tells it apart from the lesson with this identifier.
    func mayBe(_ lesson: UUID?) -> Bool { id == nil || lesson == nil || id == lesson }

    func isLesson(of mark: Notice.Mark, on day: Day) -> Bool {
        self.day == day && number == mark.lessonNumber && subject == mark.course?.subject ?? mark.subject && mayBe(mark.lessonID)
    }
}
