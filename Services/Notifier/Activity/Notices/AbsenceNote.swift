import Foundation
import Kernel

/// What a parent's note of absence covers.
struct AbsenceNote: Sendable, Codable {
    let from: Day
    let until: Day
    let lessons: WhenAbsenceIsTold.Lessons

    func covers(_ number: Int, lesson: UUID?, on day: Day) -> Bool {
        from <= day && day <= until && lessons.contains(number, lesson: lesson)
    }

    func coversWholeDay(_ day: Day) -> Bool { from <= day && day <= until && lessons.isWholeDay }

    /// Whether it explains that the child has not come to school on a day.
    func coversFirstLesson(on day: Day) -> Bool { from <= day && day <= until && lessons.containsFirst }
}
