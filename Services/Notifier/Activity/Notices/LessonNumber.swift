import Events
import Foundation

/// What Journal's number of a lesson says. Lessons by the bell have 0 to 14, and each course or club counts its day's meetings from 15.
enum LessonNumber {
    static func isOfMeeting(_ number: Int) -> Bool { number >= 15 }

    /// Whether two records of one day are about the same lesson. The meetings of two groups differ only by their subjects.
    static func isSame(_ number: Int?, _ subject: String?, as other: Int, _ otherSubject: String?) -> Bool {
        number == other && (!isOfMeeting(other) || subject == otherSubject)
    }
}

extension Notice {
    /// Whether it is a mark or an absence that names one of these lessons.
    func isOfAny(_ lessons: [LessonSlot]) -> Bool {
        let id: UUID? = mark?.lessonID ?? attendance?.lessonID
        return lessons.contains { $0.lessonID == id }
    }

    /// Whether it names a lesson of the other shift or school, which on the day of a move has the same number as this one.
    func isOfOtherShift(than lesson: LessonSlot, among all: [LessonSlot]) -> Bool {
        isOfAny(all.filter { $0.number == lesson.number && $0.startsAt != lesson.startsAt })
    }

    /// Whether it is a mark or an absence in a lesson of its day.
    func isAbout(_ lesson: LessonSlot, among all: [LessonSlot]) -> Bool {
        let number: Int? = mark?.lessonNumber ?? attendance?.lessonNumber
        return LessonNumber.isSame(number, mark?.subject ?? attendance?.subject, as: lesson.number, lesson.subject)
            && !isOfOtherShift(than: lesson, among: all)
    }
}
