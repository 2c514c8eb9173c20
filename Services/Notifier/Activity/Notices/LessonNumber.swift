import Events

/// What Journal's number of a lesson says. Lessons by the bell have 0 to 14, and each course or club counts its day's meetings from 15.
enum LessonNumber {
    static func isOfMeeting(_ number: Int) -> Bool { number >= 15 }

    /// Whether two records of one day are about the same lesson. The meetings of two groups differ only by their subjects.
    static func isSame(_ number: Int?, _ subject: String?, as other: Int, _ otherSubject: String?) -> Bool {
        number == other && (!isOfMeeting(other) || subject == otherSubject)
    }
}

extension Notice {
    /// Whether it is a mark or an absence in a lesson of its day.
    func isAbout(_ lesson: LessonSlot) -> Bool {
        let number: Int? = mark?.lessonNumber ?? attendance?.lessonNumber
        return LessonNumber.isSame(number, mark?.subject ?? attendance?.subject, as: lesson.number, lesson.subject)
    }
}
