import Kernel

/// A lesson that its teacher has written down.
struct TaughtLesson: Sendable, Equatable {
    let day: Day
    let number: Int
    let subject: String
    let topic: String?
    /// False while it has only what was entered ahead.
    var wasHeld: Bool = true

    func isLesson(of mark: Notice.Mark, on day: Day) -> Bool {
        self.day == day && number == mark.lessonNumber && subject == mark.course?.subject ?? mark.subject
    }
}
